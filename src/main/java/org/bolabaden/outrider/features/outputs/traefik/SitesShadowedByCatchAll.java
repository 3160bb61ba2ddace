package org.bolabaden.outrider.features.outputs.traefik;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.RegistrySection;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.values.HostPattern;
import org.bolabaden.outrider.features.fleet.traefik.model.RuleHostCoverage;

/** Finds the sites of services.yaml whose rendered routers rank below a catch-all. Pure. */
final class SitesShadowedByCatchAll {
    private final Map<String, List<UserDefinedRouter>> byHost = new HashMap<>();
    private final List<UserDefinedRouter> byPattern = new ArrayList<>();
    private final Collection<Service> services;

    SitesShadowedByCatchAll(List<UserDefinedRouter> rendered, Collection<Service> services) {
        this.services = services;
        rendered.stream().filter(router -> !router.takesEveryHost()).forEach(this::index);
    }

    private void index(UserDefinedRouter router) {
        if (router.rule().takesUnnamedHosts()) {
            byPattern.add(router);
        } else {
            router.rule()
                    .hosts()
                    .forEach(host ->
                            byHost.computeIfAbsent(host, _ -> new ArrayList<>()).add(router));
        }
    }

    /** Returns the names of the services whose routers for a host rank below that catch-all. */
    List<String> below(UserDefinedRouter catchAll) {
        return whose(routers ->
                !routers.isEmpty() && routers.stream().allMatch(router -> router.priority() <= catchAll.priority()));
    }

    /** Returns the names of the services that have no router for a host. */
    List<String> withoutRouter() {
        return whose(List::isEmpty);
    }

    private List<String> whose(Predicate<List<UserDefinedRouter>> routers) {
        return services.stream()
                .filter(service -> service.section() == RegistrySection.HTTP
                        && service.route().isEmpty())
                .filter(service -> service.hosts().stream()
                        .map(host -> routersOf(HostPattern.sample(host.text())))
                        .anyMatch(routers))
                .map(service -> service.name().value())
                .toList();
    }

    /** A router for some paths, such as those of static files, counts only if none takes the whole host. */
    private List<UserDefinedRouter> routersOf(String host) {
        List<UserDefinedRouter> named = byHost.getOrDefault(host, List.of());
        List<UserDefinedRouter> some = Stream.concat(named.stream(), byPattern.stream())
                .filter(router -> router.rule().reach(host) != RuleHostCoverage.NOTHING)
                .filter(router ->
                        named.isEmpty() || named.contains(router) || router.priority() > RouterCoexistencePlanner.LAST)
                .toList();
        List<UserDefinedRouter> whole = some.stream()
                .filter(router -> router.rule().reach(host) == RuleHostCoverage.ALL)
                .toList();
        return whole.isEmpty() ? some : whole;
    }
}
