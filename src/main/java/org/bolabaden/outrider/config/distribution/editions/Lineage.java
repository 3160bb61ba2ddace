package org.bolabaden.outrider.config.distribution.editions;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.config.registry.Edition;

/**
 * How an edition came about.
 *
 * @param ancestors the editions that it was made from, the latest first
 * @param commanded the latest of them, or the edition itself, that a command such as {@code outrider node remove} has made
 * @param guarded true if the node that made it holds accidents in the node list; releases up to 0946195 do not
 */
record Lineage(List<Edition> ancestors, Optional<Edition> commanded, boolean guarded) {
    /**
     * How many earlier versions of the registry an edition lists. A node that has missed more edits cannot find its
     * version there, and keeps its files as conflict copies.
     */
    static final int MAX_ANCESTORS = 1_000;

    /** The lineage of files that a node has found. */
    static final Lineage NONE = new Lineage(List.of(), Optional.empty(), false);

    Lineage {
        ancestors = ancestors.stream().limit(MAX_ANCESTORS).toList();
    }

    /** Returns the lineage of an edition that is made from {@code parent}, which has this one. */
    Lineage below(Edition parent) {
        return new Lineage(Stream.concat(Stream.of(parent), ancestors.stream()).toList(), commanded, true);
    }

    Lineage commandedIn(Edition edition) {
        return new Lineage(ancestors, Optional.of(edition), guarded);
    }

    /** Returns the latest ancestor with that version of the files. */
    Optional<Edition> ancestorWith(String version) {
        return ancestors.stream().filter(one -> one.version().equals(version)).findFirst();
    }
}
