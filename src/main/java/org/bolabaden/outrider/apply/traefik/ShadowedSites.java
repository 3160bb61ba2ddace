package org.bolabaden.outrider.apply.traefik;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.bolabaden.outrider.config.registry.Section;
import org.bolabaden.outrider.config.registry.Service;
import org.bolabaden.outrider.config.registry.values.HostPattern;
import org.bolabaden.outrider.fleet.traefik.model.RuleCoverage;

/** Finds the sites of services.yaml whose rendered routers rank below a catch-all. Pure. */
final class ShadowedSites {
    private final Map<String, List<ForeignRouter>> byHost = new HashMap<>();
    private final List<ForeignRouter> byPattern = new ArrayList<>();
    private final Collection<Service> services;

    ShadowedSites(List<ForeignRouter> rendered, Collection<Service> services) {
        this.services = services;
        rendered.stream().filter(router -> !router.takesEveryHost()).forEach(this::index);
    }

    private void index(ForeignRouter router) {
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
    List<String> below(ForeignRouter catchAll) {
        return whose(routers ->
                !routers.isEmpty() && routers.stream().allMatch(router -> router.priority() <= catchAll.priority()));
    }

    /** Returns the names of the services that have no router for a host. */
    List<String> withoutRouter() {
        return whose(List::isEmpty);
    }

    private List<String> whose(Predicate<List<ForeignRouter>> routers) {
        return services.stream()
                .filter(service ->
                        service.section() == Section.HTTP && service.route().isEmpty())
                .filter(service -> service.hosts().stream()
                        .map(host -> routersOf(HostPattern.sample(host.text())))
                        .anyMatch(routers))
                .map(service -> service.name().value())
                .toList();
    }

    /** A router for some paths, such as those of static files, counts only if none takes the whole host. */
    private List<ForeignRouter> routersOf(String host) {
        List<ForeignRouter> named = byHost.getOrDefault(host, List.of());
        List<ForeignRouter> some = Stream.concat(named.stream(), byPattern.stream())
                .filter(router -> router.rule().reach(host) != RuleCoverage.NOTHING)
                .filter(router -> named.isEmpty() || router.priority() > RouterPlanner.LAST)
                .toList();
        List<ForeignRouter> whole = some.stream()
                .filter(router -> router.rule().reach(host) == RuleCoverage.ALL)
                .toList();
        return whole.isEmpty() ? some : whole;
    }
}
