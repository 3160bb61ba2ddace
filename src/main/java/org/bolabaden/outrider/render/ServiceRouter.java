package org.bolabaden.outrider.render;

import io.quarkus.runtime.annotations.RegisterForReflection;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.bolabaden.outrider.registry.NodeSettings;
import org.bolabaden.outrider.registry.Service;

/**
 * One router of a service in Traefik.
 *
 * @param rule which requests it takes: free text, quote it
 * @param priority 0: what Traefik makes of its rule
 * @param middlewares what they pass, in order
 * @param plain whether it is the one for plain HTTP beside one for HTTPS
 * @param newRule whether its rule needs the syntax of Traefik 3
 */
@RegisterForReflection
public record ServiceRouter(
        String name, String rule, int priority, List<String> middlewares, boolean plain, boolean newRule) {
    // Above the router for hosts that nobody serves, and below every one that names a host.
    private static final int OF_PATTERNS = 2;
    private static final String STATIC =
            "(Method(`GET`) || Method(`HEAD`)) && !HeaderRegexp(`Authorization`, `.`) && PathRegexp(`(?i)\\.(avif|bmp|css|eot|gif|ico|jpe?g|js|mjs|otf|png|svg|ttf|webp|woff2?)$`)";

    /** Those of a service that has a site of its own, or shares a host. */
    static List<ServiceRouter> of(
            Service service,
            SiteModel site,
            TraefikRouters.OfService standing,
            TraefikRules rules,
            NodeSettings.Traefik settings) {
        List<String> passed = passed(site, standing);
        String name = service.name().value();
        String names = rules.ofNames(service);
        String patterns = rules.ofPatterns(service);
        List<ServiceRouter> all = new ArrayList<>();
        if (!names.isEmpty()) {
            all.add(new ServiceRouter(
                    name,
                    standing.rule(names),
                    standing.priority(),
                    passed,
                    false,
                    standing.rule(names).contains("Regexp(")));
        }
        if (!patterns.isEmpty()) {
            all.add(new ServiceRouter(
                    names.isEmpty() ? name : name + ":patterns",
                    standing.rule(patterns),
                    OF_PATTERNS,
                    passed,
                    false,
                    true));
        }
        boolean two = settings.httpEntryPoint().isPresent()
                && settings.httpsEntryPoint().isPresent();
        return all.stream()
                .flatMap(router -> router.bySize(service))
                .flatMap(router -> service.cache().isPresent() && standing.cached()
                        ? router.split(":static", STATIC, router.middlewares, name + ":cache")
                        : Stream.of(router))
                .flatMap(router -> two ? Stream.of(router, router.overHttp()) : Stream.of(router))
                .toList();
    }

    /** With HTTP/2 the retry loses answers (Traefik 3.6). */
    private static List<String> passed(SiteModel site, TraefikRouters.OfService standing) {
        return Stream.of(
                        standing.middlewares().stream(),
                        site.traefik().middlewares().stream().map(SiteModel.Middleware::name),
                        Stream.of(site.http2() ? ":once" : ":retry"))
                .flatMap(names -> names)
                .toList();
    }

    private Stream<ServiceRouter> bySize(Service service) {
        return service.site()
                .access()
                .largestBody()
                .map(bytes -> split(
                        TraefikSite.SIZED,
                        TraefikRules.longerThan(bytes),
                        middlewares.stream()
                                .filter(one -> !one.endsWith(TraefikSite.SIZED))
                                .toList()))
                .orElseGet(() -> Stream.of(this));
    }

    /** Two of the same rank: one for the requests that meet a condition, which pass more, and one for the others. */
    private Stream<ServiceRouter> split(String suffix, String condition, List<String> ofOthers, String... more) {
        int rank = priority == 0 ? rule.length() : priority;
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
