package org.bolabaden.outrider.config.distribution.editions;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.bolabaden.outrider.config.registry.Edition;
import org.bolabaden.outrider.config.registry.load.LoadedRegistry;

/**
 * One version (edition) of the registry as peers exchange it, with its files and ancestry. The record is immutable.
 *
 * @param ancestors the editions that it was made from, the latest first
 * @param source the name of the registry's main file, usually services.yaml
 * @param contents the bytes of each file, by its path from the main file's directory
 * @param readers who may read each file; releases up to 0946195 do not say
 */
record EditionFiles(
        Edition edition,
        List<Edition> ancestors,
        String source,
        SortedMap<String, byte[]> contents,
        Map<String, Readers> readers) {
    /**
     * How many earlier versions of the registry an edition lists. A node that has missed more edits cannot find its
     * version there, and keeps its files as conflict copies.
     */
    static final int MOST_ANCESTORS = 1_000;

    EditionFiles {
        ancestors = List.copyOf(ancestors);
        contents = Collections.unmodifiableSortedMap(new TreeMap<>(contents));
        readers = Collections.unmodifiableMap(new TreeMap<>(readers));
    }

    /** Returns a registry version without ancestors, for the files of a node that has recorded no version yet. */
    static EditionFiles found(LoadedRegistry loaded, Map<String, Readers> readers) {
        return new EditionFiles(edition(1, loaded), List.of(), loaded.source(), loaded.contents(), readers);
    }

    /** Returns the registry's next version, with the edited files and with this version as its latest ancestor. */
    EditionFiles editedTo(LoadedRegistry loaded, Map<String, Readers> now) {
        return new EditionFiles(
                edition(edition.generation() + 1, loaded), lineage(), loaded.source(), loaded.contents(), now);
    }

    /**
     * Returns the same files with those readers. If a file has fewer readers than before, the result is the next edition, which the peers
     * fetch.
     */
    EditionFiles readBy(Map<String, Readers> now) {
        boolean closed = now.entrySet().stream()
                .anyMatch(file -> file.getValue() != readers.getOrDefault(file.getKey(), Readers.EVERYBODY));
        Edition next = new Edition(edition.generation() + 1, edition.services(), edition.version());
        return new EditionFiles(closed ? next : edition, closed ? lineage() : ancestors, source, contents, now);
    }

    private List<Edition> lineage() {
        return Stream.concat(Stream.of(edition), ancestors.stream())
                .limit(MOST_ANCESTORS)
                .toList();
    }

    /**
     * Returns whether this registry version can replace the other without losing an edit: the other is its ancestor, or
     * is a node's initial registry without services.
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
