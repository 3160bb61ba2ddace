package org.bolabaden.outrider.features.outputs.render.model;

import io.quarkus.runtime.annotations.RegisterForReflection;
import java.util.List;
import org.bolabaden.outrider.core.config.routes.HopBackendNames;
import org.bolabaden.outrider.core.config.values.AddressRange;
import org.bolabaden.outrider.support.files.FileContent;

/**
 * What the built-in templates need for discovered routes besides the hop routers. For HAProxy that is the
 * listener and the backends of the PROXY hop. For Traefik it is the trusted CAs and the routers that refuse requests. A
 * text is empty if it does not apply.
 *
 * @param bind where HAProxy listens for this node's Traefik
 * @param key the secret that Traefik must send to that listener
 * @param mark the value of the header that marks this node's requests on the PROXY hop
 * @param tag the value of the header that does so on the hop by headers
 * @param ca the file with the CAs of the nodes' certificates, for HAProxy; empty: the system's
 * @param authorities these CAs as PEM text, for Traefik, which may see no other file than the output
 * @param nodes the addresses of all nodes
 * @param direct the backends that lead to one node each
 * @param pools the backends that choose among the owners of one service
 * @param sticky the backends of the {@link StickyRouter}s, whose first server is this node
 * @param shares the backends of the {@link SpilloverRouter}s, whose first server is this node too
 * @param watched the entry points of other nodes that HAProxy checks for the pools
 * @param turns the sections whose sessions end when a turn passes
 * @param closed the routers for routes that this node may not pass on
 */
@RegisterForReflection(ignoreNested = false)
public record HopModel(
        String bind,
        String key,
        String mark,
        String tag,
        String ca,
        String authorities,
        List<String> nodes,
        List<Backend> direct,
        List<Backend> pools,
        List<Backend> sticky,
        List<Backend> shares,
        List<Server> watched,
        OneAtATimeModel turns,
        List<Refusal> closed) {

    /** The empty hop configuration, for a node without discovery. */
    public static final HopModel NONE = new HopModel(
            "",
            "",
            "",
            "",
            "",
            "",
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            OneAtATimeModel.NONE,
            List.of());

    public HopModel {
        nodes = List.copyOf(nodes);
        direct = List.copyOf(direct);
        pools = List.copyOf(pools);
        sticky = List.copyOf(sticky);
        shares = List.copyOf(shares);
        watched = List.copyOf(watched);
        closed = List.copyOf(closed);
    }

    /**
     * Returns only the parts whose change requires a reload of HAProxy. That leaves out the weights, which are set
     * through its runtime socket, and Traefik's routers.
     */
    HopModel structure() {
        return new HopModel(
                bind,
                key,
                mark,
                tag,
                ca,
                authorities,
                nodes,
                direct,
                pools.stream().map(Backend::structure).toList(),
                sticky,
                shares.stream().map(Backend::structure).toList(),
                watched,
                turns,
                List.of());
    }

    /** The value of X-Outrider-To of the routers that have one; empty if none has. */
    public String detour() {
        return closed.stream()
                .map(Refusal::to)
                .filter(to -> !to.isEmpty())
                .findFirst()
                .orElse("");
    }

    /** The ranges of private addresses, separated by spaces. */
    public String privateRanges() {
        return String.join(" ", AddressRange.PRIVATE);
    }

    /** A short hash of the CAs. It changes HAProxy's file, so that HAProxy is reloaded for new CAs. */
    public String authoritiesMark() {
        return FileContent.of(authorities).fingerprint().substring(0, 8);
    }

    /** Describes the hop without the secret that Traefik sends to HAProxy. */
    @Override
    public String toString() {
        return "hop at " + bind;
    }

    /**
     * A backend of HAProxy.
     *
     * @param tls whether its servers are asked by TLS
     * @param http2 whether they are asked by HTTP/2
     * @param cookie the name of the cookie that keeps a client with one node; empty: clients are spread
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

        /** Whether it gets the requests for a node that is dead, and so makes only one attempt. */
        public boolean dead() {
            return HopBackendNames.isWhileDead(name);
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
     * A {@code server} line in HAProxy that leads to an entry point of another node's Traefik.
     *
     * @param name the node's name
     * @param address IP address and port
     * @param watch the server in the backend {@code outrider:hop:watch} whose health check this one tracks
     * @param cookie the node's value in the sticky cookie; Traefik uses the same on the hop by headers, so that a
     *     client stays with the node on either kind of hop
     */
    public record Server(String name, String address, String watch, String cookie, int weight) {
        Server weighing(int other) {
            return new Server(name, address, watch, cookie, other);
        }
    }

    /**
     * A router of Traefik that keeps its requests from this node's other routers.
     *
     * @param rule free text, which a template must quote
     * @param entryPoint where its requests arrive
     * @param tls whether it has to ask for TLS
     * @param options the TLS options that it gives its host; empty for none
     * @param to the value of X-Outrider-To that leads to the node at which they must enter; empty if they are refused
     */
    public record Refusal(
            String name, String rule, int priority, String entryPoint, boolean tls, String options, String to) {
        /** Leaves out the key. */
        @Override
        public String toString() {
            return name;
        }
    }
}
