package org.bolabaden.outrider.discovery;

import java.util.Locale;
import java.util.Optional;
import org.bolabaden.outrider.registry.EdgeScheme;
import org.bolabaden.outrider.registry.NodeName;

/**
 * How this node passes requests on to one entry point of another node.
 *
 * @param reason why that is not the PROXY hop, with the remedy; empty: it is
 * @param broken whether both nodes are set up for the PROXY hop, and this node's proxies or a masquerade keep it from working
 * @param detour the node by way of which the requests go, since this node has no direct link
 */
public record NodeHop(
        NodeName node, EdgeScheme scheme, Way way, String reason, boolean broken, Optional<NodeName> detour) {

    /** The kind of hop. */
    public enum Way {
        /** With the visitor's address: every route may go this way. */
        PROXY,
        /** With this node's address: only routes that are understood may go this way. */
        HEADERS;

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }
}
