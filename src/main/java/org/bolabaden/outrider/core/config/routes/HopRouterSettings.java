package org.bolabaden.outrider.core.config.routes;

import java.net.URI;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.values.NodeName;

/**
 * How this node forwards the requests of a discovered route at one of its two entry points.
 *
 * @param priority the priority of this node's routers for the route; it is below that of the labels, so that a node
 *     with the container serves from it
 * @param above the routers' priority while this node's own container is unhealthy, drained or gone; empty if this node
 *     had no container lately, or if a router with an unknown rule has that priority
 * @param except rules of requests that these routers leave to other routers, whose priority may be no higher
 * @param tlsOptions the name of the routers' TLS options; empty for those of the entry point
 * @param requirements what the route's owners require about the client's address
 * @param guard the router that keeps other nodes' requests from the local container if it would misjudge the client's
 *     address; empty if none is needed or there is no such container
 * @param edges the other nodes that may get the requests, the first owner first, each with the URL of its entry point
 * @param hopKind how the requests get to those nodes
 * @param withheld those rules of {@code except} whose requests may fall to this node's own label for a pattern
 */
public record HopRouterSettings(
        EntryPointScheme scheme,
        int priority,
        OptionalInt above,
        List<String> except,
        Optional<String> tlsOptions,
        ClientIpRequirements requirements,
        Optional<Guard> guard,
        Map<NodeName, URI> edges,
        HopKind hopKind,
        List<String> withheld) {

    public HopRouterSettings {
        withheld = List.copyOf(withheld);
        except = List.copyOf(except);
        edges = Collections.unmodifiableMap(new LinkedHashMap<>(edges));
    }

    HopRouterSettings only(Predicate<NodeName> owners) {
        Map<NodeName, URI> left = new LinkedHashMap<>(edges);
        left.keySet().removeIf(owners.negate());
        HopKind kind = left.isEmpty() ? HopKind.HEADERS : hopKind;
        return new HopRouterSettings(
                scheme, priority, above, except, tlsOptions, requirements, guard, left, kind, withheld);
    }

    /** How a request gets from this node's Traefik to the owner's. */
    public enum HopKind {
        /**
         * The request goes directly to the owner, which sees this node's address, and the client's in X-Forwarded-For.
         */
        HEADERS,
        /**
         * The request goes through this node's HAProxy to the only owner, and the PROXY protocol carries the client's
         * address.
         */
        PROXY,
        /**
         * The request goes through this node's HAProxy, in which the route has its own backend that balances over
         * several owners. The PROXY protocol carries the client's address.
         */
        PROXY_POOL
    }

    /**
     * A Traefik router that protects a local container whose route depends on the client's address. It refuses requests
     * from a node that has neither passed on that address nor applied the route's IP allow list.
     *
     * @param priority a priority above that of the label's router, which it protects
     * @param except the rules of this node's other routes that have the same priority and must keep their requests
     */
    public record Guard(int priority, ClientIpRequirements terms, List<String> except) {
        public Guard {
            except = List.copyOf(except);
        }

        /** Returns this guard without the requests of those rules too. */
        public Guard without(List<String> others) {
            return new Guard(
                    priority,
                    terms,
                    Stream.concat(except.stream(), others.stream()).toList());
        }
    }
}
