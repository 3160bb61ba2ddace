package org.bolabaden.outrider.distribution.editions;

import java.io.IOException;
import java.util.Map;
import org.bolabaden.outrider.registry.Edition;
import org.bolabaden.outrider.registry.NodeName;

/** The other nodes, as sources of editions of the registry. */
public interface EditionPeers {
    /** Returns the edition of each peer that answers this node. It does not block. */
    Map<NodeName, Edition> editions();

    /**
     * Fetches the text of the peer's current edition. This call blocks.
     *
     * @throws IOException with the reason, if the peer does not supply it
     */
    String fetchEdition(NodeName peer) throws IOException, InterruptedException;
}
