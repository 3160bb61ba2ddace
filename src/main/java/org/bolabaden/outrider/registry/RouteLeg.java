package org.bolabaden.outrider.registry;

import java.net.URI;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * How this node passes on the requests of a discovered route at one of its two entry points.
 *
 * @param priority of this node's routers for it: below the labels, so that a node with the container serves by it
 * @param above their priority while this node's own container is sick, drained or away; empty: this node had none lately, or a router
 *     with an unknown rule has that priority
 * @param except rules of requests that these routers leave to others, whose priority may be no higher than theirs
 * @param tlsOptions the name of the TLS options of these routers; empty: those of the entry point
 * @param terms what the route's owners ask for
 * @param guard what this node's own label asks for; empty: nothing, or there is no such label
 * @param edges the other nodes that may get the requests, the first owner in front, each with the URL of its entry point
 * @param way by which hop they get them
 */
public record RouteLeg(
        EdgeScheme scheme,
        int priority,
        OptionalInt above,
        List<String> except,
        Optional<String> tlsOptions,
        AddressTerms terms,
        Optional<Guard> guard,
        Map<NodeName, URI> edges,
        Way way) {

    public RouteLeg {
        except = List.copyOf(except);
        edges = Collections.unmodifiableMap(new LinkedHashMap<>(edges));
    }

    /** How a request gets from this node's Traefik to the owner's. */
    public enum Way {
        /** Directly. The owner sees this node's address, and the visitor's in X-Forwarded-For. */
        HEADERS,
        /** Through this node's HAProxy to the one owner, with the visitor's address. */
        PROXY,
        /** The same through a backend of HAProxy that is the route's own and chooses among the owners. */
        PROXY_POOL
    }

    /**
     * The router that refuses requests of other nodes which have not taken care of the visitor's address.
     *
     * @param priority above the label that it protects
     * @param except rules of this node's other routes that have the same priority, and keep their requests
     */
    public record Guard(int priority, AddressTerms terms, List<String> except) {
        public Guard {
            except = List.copyOf(except);
        }
    }
}
