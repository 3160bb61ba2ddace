package org.bolabaden.outrider.fleet.discovery.services;

import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.fleet.discovery.routes.NodeRoute;
import org.bolabaden.outrider.fleet.ownership.RouteClaim;
import org.bolabaden.outrider.support.cause.Cause;
import org.bolabaden.outrider.support.cause.CauseKind;
import org.bolabaden.outrider.support.observe.Event;

/**
 * Copies of an application whose access middlewares are of the same kinds, but have other names. One
 * {@code forwardAuth} may authenticate and the other only ban addresses, which Outrider cannot tell. The copies are
 * copies, and the user is told. Pure.
 */
public record AccessControlMismatch(FleetWideRoute route) {
    private static final String REMEDY =
            "If the middlewares let in the same clients, give them the same names on all nodes. If not, add the"
                    + " missing middleware to the less protected copy.";

    public static Stream<AccessControlMismatch> among(List<FleetWideRoute> routes) {
        return routes.stream()
                .filter(route -> route.owners().size() > 1 && route.route().login() && !route.isGone())
                .filter(route -> route.owners().values().stream()
                                .map(NodeRoute::access)
                                .filter(RouteClaim.AccessControl::isNamed)
                                .map(RouteClaim.AccessControl::named)
                                .distinct()
                                .count()
                        > 1)
                .map(AccessControlMismatch::new);
    }

    /** Returns a warning for each route that has such copies now, and did not have them before. */
    public static Stream<Event> events(List<FleetWideRoute> before, List<FleetWideRoute> now) {
        List<String> reported = among(before).map(AccessControlMismatch::what).toList();
        return among(now)
                .filter(one -> !reported.contains(one.what()))
                .map(one -> Event.warn("route_guards_differ")
                        .service(one.route.name())
                        .reason(one.what() + ". " + REMEDY));
    }

    public Cause cause(Instant now) {
        return Cause.ofConfiguration(
                CauseKind.GUARDS,
                route.name().value(),
                "the copies of " + route.route().host() + " may let in different clients",
                what(),
                REMEDY,
                now);
    }

    private String what() {
        return route.owners().entrySet().stream()
                .map(copy -> copy.getKey() + " has " + route.route().host()
                        + copy.getValue().access().description())
                .collect(Collectors.joining(
                        "; ",
                        "",
                        "; Outrider cannot tell whether one of these requires authentication and the other does not"));
    }
}
