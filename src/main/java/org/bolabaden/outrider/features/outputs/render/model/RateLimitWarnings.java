package org.bolabaden.outrider.features.outputs.render.model;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Says where Traefik cannot count a service's {@code rate_limit} once, and what counting once costs before Traefik
 * 3.6.2. Pure.
 */
public final class RateLimitWarnings {
    private RateLimitWarnings() {}

    /**
     * Returns the warnings about how Traefik applies each service's {@code rate_limit}, one line each, given the model
     * of {@code builtin:traefik-http}.
     */
    public static List<String> of(TemplateModel model) {
        return model.http().stream()
                .filter(service -> has(service, TraefikSiteMiddlewares.RATE)
                        && service.routers().open())
                .flatMap(service -> Stream.concat(counters(service), costs(service))
                        .map(line -> "http." + service.name() + ".rate_limit: " + line))
                .toList();
    }

    private static Stream<String> counters(ServiceModel service) {
        RoutersModel routers = service.routers();
        List<String> apart = new ArrayList<>();
        if (service.site().plain() && routers.own().stream().anyMatch(ServiceRouter::plain)) {
            apart.add("plain HTTP");
        }
        if (routers.own().stream().filter(router -> !router.plain()).count() > 1) {
            apart.add("the service's wildcard hosts");
        }
        if (routers.direct() && !service.directHost().isEmpty() && !routers.countsDirect()) {
            apart.add(service.directHost());
        }
        return apart.isEmpty()
                ? Stream.empty()
                : Stream.of("Traefik keeps a separate count for " + String.join(" and for ", apart)
                        + ", so one client address can exceed the limit; lower the limit if that matters");
    }

    private static Stream<String> costs(ServiceModel service) {
        List<String> costs = new ArrayList<>();
        if (has(service, TraefikSiteMiddlewares.SIZED)) {
            costs.add("max_body buffers every request and its answer, which delays streaming");
        }
        if (service.cache() != null && service.routers().cached()) {
            costs.add("'cache' sets no Cache-Control header");
        }
        return costs.isEmpty() || service.routers().layers() != null
                ? Stream.empty()
                : Stream.of("older Traefik versions apply a rate limit per router, so Outrider gives this service"
                        + " a single router; as a result, "
                        + String.join(", and ", costs)
                        + "; expected Traefik 3.6.2 or later, detected through traefik.api or set as"
                        + " traefik.version in watcher.yaml");
    }

    private static boolean has(ServiceModel service, String suffix) {
        return service.site().traefik().middlewares().stream()
                .anyMatch(one -> one.name().endsWith(suffix));
    }
}
