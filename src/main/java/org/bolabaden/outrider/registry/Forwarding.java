package org.bolabaden.outrider.registry;

import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * What this node's proxies need for discovered routes besides the routes themselves.
 *
 * @param listener the listener of the PROXY hop in HAProxy; empty: no owner is proven to take that hop
 * @param closed routes of other nodes that this node refuses, so that no other router gets their requests
 * @param peers the addresses of the other nodes
 * @param authorities the certificates of {@code discovery.ca_file} as PEM text; empty: the system's are used
 * @param here the entry points at which this node takes visitors
 */
public record Forwarding(
        Optional<Listener> listener, List<Closed> closed, List<String> peers, String authorities, EntryPoints here) {

    /** Of a node that discovers nothing. */
    public static final Forwarding NONE =
            new Forwarding(Optional.empty(), List.of(), List.of(), "", EntryPoints.UNKNOWN);

    public Forwarding {
        closed = List.copyOf(closed);
        peers = List.copyOf(peers);
    }

    /**
     * Where this node's Traefik hands requests to its HAProxy.
     *
     * @param key what a request must have to be served there
     * @param ca the file with the authorities of the nodes' certificates, where HAProxy can read it; empty: the system's
     * @param nodes the addresses of all nodes, this one included
     * @param targets the entry points of other nodes that take the PROXY protocol from this one
     */
    public record Listener(Endpoint bind, String key, Optional<Path> ca, List<String> nodes, List<Target> targets) {
        public Listener {
            nodes = List.copyOf(nodes);
            targets = List.copyOf(targets);
        }

        public URI url() {
            return URI.create("http://" + bind);
        }

        /** Leaves out the key. */
        @Override
        public String toString() {
            return bind + " for " + nodes + " to " + targets + " by " + ca;
        }
    }

    /**
     * An entry point of another node.
     *
     * @param edge its URL, as that node says it
     * @param address its IP address and port
     */
    public record Target(NodeName node, EdgeScheme scheme, URI edge, Endpoint address) {}

    /**
     * Requests that this node refuses.
     *
     * @param rule in the syntax of Traefik 3, for that host alone
     */
    public record Closed(String host, String rule, EdgeScheme scheme, int priority) {}
}
