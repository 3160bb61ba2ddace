package org.bolabaden.outrider.core.config.routes;

import java.net.URI;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.support.names.ClaimedHost;
import org.bolabaden.outrider.support.names.Endpoint;

/**
 * What this node's proxies need for discovered routes besides the routes themselves.
 *
 * @param listener the listener of the PROXY hop in HAProxy; empty if no owner is known to accept the PROXY protocol
 * @param closed routes of other nodes that this node refuses, so that no other router gets their requests
 * @param peers the addresses of the other nodes
 * @param cas the certificates of {@code discovery.ca_file} as PEM text; empty: the system's are used
 * @param here the entry points at which this node takes clients
 * @param secrets by which the nodes know each other's requests
 * @param returnPaths for each route whose copy here may share its clients, this node's entry points by which the
 *     clients that it keeps come back to its labels
 * @param detour the requests that must enter the fleet at another node
 */
public record HopConfig(
        Optional<Listener> listener,
        List<Closed> closed,
        List<String> peers,
        String cas,
        TraefikEntryPointNames here,
        HopSecrets secrets,
        Map<ServiceName, List<Target>> returnPaths,
        Optional<EntryPointDetour> detour) {

    /** The hop settings of a lone node: no listener, no refused routes and no peers. */
    public static final HopConfig NONE = among(List.of());

    public HopConfig {
        closed = List.copyOf(closed);
        peers = List.copyOf(peers);
        returnPaths = Collections.unmodifiableMap(new TreeMap<>(returnPaths));
    }

    /** Creates the settings of a node none of whose copies may share its clients. */
    public HopConfig(
            Optional<Listener> listener,
            List<Closed> closed,
            List<String> peers,
            String cas,
            TraefikEntryPointNames here,
            HopSecrets secrets) {
        this(listener, closed, peers, cas, here, secrets, Map.of(), Optional.empty());
    }

    /** Returns the settings of a node without discovery that has other nodes at these addresses. */
    public static HopConfig among(List<String> peers) {
        return new HopConfig(Optional.empty(), List.of(), peers, "", TraefikEntryPointNames.UNKNOWN, HopSecrets.NONE);
    }

    public HopConfig withReturnPaths(Map<ServiceName, List<Target>> returnPaths) {
        return new HopConfig(listener, closed, peers, cas, here, secrets, returnPaths, detour);
    }

    public HopConfig with(EntryPointDetour other) {
        return new HopConfig(listener, closed, peers, cas, here, secrets, returnPaths, Optional.of(other));
    }

    /**
     * Returns this node's entry point as one more owner of the route; empty if its copy never shares the clients of
     * that scheme.
     */
    public Optional<Target> returnPath(ServiceName service, EntryPointScheme scheme) {
        return returnPaths.getOrDefault(service, List.of()).stream()
                .filter(own -> own.scheme() == scheme)
                .findFirst();
    }

    /**
     * The HAProxy listener to which this node's Traefik hands requests for other nodes.
     *
     * @param key the secret that a request must carry to be served by the listener
     * @param ca the file with the CAs of the nodes' certificates, at a path that HAProxy can read; empty for the
     *     system's CAs
     * @param nodes the addresses of all nodes, including this one
     * @param targets the entry points of other nodes that accept the PROXY protocol from this node
     * @param ownTargets those of this node, where it has a sticky or {@code one-at-a-time} container
     * @param ownProven the schemes of those to which HAProxy is seen to lead now
     */
    public record Listener(
            Endpoint bind,
            String key,
            Optional<Path> ca,
            List<String> nodes,
            List<Target> targets,
            List<Target> ownTargets,
            List<EntryPointScheme> ownProven) {
        public Listener {
            nodes = List.copyOf(nodes);
            targets = List.copyOf(targets);
            ownTargets = List.copyOf(ownTargets);
            ownProven = List.copyOf(ownProven);
        }

        public Optional<Target> own(EntryPointScheme scheme) {
            return ownTargets.stream().filter(own -> own.scheme() == scheme).findFirst();
        }

        /** Returns the entry points of all nodes for that scheme, including this node's. */
        public List<Target> all(EntryPointScheme scheme) {
            return Stream.concat(ownTargets.stream(), targets.stream())
                    .filter(target -> target.scheme() == scheme)
                    .toList();
        }

        /** Returns true if the clients of this node's own copy of a route can go through HAProxy. */
        public boolean leadsBack(HopRouterSettings router) {
            return ownProven.contains(router.scheme()) && router.above().isPresent();
        }

        public URI url() {
            return URI.create("http://" + bind);
        }

        /** Describes the listener without the secret that requests to it must carry. */
        @Override
        public String toString() {
            return bind + " for " + nodes + " to " + targets + ownTargets + ownProven + " by " + ca;
        }
    }

    /**
     * An entry point of a node.
     *
     * @param edge the entry point's URL, as that node reports it
     * @param address its IP address and port
     */
    public record Target(NodeName node, EntryPointScheme scheme, URI edge, Endpoint address) {}

    /**
     * A route of another node whose requests this node refuses.
     *
     * @param rule the route's rule for this host only, in the syntax of Traefik 3
     * @param tlsOptions the owner's TLS options, if they are not the default ones and no router of this node names the
     *     host
     */
    public record Closed(
            ClaimedHost host, String rule, EntryPointScheme scheme, int priority, Optional<String> tlsOptions) {
        /** Refuses requests, and leaves the host's TLS options alone. */
        public Closed(ClaimedHost host, String rule, EntryPointScheme scheme, int priority) {
            this(host, rule, scheme, priority, Optional.empty());
        }
    }
}
