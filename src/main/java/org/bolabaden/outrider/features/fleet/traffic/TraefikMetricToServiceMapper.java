package org.bolabaden.outrider.features.fleet.traffic;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.DiscoveryRules;
import org.bolabaden.outrider.core.config.HostPathRoute;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.features.fleet.traefik.TraefikMetricKey;
import org.bolabaden.outrider.features.fleet.traefik.model.HostPatterns;
import org.bolabaden.outrider.features.fleet.traefik.model.Router;
import org.bolabaden.outrider.features.fleet.traefik.model.Rule;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;
import org.bolabaden.outrider.support.names.ClaimedHost;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.names.HostName;

/** Tells for which service, and in which role, Traefik has counted a series of requests. Pure. */
final class TraefikMetricToServiceMapper {
    private static final String PROVIDER = "@file";
    private static final Set<Integer> PROXY_PORTS = Set.of(80, 443);

    private final DiscoveryRules rules;
    private final Map<String, Service> services = new HashMap<>();
    private final Map<String, Counted> byRouter = new HashMap<>();
    private final Map<String, Counted> byTraefikService = new HashMap<>();
    private final Map<ServiceName, ServiceName> countedWith = new HashMap<>();
    private final List<HostPathRoute> written = new ArrayList<>();

    /** What this node's Traefik does with the requests. */
    enum Role {
        /** A label's router gives them to this node's container. They come from clients, peers and checks. */
        CONTAINER,
        /** They come from clients, and go on to a node that counts them. */
        HOP,
        /** They come from clients, and go to backends that do not count them. */
        BACKENDS
    }

    record Counted(ServiceName service, Role role) {}

    /**
     * Finds the routers of this node's containers, and the user's own routers for the sites of services.yaml.
     *
     * @param traefik Traefik's configuration apart from Outrider's
     */
    TraefikMetricToServiceMapper(Registry registry, Optional<TraefikConfig> traefik) {
        rules = registry.discovery();
        Map<String, ServiceName> byRule = new HashMap<>();
        for (Service service : registry.services().values()) {
            services.put(service.name().value(), service);
            if (service.hasLocal()) {
                service.route().ifPresent(route -> byRule.put(route.rule(), service.name()));
            }
            if (service.route().isEmpty() && !endsAtOwnProxy(service)) {
                written.addAll(HostPathRoute.of(service));
            }
        }
        traefik.ifPresent(config -> {
            Map<String, List<String>> children = config.http().countedServices();
            config.http().routers().values().stream()
                    // A child router's requests have been counted by its root.
                    .filter(router -> router.parentRefs().isEmpty())
                    .sorted(Comparator.comparing(Router::name))
                    .forEach(router -> add(router, byRule, children.getOrDefault(router.shortName(), List.of())));
        });
    }

    /** Traefik does not count by host, so a router with several hosts counts for the first of them. */
    private void add(Router router, Map<String, ServiceName> byRule, List<String> traefikServices) {
        List<ServiceName> served = router.rule().stream()
                .flatMap(rule -> hosts(rule).flatMap(host -> HostPatterns.restricted(rule, host).stream()))
                .map(Rule::text)
                .flatMap(rule -> Stream.ofNullable(byRule.get(rule)))
                .toList();
        if (!served.isEmpty()) {
            count(router, traefikServices, new Counted(served.getFirst(), Role.CONTAINER));
            served.forEach(service -> countedWith.putIfAbsent(service, served.getFirst()));
        } else if (!written.isEmpty()) {
            router.rule()
                    .flatMap(this::writtenSite)
                    .ifPresent(site -> count(router, traefikServices, new Counted(site, Role.BACKENDS)));
        }
    }

    private void count(Router router, List<String> traefikServices, Counted counted) {
        byRouter.put(router.name(), counted);
        traefikServices.forEach(name -> byTraefikService.putIfAbsent(name, counted));
    }

    /**
     * The other nodes have counted the requests that they send to such a backend, and its routers would count them
     * again.
     */
    private static boolean endsAtOwnProxy(Service service) {
        return service.backends().stream()
                .anyMatch(backend -> backend.local()
                        && PROXY_PORTS.contains(backend.address().port())
                        && backend.url()
                                .map(url -> HostName.isAddress(Endpoint.of(url).host()))
                                .orElse(true));
    }

    private Optional<ServiceName> writtenSite(Rule rule) {
        return hosts(rule)
                .map(ClaimedHost::text)
                .flatMap(host -> written.stream()
                        .filter(site -> site.host().takes(host)
                                && site.covers(rule.examplePath(host).orElse("/")))
                        .min(HostPathRoute.CLOSEST_FIRST)
                        .stream())
                .map(site -> site.service().name())
                .findFirst();
    }

    /** A router that also takes hosts which are no services counts for none. */
    private Stream<ClaimedHost> hosts(Rule rule) {
        List<ClaimedHost> patterns = HostPatterns.in(rule);
        if (rule.takesUnnamedHosts()
                && (patterns.isEmpty() || !patterns.stream().allMatch(rules::hasEntry))) {
            return Stream.empty();
        }
        Stream<String> names = Stream.concat(
                rule.matchers().flatMap(matcher -> matcher.hosts().stream()), HostPatterns.apexes(rule, patterns));
        return Stream.concat(patterns.stream(), names.map(ClaimedHost::new));
    }

    /** Returns the service under which the requests for this one's container are counted. */
    ServiceName countedWith(ServiceName service) {
        return countedWith.getOrDefault(service, service);
    }

    /** Returns the service of a series that a router of the user's has counted. */
    Optional<Counted> ofUsersRouter(TraefikMetricKey series) {
        return Optional.ofNullable(
                series.router().isEmpty() ? byTraefikService.get(series.service()) : byRouter.get(series.router()));
    }

    /**
     * Returns the service of a series that Outrider's routers have counted. {@code builtin:traefik-http} names a
     * service's parts by its name, a colon and a suffix. The routers {@code :direct} and {@code :again} get requests
     * that another node has counted.
     */
    Optional<Counted> ofOwnRouter(TraefikMetricKey series) {
        if (!series.service().endsWith(PROVIDER)
                || series.router().contains(":direct")
                || series.router().contains(":again")) {
            return Optional.empty();
        }
        String name = series.service().substring(0, series.service().length() - PROVIDER.length());
        return Optional.ofNullable(services.get(name.split(":", 2)[0]))
                .map(service -> new Counted(service.name(), service.route().isPresent() ? Role.HOP : Role.BACKENDS));
    }
}
