package org.bolabaden.outrider.render;

import io.quarkus.runtime.annotations.RegisterForReflection;
import java.util.List;
import org.bolabaden.outrider.registry.AddressRange;

/**
 * What the built-in templates need for discovered routes besides {@link EdgeRouter}s: for HAProxy the listener and the
 * backends of the PROXY hop, for Traefik the authorities and the routers that refuse. Texts are empty where there is no
 * such thing.
 *
 * @param bind where HAProxy listens for this node's Traefik
 * @param key the secret that Traefik must send to that listener
 * @param ca the file with the authorities of the nodes' certificates, for HAProxy; empty: the system's
 * @param authorities these authorities as PEM text, for Traefik, which may see no other file than the rendered one
 * @param nodes the addresses of all nodes
 * @param direct the backends that lead to one node each
 * @param pools the backends that choose among the owners of one service
 * @param watched the entry points of other nodes that HAProxy checks for the pools
 * @param closed the routers for routes that this node may not pass on
 */
@RegisterForReflection(ignoreNested = false)
public record HopModel(
        String bind,
        String key,
        String ca,
        String authorities,
        List<String> nodes,
        List<Backend> direct,
        List<Backend> pools,
        List<Server> watched,
        List<Refusal> closed) {

    /** The model of a node that discovers nothing. */
    public static final HopModel NONE =
            new HopModel("", "", "", "", List.of(), List.of(), List.of(), List.of(), List.of());

    public HopModel {
        nodes = List.copyOf(nodes);
        direct = List.copyOf(direct);
        pools = List.copyOf(pools);
        watched = List.copyOf(watched);
        closed = List.copyOf(closed);
    }

    /**
     * Returns the model without the weights, which HAProxy takes over its runtime socket, and without Traefik's
     * routers.
     */
    HopModel structure() {
        return new HopModel(
                bind,
                key,
                ca,
                authorities,
                nodes,
                direct,
                pools.stream().map(Backend::structure).toList(),
                watched,
                List.of());
    }

    /** The ranges of private addresses, separated by spaces. */
    public String privateRanges() {
        return String.join(" ", AddressRange.PRIVATE);
    }

    /** A short hash of the authorities. It changes HAProxy's file, so that HAProxy is reloaded for new authorities. */
    public String authoritiesMark() {
        return FileContent.of(authorities).fingerprint().substring(0, 8);
    }

    /** Leaves out the key, which is a secret. */
    @Override
    public String toString() {
        return "hop at " + bind;
    }

    /**
     * A backend of HAProxy.
     *
     * @param tls whether its servers are asked by TLS
     * @param http2 whether they are asked by HTTP/2
     * @param cookie the name of the cookie that keeps a visitor with one node; empty: visitors are spread
     * @param connectMillis how long HAProxy waits for a connection, TLS included
     */
    public record Backend(
            String name,
            boolean tls,
            boolean http2,
            String balance,
            String cookie,
            long connectMillis,
            List<Server> servers) {
        public Backend {
            servers = List.copyOf(servers);
        }

        private Backend structure() {
            return new Backend(
                    name,
                    tls,
                    http2,
                    balance,
                    cookie,
                    connectMillis,
                    servers.stream().map(server -> server.weighing(1)).toList());
        }
    }

    /**
     * An entry point of another node.
     *
     * @param name the node's name
     * @param address IP address and port
     * @param watch the name of the server that is checked for it
     * @param cookie the value that Traefik gives the same node on the hop by headers, so that a cookie holds on both
     *     hops
     */
    public record Server(String name, String address, String watch, String cookie, int weight) {
        Server weighing(int other) {
            return new Server(name, address, watch, cookie, other);
        }
    }

    /**
     * A router of Traefik that refuses all its requests.
     *
     * @param rule free text, which a template must quote
     * @param entryPoint where its requests arrive; empty for all entry points
     * @param tls whether it has to ask for TLS
     */
    public record Refusal(String name, String rule, int priority, String entryPoint, boolean tls) {}
}
