package org.bolabaden.outrider.config.distribution.editions;

import java.io.IOException;
import java.util.Map;
import org.bolabaden.outrider.config.registry.Edition;
import org.bolabaden.outrider.config.registry.NodeName;

/** The peers, from which this node can fetch newer versions of the registry. */
public interface EditionPeers {
    /** Returns which version of the registry each reachable peer offers. It does not block. */
    Map<NodeName, Edition> editions();

    /**
     * Fetches the text of the peer's current edition. This call blocks.
     *
     * @throws IOException with the reason, if the peer does not supply it
     */
    String fetchEdition(NodeName peer) throws IOException, InterruptedException;
}
