package org.bolabaden.outrider.distribution.editions;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.bolabaden.outrider.registry.Edition;
import org.bolabaden.outrider.registry.load.LoadedRegistry;

/**
 * An edition of the registry with its files and its ancestry. The record is immutable.
 *
 * @param ancestors the editions that it was made from, the latest first
 * @param source the name of the first file
 * @param contents the bytes of each file, by its path from the first file's directory
 */
record EditionFiles(Edition edition, List<Edition> ancestors, String source, SortedMap<String, byte[]> contents) {
    /**
     * How many earlier versions of the registry an edition lists. A node that has missed more edits cannot find its
     * version there, and keeps its files as conflict copies.
     */
    static final int MOST_ANCESTORS = 1_000;

    EditionFiles {
        ancestors = List.copyOf(ancestors);
        contents = Collections.unmodifiableSortedMap(new TreeMap<>(contents));
    }

    /** Returns the first edition, made from the files that a node has before it knows of any edition. */
    static EditionFiles found(LoadedRegistry loaded) {
        return new EditionFiles(edition(1, loaded), List.of(), loaded.source(), loaded.contents());
    }

    /** Returns the edition that results from editing this one. */
    EditionFiles editedTo(LoadedRegistry loaded) {
        return new EditionFiles(
                edition(edition.generation() + 1, loaded),
                Stream.concat(Stream.of(edition), ancestors.stream())
                        .limit(MOST_ANCESTORS)
                        .toList(),
                loaded.source(),
                loaded.contents());
    }

    /**
     * Returns whether this edition was made from the other, so that replacing the other loses no edit. A first edition
     * without services has nothing to lose.
     */
    boolean descendsFrom(Edition other) {
        return ancestors.contains(other) || (other.generation() == 1 && other.services() == 0);
    }

    private static Edition edition(long generation, LoadedRegistry loaded) {
        return new Edition(
                generation,
                loaded.registry().services().size(),
                loaded.registry().version());
    }

    /** Omits the files' contents, which may have password hashes. */
    @Override
    public String toString() {
        return edition + " of " + contents.keySet();
    }
}
