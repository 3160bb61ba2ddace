package org.bolabaden.outrider.features.fleet.peers;

import java.io.IOException;
import java.util.Map;
import org.bolabaden.outrider.core.config.KnownNodes;
import org.bolabaden.outrider.core.config.RegistryVersion;
import org.bolabaden.outrider.core.config.values.NodeName;

/** The peers, from which this node can fetch newer versions of the registry. */
public interface ReplicationPeers {
    /**
     * Returns which version of the registry each node reports that answers this one, or polls it. It does not block.
     */
    Map<NodeName, RegistryVersion> versions();

    /** Returns true if this node lists that one. */
    boolean isListed(NodeName node);

    /** Returns what is known of the fleet's machines. */
    KnownNodes known();

    /**
     * Fetches the text of the peer's current version. This call blocks.
     *
     * @throws IOException with the reason, if the peer does not supply it
     */
    String fetchVersion(NodeName peer) throws IOException, InterruptedException;
}
