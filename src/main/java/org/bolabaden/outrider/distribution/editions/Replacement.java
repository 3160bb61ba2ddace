package org.bolabaden.outrider.distribution.editions;

import java.nio.file.Path;
import java.util.List;
import org.bolabaden.outrider.registry.Edition;

/**
 * This node's files were replaced by a peer's edition.
 *
 * @param descends whether the new edition was made from the old one, so that what it removes was removed on purpose
 * @param conflicts the copies of files whose edits the new edition lacks
 */
record Replacement(Edition from, Edition to, boolean descends, List<Path> conflicts) {

    /** Describes the replacement for the {@code registry_fetched} event. */
    String reason() {
        return "from a peer" + (descends ? "" : ", which had not seen this node's last edit")
                + (conflicts.isEmpty() ? "" : "; what this node had is kept in " + conflicts);
    }
}
