package org.bolabaden.outrider.features.outputs.render.model;

import io.quarkus.runtime.annotations.RegisterForReflection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.values.HostPattern;

/**
 * The routers of a service with a rate limit, in two layers. Traefik makes a middleware anew for each router, so three
 * routers would allow three times the rate. Here one parent counts all requests, and its children tell them apart.
 * Traefik 3.6.2 and later have such children.
 *
 * @param parents the routers at the entry points, which have no service and whose middlewares end with the limit
 * @param children the routers behind them, with the remaining middlewares
 * @param directRule the rule of the child for the service's {@code directHost}; empty: the parents do not take that
 *     host
 * @param directMiddlewares the remaining middlewares of that child
 */
@RegisterForReflection
public record RoutersSharingRateLimit(
        List<ServiceRouter> parents, List<ServiceRouter> children, String directRule, List<String> directMiddlewares) {
    // This middleware does nothing, and marks a router as Outrider's.
    private static final String MARK = ":once";

    /**
     * Splits a service's Traefik routers into parents, which apply the rate limit, and children, which route the
     * requests. Returns empty if it has no rate limit, or if the split would make no difference.
     *
     * @param own the service's routers before the split
     * @param directHost the service's per-node host name; empty if it has no router for that name
     */
    static Optional<RoutersSharingRateLimit> of(
            Service service, List<ServiceRouter> own, RouterCoexistenceRules.OfService planned, String directHost) {
        if (own.isEmpty() || service.site().access().rate().isEmpty()) {
            return Optional.empty();
        }
        ServiceRouter first = own.getFirst();
        int limit = first.middlewares().indexOf(service.name() + TraefikSiteMiddlewares.RATE) + 1;
        List<String> shared = Stream.concat(first.middlewares().stream().limit(limit), Stream.of(MARK))
                .toList();
        List<String> rest = first.middlewares().stream().skip(limit).toList();
        List<ServiceRouter> children = new ServiceRouter(
                        service.name() + ":counted", "HostRegexp(`^.*`)", 1, rest, false, true)
                .byRequest(service, planned)
                .toList();
        // The parent router also takes the service's per-node host name (directHost), unless it has the low priority of
        // wildcard hosts, where another service's wildcard could win. HostRegexp keeps that name out of the
        // certificate.
        String direct = directHost.isEmpty() || first.rank() <= RouterCoexistenceRules.OF_PATTERNS
                ? ""
                : TraefikRules.like(new HostPattern(directHost));
        if (children.size() <= 1 && direct.isEmpty()) {
            return Optional.empty();
        }
        List<ServiceRouter> parents = own.stream()
                .map(router -> parent(router, router.equals(first) ? direct : "", shared))
                .toList();
        return Optional.of(new RoutersSharingRateLimit(parents, children, direct, rest));
    }

    private static ServiceRouter parent(ServiceRouter router, String direct, List<String> shared) {
        String rule = direct.isEmpty() ? router.rule() : "(" + router.rule() + ") || " + direct;
        return new ServiceRouter(
                router.name(), rule, router.rank(), shared, router.plain(), router.newRule() || !direct.isEmpty());
    }
}
