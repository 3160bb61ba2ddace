package org.bolabaden.outrider.features.frontdoor.checks;

import java.util.List;
import java.util.Set;
import org.bolabaden.outrider.features.fleet.traefik.model.Middleware;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfigTree;

/**
 * The middlewares of a request path that may keep a client out. Pure.
 *
 * @param deciding the names of those that ask another program, such as a bouncer, and so may fail while nothing changes
 *     in Traefik
 * @param settings those of all these middlewares, which change by a person's decision
 */
record PathAccessControl(List<String> deciding, List<TraefikConfigTree> settings) {
    static final PathAccessControl NONE = new PathAccessControl(List.of(), List.of());

    private static final Set<String> DECIDING = Set.of("forwardauth", "plugin");

    static PathAccessControl of(List<Middleware> middlewares) {
        return new PathAccessControl(
                middlewares.stream()
                        .filter(middleware -> DECIDING.contains(middleware.type()))
                        .map(Middleware::name)
                        .toList(),
                RouterMiddlewareChain.settingsOf(
                        middlewares.stream().filter(Middleware::controlsAccess).toList()));
    }
}
