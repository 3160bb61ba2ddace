package org.bolabaden.outrider.features.fleet;

import io.quarkus.runtime.annotations.RegisterForReflection;
import jakarta.inject.Singleton;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.running.RunningConfiguration;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.health.drain.ReleasePace;
import org.bolabaden.outrider.core.report.traffic.RequestCounter;
import org.bolabaden.outrider.features.fleet.routing.CurrentRouting;
import org.bolabaden.outrider.features.fleet.traefik.RouterHttpStatusCounts;
import org.bolabaden.outrider.features.fleet.traefik.TraefikMetricKey;
import org.bolabaden.outrider.features.fleet.traefik.TraefikMetricsExporter;
import org.bolabaden.outrider.features.fleet.traefik.TraefikPoller;
import org.bolabaden.outrider.features.fleet.traefik.model.Middleware;
import org.bolabaden.outrider.features.fleet.traefik.model.NestedServiceServerFinder;
import org.bolabaden.outrider.features.fleet.traefik.model.Router;
import org.bolabaden.outrider.features.fleet.traefik.model.RouterChainResolver;
import org.bolabaden.outrider.support.names.Endpoint;

/** What this node's Traefik has of the containers behind a service with labels. */
@Singleton
public record LocalCopies(
        TraefikPoller poller,
        RequestCounter requestCounter,
        CurrentRouting currentRouting,
        TraefikMetricsExporter traefikMetrics,
        RunningConfiguration configuration,
        TraefikDrainProgress traefikSessions) {

    private static final int TOO_MANY = 429;

    /**
     * What Traefik has counted for one service, with Outrider's own requests. A router that goes takes its counts along.
     *
     * @param own the requests for this node's containers
     * @param forwarded those that Outrider's routers have taken in their place
     * @param limited those that got 429
     * @param streams the WebSockets and event streams that have ended
     */
    @RegisterForReflection(ignoreNested = false)
    public record Tally(Responses own, Responses forwarded, long limited, long streams) {

        /** Some requests, and those of them that got a server error. */
        public record Responses(long requests, long errors) {}
    }

    private Stream<Router> routers(ServiceName name) {
        return poller.running().stream()
                .flatMap(traefik -> configuration.services().service(name).flatMap(Service::route).stream()
                        .flatMap(route -> traefikSessions.routersOf(route, traefik)));
    }

    /** Returns true if the service has labels, and Traefik no router for them. Its checks may then reach another path of its host. */
    public boolean lacksRouter(ServiceName name) {
        return configuration.services().service(name).flatMap(Service::route).isPresent()
                && routers(name).noneMatch(Router::enabled);
    }

    /** Returns the pace that the service's rate limits pass; empty if it has none. */
    public Optional<ReleasePace> pace(ServiceName name) {
        return poller.running()
                .map(RouterChainResolver::new)
                .flatMap(chains -> RateLimitPaces.of(routers(name).flatMap(router -> middlewares(chains, router))));
    }

    private static Stream<Middleware> middlewares(RouterChainResolver chains, Router router) {
        return router.entryPoints().stream()
                .flatMap(entryPoint -> chains.chainsOf(router, entryPoint).stream())
                .flatMap(chain -> chain.middlewares().stream());
    }

    /** Returns the names of the entry points at which all nodes serve the sites. */
    public List<String> entryPoints() {
        return currentRouting.ownHop().map(own -> own.hops().ownEntryPoints()).orElse(List.of());
    }

    /** Returns the auth servers of each host that this node judges clients for, as {@code HOST:PORT}. */
    public Map<String, Set<String>> authServers() {
        Map<String, Set<String>> servers = new TreeMap<>();
        BiConsumer<String, URI> add = (host, url) -> servers.computeIfAbsent(host, _ -> new TreeSet<>())
                .add(Endpoint.of(url).toString());
        poller.running().ifPresent(traefik -> {
            RouterChainResolver chains = new RouterChainResolver(traefik);
            for (Router router : traefik.http().routers().values()) {
                middlewares(chains, router)
                        .filter(middleware -> middleware.type().equals("forwardauth"))
                        .flatMap(auth -> NestedServiceServerFinder.parse(
                                auth.settings().at("address").text())
                                .stream())
                        .forEach(url ->
                                router.rule().ifPresent(rule -> rule.hosts().forEach(host -> add.accept(host, url))));
            }
        });
        configuration
                .services()
                .services()
                .forEach((name, service) ->
                        service.site().access().forward().ifPresent(auth -> add.accept(name.value(), auth.url())));
        return servers;
    }

    /** Asks Traefik now for the tally of each of these services that has labels; none if its metrics cannot be read. Blocks. */
    public Map<String, Tally> tallies(List<ServiceName> services) throws InterruptedException {
        Map<String, Tally> tallies = new TreeMap<>();
        traefikMetrics
                .resultsNow()
                .ifPresent(counts -> services.stream()
                        .filter(name -> configuration
                                .services()
                                .service(name)
                                .flatMap(Service::route)
                                .isPresent())
                        .forEach(name -> tallies.put(name.value(), tally(name, counts))));
        return tallies;
    }

    private Tally tally(ServiceName name, RouterHttpStatusCounts counts) {
        Set<String> behind = routers(name).map(Router::service).collect(Collectors.toSet());
        Set<String> labelled = routers(name).map(Router::shortName).collect(Collectors.toSet());
        Predicate<TraefikMetricKey> own = series -> series.router().isEmpty()
                ? behind.contains(series.service())
                : poller.running().stream()
                        .flatMap(traefik ->
                                Stream.ofNullable(traefik.http().routers().get(series.router())))
                        .anyMatch(router -> labelled.contains(router.shortName()));
        // Only the other nodes' requests pass the routers ":direct" and ":again", and they try another copy.
        Predicate<TraefikMetricKey> forwarded =
                series -> series.service().split("[:@]", 2)[0].equals(name.value())
                        && !series.router().contains(":direct")
                        && !series.router().contains(":again");
        return new Tally(
                responses(counts, own),
                responses(counts, forwarded),
                count(counts, own, status -> status == TOO_MANY),
                requestCounter.endedStreams(name));
    }

    private static Tally.Responses responses(RouterHttpStatusCounts counts, Predicate<TraefikMetricKey> series) {
        return new Tally.Responses(count(counts, series, _ -> true), count(counts, series, status -> status >= 500));
    }

    private static long count(RouterHttpStatusCounts counts, Predicate<TraefikMetricKey> series, IntPredicate status) {
        return counts.byStatus().entrySet().stream()
                .filter(one -> series.test(one.getKey()))
                .flatMap(one -> one.getValue().entrySet().stream())
                .filter(one -> status.test(one.getKey()))
                .mapToLong(Map.Entry::getValue)
                .sum();
    }
}
