package org.bolabaden.outrider.features.fleet.discovery.hops;

import java.util.Locale;
import java.util.Optional;
import org.bolabaden.outrider.core.config.routes.EntryPointScheme;
import org.bolabaden.outrider.core.config.values.NodeName;

/**
 * How this node passes requests on to one entry point of another node.
 *
 * @param reason why the hop does not work, with the remedy; empty if it does
 * @param detour the node by way of which the requests go, since this node has no direct link
 */
public record HopToPeerEntryPoint(
        NodeName node, EntryPointScheme scheme, Kind kind, String reason, Optional<NodeName> detour) {

    /** The kind of hop. */
    public enum Kind {
        /** The hop keeps the client's address, so every route may use it. */
        PROXY,
        /**
         * The hop by headers. The owner sees this node's address in place of the client's, so it is only for routes
         * whose access control is known to work despite that.
         */
        HEADERS,
        /** This node's hop does not work for the entry point. */
        NONE;

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }
}
