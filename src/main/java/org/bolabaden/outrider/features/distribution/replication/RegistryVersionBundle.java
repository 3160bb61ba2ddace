package org.bolabaden.outrider.features.distribution.replication;

import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.bolabaden.outrider.core.config.RegistryVersion;
import org.bolabaden.outrider.core.config.load.LoadedRegistry;

/**
 * One version of the registry as peers exchange it, with its files and ancestry. The record is immutable.
 *
 * @param source the name of the registry's main file, usually services.yaml
 * @param contents the bytes of each file, by its path from the main file's directory
 * @param readers who may read each file; releases up to 0946195 do not say
 */
record RegistryVersionBundle(
        RegistryVersion version,
        RegistryVersionAncestry ancestry,
        String source,
        SortedMap<String, byte[]> contents,
        Map<String, RegistryFileReadPermission> readers) {
    RegistryVersionBundle {
        contents = Collections.unmodifiableSortedMap(new TreeMap<>(contents));
        readers = Collections.unmodifiableMap(new TreeMap<>(readers));
    }

    /** Returns a registry version without ancestors, for the files of a node that has recorded no version yet. */
    static RegistryVersionBundle found(LoadedRegistry loaded, Map<String, RegistryFileReadPermission> readers) {
        return new RegistryVersionBundle(
                versionOf(1, loaded), RegistryVersionAncestry.NONE, loaded.source(), loaded.contents(), readers);
    }

    /**
     * Returns the registry's next version, with the edited files and with this version as its latest ancestor.
     *
     * @param above a generation that the result has to exceed besides this one's
     * @param commanded whether a command has made the edit
     */
    RegistryVersionBundle editedTo(
            LoadedRegistry loaded, Map<String, RegistryFileReadPermission> now, long above, boolean commanded) {
        RegistryVersion next = versionOf(Math.max(version.generation(), above) + 1, loaded);
        RegistryVersionAncestry below = ancestry.below(version);
        return new RegistryVersionBundle(
                next, commanded ? below.commandedIn(next) : below, loaded.source(), loaded.contents(), now);
    }

    /** Returns the same files as a version that replaces the rival. */
    RegistryVersionBundle above(RegistryVersion rival) {
        RegistryVersion next = new RegistryVersion(rival.generation() + 1, version.services(), version.hash());
        return new RegistryVersionBundle(next, ancestry.below(version), source, contents, readers);
    }

    /**
     * Returns the same files with those readers. If a file has fewer readers than before, the result is the next
     * version, which the peers fetch.
     */
    RegistryVersionBundle readBy(Map<String, RegistryFileReadPermission> now) {
        boolean closed = now.entrySet().stream()
                .anyMatch(file ->
                        file.getValue() != readers.getOrDefault(file.getKey(), RegistryFileReadPermission.EVERYBODY));
        RegistryVersion next = new RegistryVersion(version.generation() + 1, version.services(), version.hash());
        return new RegistryVersionBundle(
                closed ? next : version, closed ? ancestry.below(version) : ancestry, source, contents, now);
    }

    /**
     * Returns true if this version was made from the other, or from the same files as a node has found after it lost
     * its state.
     */
    boolean isMadeFrom(RegistryVersion other) {
        return ancestry.ancestors().contains(other)
                || (other.generation() == 1
                        && ancestry.ancestorWith(other.hash()).isPresent());
    }

    /**
     * Returns whether this registry version can replace the other without losing an edit: it is made from the other, or
     * the other is a node's initial registry without services.
     */
    boolean descendsFrom(RegistryVersion other) {
        return isMadeFrom(other) || (other.generation() == 1 && other.services() == 0);
    }

    /** Returns true if a command has changed this version or an ancestor, and the other version lacks that change. */
    boolean hasCommandUnknownTo(RegistryVersionBundle other) {
        return ancestry.commanded()
                .filter(one -> !one.equals(other.version)
                        && !other.ancestry.ancestors().contains(one))
                .isPresent();
    }

    private static RegistryVersion versionOf(long generation, LoadedRegistry loaded) {
        return new RegistryVersion(
                generation,
                loaded.registry().services().size(),
                loaded.registry().version());
    }

    /** Omits the files' contents, which may have password hashes. */
    @Override
    public String toString() {
        return version + " of " + contents.keySet();
    }
}
