package org.bolabaden.outrider.features.fleet.peers;

import java.net.URI;
import org.bolabaden.outrider.core.config.values.NodeName;

/**
 * Which peer is asked for which node's report.
 *
 * @param url where the asked peer listens
 * @param about the asked peer itself, or a node that does not answer this one
 */
record PeerPollTarget(NodeName asked, URI url, NodeName about) {

    boolean isRelayed() {
        return !asked.equals(about);
    }
}
