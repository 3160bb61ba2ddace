package org.bolabaden.outrider.core.config.routes;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.support.names.ClaimedHost;
import org.bolabaden.outrider.support.names.HostName;

/**
 * The route of a service that container labels define in the Traefik of some nodes, its owners. The owners are the
 * service's backends. Other nodes forward requests to them, so that the labels still decide logins, headers and paths.
 *
 * @param router the router's name in the owners' Traefik
 * @param rule the router's rule, in the syntax of Traefik 3
 * @param host the host whose requests the owners serve
 * @param askedName the host name in Outrider's own requests; for a pattern, one of the names that the rule takes
 * @param path a path that the rule matches, for links
 * @param auth which kind of middleware may answer in place of the application
 * @param http2 whether the route needs HTTP/2 all the way, as gRPC does
 * @param sticky whether a client stays with one container
 * @param routers how this node forwards the requests, for each scheme that the owners serve, HTTPS first
 * @param here the entry points at which this node accepts the route's requests
 * @param since when the route first appeared on a node
 * @param apart nodes that run another application under the same rule, and get none of this route's requests
 * @param copyPolicy how the labels spread traffic over copies; with one at a time, the service's backends are in the
 *     order in which they take over
 * @param secret this node's secret, for its own requests to the route
 */
public record DiscoveredRoute(
        String router,
        String rule,
        ClaimedHost host,
        String askedName,
        String path,
        AuthMiddlewarePresence auth,
        boolean http2,
        boolean sticky,
        List<HopRouterSettings> routers,
        TraefikEntryPointNames here,
        Instant since,
        List<NodeName> apart,
        CopyPolicy copyPolicy,
        Optional<HopSecret> secret) {
    /** Follows the service's name in Traefik, if a file of the user's has a router or a service of that name. */
    public static final String BESIDE_THE_USERS = ":shared";

    public DiscoveredRoute {
        HostName.requireValid(askedName);
        routers = List.copyOf(routers);
        apart = List.copyOf(apart);
    }

    /** Returns the route without the other owners than these. */
    public DiscoveredRoute only(Predicate<NodeName> owners) {
        List<HopRouterSettings> left =
                routers.stream().map(one -> one.only(owners)).toList();
        return new DiscoveredRoute(
                router, rule, host, askedName, path, auth, http2, sticky, left, here, since, apart, copyPolicy, secret);
    }

    /** Returns a URL at which a client reaches the route. */
    public String link() {
        // The path of a whole host is only that of its check.
        return routers.getFirst().scheme().word() + "://" + askedName + (rule.contains("Path") ? path : "/");
    }
}
