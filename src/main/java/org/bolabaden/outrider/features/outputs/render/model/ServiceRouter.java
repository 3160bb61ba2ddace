package org.bolabaden.outrider.features.outputs.render.model;

import io.quarkus.runtime.annotations.RegisterForReflection;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.features.fleet.traefik.model.Rule;

/**
 * One router of a service in Traefik.
 *
 * @param rule which requests it takes: free text, quote it
 * @param priority 0 for the length of its rule
 * @param middlewares the middlewares that its requests pass, in order
 * @param plain whether it is the one for plain HTTP beside one for HTTPS
 * @param newRule whether its rule needs the syntax of Traefik 3
 */
@RegisterForReflection
public record ServiceRouter(
        String name, String rule, int priority, List<String> middlewares, boolean plain, boolean newRule) {
    static final String STATIC = "(Method(`GET`) || Method(`HEAD`)) && !HeaderRegexp(`Authorization`, `.`) &&"
            + " PathRegexp(`(?i)\\.(avif|bmp|css|eot|gif|ico|jpe?g|js|mjs|otf|png|svg|ttf|webp|woff2?)$`)";

    /**
     * Makes the Traefik routers of a service that has site settings, such as paths or limits, or that shares a host
     * name with another service.
     */
    static List<ServiceRouter> of(
            Service service,
            SiteModel site,
            RouterCoexistenceRules.OfService planned,
            TraefikRules rules,
            NodeSettings.Traefik traefik) {
        boolean two = traefik.httpEntryPoint().isPresent()
                && traefik.httpsEntryPoint().isPresent();
        // Do not split a rate-limited router for buffering or caching: Traefik would allow each part the full rate.
        // RoutersSharingRateLimit makes that split in child routers, behind one shared limit.
        boolean limited = service.site().access().rate().isPresent();
        return byHost(service, chain(site, planned), planned, rules).stream()
                .flatMap(router -> limited ? Stream.of(router) : router.byRequest(service, planned))
                .flatMap(router -> two ? Stream.of(router, router.overHttp()) : Stream.of(router))
                .toList();
    }

    private static List<ServiceRouter> byHost(
            Service service, List<String> chain, RouterCoexistenceRules.OfService planned, TraefikRules rules) {
        String name = service.name().value();
        String names = rules.ofNames(service);
        String patterns =
                planned.patterns() == RouterCoexistenceRules.Patterns.REFUSED ? "" : rules.ofPatterns(service);
        if (planned.patterns() == RouterCoexistenceRules.Patterns.WITH_NAMES) {
            return List.of(new ServiceRouter(
                    name, planned.rule(names + " || " + patterns), planned.patternPriority(), chain, false, true));
        }
        List<ServiceRouter> all = new ArrayList<>();
        if (!names.isEmpty()) {
            String rule = planned.rule(names);
            all.add(new ServiceRouter(name, rule, planned.priority(), chain, false, rule.contains("Regexp(")));
        }
        if (!patterns.isEmpty()) {
            all.add(new ServiceRouter(
                    names.isEmpty() ? name : name + ":patterns",
                    planned.rule(patterns),
                    planned.patternPriority(),
                    chain,
                    false,
                    true));
        }
        return List.copyOf(all);
    }

    /**
     * Splits this router so that only possibly oversized requests pass the buffering middleware, and only static files
     * the cache middleware. Returns it alone if the service needs neither.
     */
    Stream<ServiceRouter> byRequest(Service service, RouterCoexistenceRules.OfService planned) {
        return bySize(service)
                .flatMap(router -> service.cache().isPresent() && planned.cached()
                        ? router.split(":static", STATIC, router.middlewares, service.name() + ":cache")
                        : Stream.of(router));
    }

    /** The router's effective priority: the one that is set, or else the length of its rule. */
    int rank() {
        return priority == 0 ? Rule.length(rule) : priority;
    }

    /**
     * Returns the middlewares that the service's requests pass. HTTP/2 gets no retry, which loses responses in Traefik
     * 3.6.
     */
    private static List<String> chain(SiteModel site, RouterCoexistenceRules.OfService planned) {
        return Stream.of(
                        planned.middlewares().stream(),
                        site.traefik().middlewares().stream().map(SiteModel.Middleware::name),
                        Stream.of(site.http2() ? ":once" : ":retry"))
                .flatMap(names -> names)
                .toList();
    }

    private Stream<ServiceRouter> bySize(Service service) {
        return service.site()
                .access()
                .maxBody()
                .map(bytes -> split(
                        TraefikSiteMiddlewares.SIZED,
                        TraefikRules.longerThan(bytes),
                        middlewares.stream()
                                .filter(one -> !one.endsWith(TraefikSiteMiddlewares.SIZED))
                                .toList()))
                .orElseGet(() -> Stream.of(this));
    }

    /**
     * Splits this router into two of the same rank: one for the requests that meet a condition, which pass more
     * middlewares, and one for the others.
     */
    private Stream<ServiceRouter> split(String suffix, String condition, List<String> ofOthers, String... more) {
        int rank = rank();
        return Stream.of(
                new ServiceRouter(name, "(" + rule + ") && !(" + condition + ")", rank, ofOthers, plain, true),
                new ServiceRouter(
                        name + suffix,
                        "(" + rule + ") && (" + condition + ")",
                        rank,
                        Stream.concat(middlewares.stream(), Stream.of(more)).toList(),
                        plain,
                        true));
    }

    private ServiceRouter overHttp() {
        return new ServiceRouter(name + ":http", rule, priority, middlewares, true, newRule);
    }
}
