package org.bolabaden.outrider.features.fleet.discovery.services;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoute;
import org.bolabaden.outrider.features.fleet.ownership.AccessMiddleware;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.CauseKind;
import org.bolabaden.outrider.support.events.Event;

/**
 * Copies of an application that all ask for a password, by middlewares with different names. They may have different
 * users, which Outrider cannot tell. The copies are copies, and the user is told. Pure.
 */
public record AccessControlMismatch(FleetWideRoute route) {
    private static final String REMEDY = "Give the middlewares the same name and the same users on all nodes.";

    public static Stream<AccessControlMismatch> among(List<FleetWideRoute> routes) {
        return routes.stream()
                .filter(route -> route.owners().size() > 1 && route.route().login() && !route.isGone())
                .filter(route -> route.owners().values().stream()
                                .map(NodeRoute::access)
                                .map(access -> access.named().stream()
                                        .filter(AccessMiddleware::asksForPassword)
                                        .toList())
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

    public Cause cause() {
        return Cause.of(
                CauseKind.GUARDS,
                route.name().value(),
                "the copies of " + route.route().host() + " may let in different clients",
                what(),
                REMEDY);
    }

    private String what() {
        return route.owners().entrySet().stream()
                .map(copy -> copy.getKey() + " has " + route.route().host()
                        + copy.getValue().access().description())
                .collect(Collectors.joining("; ", "", "; Outrider cannot tell whether these have the same users"));
    }
}
