package org.bolabaden.outrider.features.distribution.replication;

import java.nio.file.Path;
import java.util.List;
import org.bolabaden.outrider.core.config.RegistryVersion;

/**
 * The result of replacing this node's registry files by a peer's version.
 *
 * @param descends whether the new version was made from the old one, so that what it removes was removed on purpose
 * @param conflicts the copies of files whose edits the new version lacks
 */
record PeerRegistryOverwriteResult(RegistryVersion from, RegistryVersion to, boolean descends, List<Path> conflicts) {

    /** Returns the reason of the {@code registry_fetched} event, which says where overwritten local edits are kept. */
    String reason() {
        return "from a peer" + (descends ? "" : ", which had not seen this node's last edit")
                + (conflicts.isEmpty() ? "" : "; this node's version is kept in " + conflicts);
    }
}
