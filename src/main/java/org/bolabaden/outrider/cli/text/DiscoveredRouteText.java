package org.bolabaden.outrider.cli.text;

import java.time.temporal.ChronoUnit;
import java.util.Optional;
import org.bolabaden.outrider.core.config.routes.AuthMiddlewarePresence;
import org.bolabaden.outrider.core.report.api.json.DiscoveredRoutesJson;

/** Describes a route that containers' labels have brought. */
public final class DiscoveredRouteText {
    private DiscoveredRouteText() {}

    /**
     * Describes a route: the nodes that report it, since when, its rule, and the nodes that run a different application
     * under the same name.
     */
    public static String origin(DiscoveredRoutesJson.Route route) {
        return "from " + String.join(", ", route.nodes()) + " since "
                + route.since().truncatedTo(ChronoUnit.SECONDS)
                + " by " + route.rule()
                + route.copies().map(word -> ", " + word).orElse("")
                + accessControl(route)
                + (route.apart().isEmpty()
                        ? ""
                        : "; " + String.join(", ", route.apart())
                                + " has another application under the same host name,"
                                + " so it gets none of this route's requests");
    }

    private static String accessControl(DiscoveredRoutesJson.Route route) {
        if (route.guard().equals(Optional.of(AuthMiddlewarePresence.LOGIN.word()))) {
            return ", behind authentication";
        }
        return route.login() ? ", behind a plugin or another access check" : "";
    }
}
