package org.bolabaden.outrider.distribution.editions;

import java.io.IOException;
import java.util.Map;
import org.bolabaden.outrider.registry.Edition;
import org.bolabaden.outrider.registry.NodeName;

/** The other nodes, as far as the registry travels between them. */
public interface EditionPeers {
    /** The edition of each peer that answers this node. Quick. */
    Map<NodeName, Edition> editions();

    /**
     * Returns the text of the edition that the peer holds now. Blocks.
     *
     * @throws IOException if it does not hand it out, with the reason
     */
    String fetchEdition(NodeName peer) throws IOException, InterruptedException;
}
