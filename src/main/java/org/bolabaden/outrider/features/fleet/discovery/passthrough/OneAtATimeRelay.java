package org.bolabaden.outrider.features.fleet.discovery.passthrough;

import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.core.config.ServiceTurn;
import org.bolabaden.outrider.core.config.routes.HopBackendNames;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.support.names.Endpoint;

/**
 * The path of one passthrough {@code one-at-a-time} name through this node's HAProxy, which can end a connection when
 * the turn passes. Traefik cannot.
 *
 * <p>HAProxy reads no server name, since PostgreSQL's clients send theirs only after the server has answered. So it has
 * a loopback address for each name and node.
 *
 * @param links one for each node, with or without a copy, so that containers come and go without a reload
 * @param turn the copy that may have sessions; empty while this node chooses by itself, and so ends none
 */
public record OneAtATimeRelay(PassthroughName name, List<Link> links, Optional<ServiceTurn> turn) {
    /**
     * The client's address when a connection comes back to this node's Traefik. It is reserved for documentation, so no
     * client has it.
     */
    public static final String RETURNED = "192.0.2.78";

    /**
     * The path to one node.
     *
     * @param own whether that is this node
     * @param bind where HAProxy takes the connections
     * @param entryPoint where that node's Traefik takes them
     */
    public record Link(NodeName node, boolean own, Endpoint bind, Endpoint entryPoint) {}

    /** Returns the name of HAProxy's backend, whose servers are named after the nodes. */
    public String backend() {
        return HopBackendNames.ofRelay(name.toString());
    }

    Optional<Link> own() {
        return links.stream().filter(Link::own).findFirst();
    }
}
