package org.bolabaden.outrider.features.distribution.replication;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.RegistryVersion;

/**
 * How a version came about.
 *
 * @param ancestors the versions that it was made from, the latest first
 * @param commanded the latest of them, or the version itself, that a command such as {@code outrider node remove} has
 *     made
 */
record RegistryVersionAncestry(List<RegistryVersion> ancestors, Optional<RegistryVersion> commanded) {
    /**
     * How many earlier versions of the registry a version lists. A node that has missed more edits cannot find its
     * version there, and keeps its files as conflict copies.
     */
    static final int MAX_ANCESTORS = 1_000;

    /** The ancestry of files that a node has found. */
    static final RegistryVersionAncestry NONE = new RegistryVersionAncestry(List.of(), Optional.empty());

    RegistryVersionAncestry {
        ancestors = ancestors.stream().limit(MAX_ANCESTORS).toList();
    }

    /** Returns the ancestry of a version that is made from {@code parent}, which has this one. */
    RegistryVersionAncestry below(RegistryVersion parent) {
        return new RegistryVersionAncestry(
                Stream.concat(Stream.of(parent), ancestors.stream()).toList(), commanded);
    }

    RegistryVersionAncestry commandedIn(RegistryVersion version) {
        return new RegistryVersionAncestry(ancestors, Optional.of(version));
    }

    /** Returns true if a node has edited another version, and so has checked the change of the nodes. */
    boolean isEdit() {
        return !ancestors.isEmpty();
    }

    /** Returns the latest ancestor with that hash of the files. */
    Optional<RegistryVersion> ancestorWith(String hash) {
        return ancestors.stream().filter(one -> one.hash().equals(hash)).findFirst();
    }
}
