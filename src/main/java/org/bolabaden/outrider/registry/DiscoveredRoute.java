package org.bolabaden.outrider.registry;

import java.time.Instant;
import java.util.List;

/**
 * How a service is reached that containers' labels gave to the Traefik of some nodes. Its backends are those nodes, its owners. The
 * other nodes pass its requests on to them, so that logins, headers and paths stay the work of the labels.
 *
 * @param router its name in the owners' Traefiks
 * @param rule which requests are its own, in the syntax of Traefik 3
 * @param host the name that the owners are asked for
 * @param path one that the rule takes, for links
 * @param guard what may answer in place of the application
 * @param http2 whether it needs HTTP/2 all the way, as gRPC does
 * @param sticky whether a visitor stays with one container
 * @param legs one for each scheme that the owners serve it by, HTTPS first
 * @param here the entry points at which this node takes its requests
 * @param since when the first node had it
 * @param apart nodes that have another application under the same rule, and get none of its requests
 * @param copies what the labels say of its copies; with one at a time the service's backends are in the order of their turns
 */
public record DiscoveredRoute(
        String router,
        String rule,
        String host,
        String path,
        RouteGuard guard,
        boolean http2,
        boolean sticky,
        List<RouteLeg> legs,
        EntryPoints here,
        Instant since,
        List<NodeName> apart,
        Copies copies) {

    public DiscoveredRoute {
        HostName.requireValid(host);
        legs = List.copyOf(legs);
        apart = List.copyOf(apart);
    }

    /** Where a visitor finds it. */
    public String link() {
        return legs.getFirst().scheme().word() + "://" + host + path;
    }
}
