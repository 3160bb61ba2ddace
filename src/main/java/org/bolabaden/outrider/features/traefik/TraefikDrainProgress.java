package org.bolabaden.outrider.features.traefik;

import jakarta.inject.Singleton;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.apply.haproxy.sessions.BackendSessionCounter;
import org.bolabaden.outrider.config.registry.Backend;
import org.bolabaden.outrider.config.registry.RegistrySection;
import org.bolabaden.outrider.config.registry.Service;
import org.bolabaden.outrider.config.registry.routes.DiscoveredRoute;
import org.bolabaden.outrider.config.registry.running.RunningConfiguration;
import org.bolabaden.outrider.config.registry.values.BackendId;
import org.bolabaden.outrider.fleet.routing.RoutingDecisionLoop;
import org.bolabaden.outrider.fleet.traefik.TraefikMetricsExporter;
import org.bolabaden.outrider.fleet.traefik.TraefikPoller;
import org.bolabaden.outrider.fleet.traefik.model.NestedServiceServerFinder;
import org.bolabaden.outrider.fleet.traefik.model.Router;
import org.bolabaden.outrider.fleet.traefik.model.TraefikConfig;
import org.bolabaden.outrider.health.drain.Drain;
import org.bolabaden.outrider.health.drain.DrainId;
import org.bolabaden.outrider.health.drain.DrainManager;
import org.bolabaden.outrider.health.drain.MaintenancePageSettings;
import org.bolabaden.outrider.health.drain.SiteHold;
import org.bolabaden.outrider.health.probe.socket.TcpConnectionIdleTimes;
import org.bolabaden.outrider.health.probe.socket.TcpInfoReader;
import org.bolabaden.outrider.health.ratelimit.TraefikProbeRateLimiter;
import org.bolabaden.outrider.health.verdicts.BackendHealth;
import org.bolabaden.outrider.health.verdicts.BackendVerdict;
import org.bolabaden.outrider.health.verdicts.HealthTracker;
import org.bolabaden.outrider.plan.LatestPlan;
import org.bolabaden.outrider.plan.ServerPlan;
import org.bolabaden.outrider.plan.ServicePlan;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.names.HostName;
import org.jboss.logging.Logger;

/**
 * Tells what this node's Traefik still sends to drained HTTP backends.
 *
 * <p>Traefik's API shows whether a backend gets new requests. Nothing of Traefik counts the running ones: its metrics
 * count a request when it ends, and never if the client leaves during the response. So they are counted by the
 * connections to the backend, as {@link TcpConnectionIdleTimes} explains.
 */
@Singleton
public final class TraefikDrainProgress {
    private static final Logger LOG = Logger.getLogger(TraefikDrainProgress.class);

    private final RunningConfiguration configuration;
    private final HealthTracker healthTracker;
    private final DrainManager drainManager;
    private final LatestPlan latestPlan;
    private final RoutingDecisionLoop discoveryLoop;
    private final TraefikMetricsExporter traefikMetrics;
    private final TraefikPoller poller;

    /**
     * A backend to which Traefik may have sent requests.
     *
     * @param serving whether it still gets new ones
     * @param addresses where its requests are counted, each with whether it speaks HTTP/1 without TLS
     */
    private record Drained(boolean serving, Map<InetSocketAddress, Boolean> addresses) {}

    TraefikDrainProgress(
            RunningConfiguration configuration,
            HealthTracker healthTracker,
            DrainManager drainManager,
            LatestPlan latestPlan,
            RoutingDecisionLoop discoveryLoop,
            TraefikMetricsExporter traefikMetrics) {
        this.configuration = configuration;
        this.healthTracker = healthTracker;
        this.drainManager = drainManager;
        this.latestPlan = latestPlan;
        this.discoveryLoop = discoveryLoop;
        this.traefikMetrics = traefikMetrics;
        this.poller = discoveryLoop.poller();
    }

    /** Returns the load of each drained backend that Traefik has a service for; none if its API has never answered. */
    public Map<BackendId, BackendSessionCounter.Busy> busy() {
        Map<BackendId, Drained> drained =
                poller.running().map(traefik -> drained(traefik)).orElse(Map.of());
        List<TcpConnectionIdleTimes> connections = connections(drained.values());
        Map<BackendId, BackendHealth> health = healthTracker.snapshot();
        Map<BackendId, BackendSessionCounter.Busy> busy = new HashMap<>();
        drained.forEach((id, backend) -> {
            // A backend that hangs always has a check waiting, and would never count as empty.
            BackendHealth known = health.get(id);
            boolean down = known != null && known.verdict().status() == BackendVerdict.Status.DOWN;
            long sessions = Math.max(down ? 0 : running(backend, connections), streams(id, backend, connections));
            busy.put(id, new BackendSessionCounter.Busy(sessions, backend.serving()));
        });
        return busy;
    }

    /**
     * A stream may outlast another drain, since its client reconnects to another copy. At a closed site it would go on
     * writing.
     */
    private long streams(BackendId id, Drained backend, List<TcpConnectionIdleTimes> connections) {
        List<TcpConnectionIdleTimes> own = connections.stream()
                .filter(connection -> backend.addresses().containsKey(connection.server()))
                .toList();
        boolean http1 =
                own.stream().allMatch(connection -> backend.addresses().getOrDefault(connection.server(), false));
        return configuration
                .services()
                .service(id.service())
                .filter(service -> isClosed(service))
                .flatMap(service -> poller.running()
                        .map(traefik -> new OpenStreamCounter(traefik, traefikMetrics).among(own, http1, service)))
                .orElse(0L);
    }

    private boolean isClosed(Service service) {
        return drainManager.inForce().closures().containsKey(service.name());
    }

    /** Counts the requests that run in this node's containers behind the route. */
    public long running(DiscoveredRoute route) {
        return poller.running()
                .map(traefik -> labelled(route, false, traefik))
                .map(containers -> running(containers, connections(List.of(containers))))
                .orElse(0L);
    }

    /** Returns whether Traefik has loaded the holding routers; empty if its API does not answer. Blocks. */
    public Optional<Boolean> holds(SiteHold hold) throws InterruptedException {
        return poller.allRouters()
                .read()
                .map(loaded -> loaded.routers().stream()
                        .anyMatch(router -> router.enabled() && router.name().contains(hold.traefikName())));
    }

    public TraefikProbeRateLimiter rateLimiter() {
        return poller.rateLimiter();
    }

    /**
     * Returns a warning if this host does not tell of Traefik's connections, so that a drain seems to have no running
     * request.
     */
    public Optional<String> uncounted() {
        try {
            if (poller.running().isPresent()) {
                var _ = TcpInfoReader.acceptedAt(Set.of());
            }
            return Optional.empty();
        } catch (IOException untold) {
            return Optional.of(
                    "this node cannot count the requests that run through Traefik, so --wait does not wait for them: "
                            + untold.getMessage());
        }
    }

    /** Returns the URLs of this node's containers behind the route. */
    public List<URI> containers(DiscoveredRoute route) {
        return poller.running().stream()
                .flatMap(traefik -> servers(routersOf(route, traefik), traefik))
                .toList();
    }

    private Map<BackendId, Drained> drained(TraefikConfig traefik) {
        Set<BackendId> ids = drainManager.inForce().among(configuration.services());
        Set<DrainId> drains =
                drainManager.inForce().all().stream().map(Drain::id).collect(Collectors.toSet());
        Set<Endpoint> stillInUse = configuration.services().backends().stream()
                .filter(backend -> !ids.contains(backend.id()))
                .map(Backend::address)
                .collect(Collectors.toSet());
        Map<BackendId, Drained> drained = new HashMap<>();
        for (ServicePlan plan : latestPlan.expected().services().values()) {
            Service service = plan.service();
            for (ServerPlan server : plan.servers()) {
                Backend backend = server.backend();
                if (service.section() != RegistrySection.HTTP || !ids.contains(backend.id())) {
                    continue;
                }
                if (service.route().isEmpty()) {
                    written(
                                    service,
                                    server,
                                    poller.loadedServices().during(drains),
                                    isClosed(service) ? Set.of() : stillInUse)
                            .ifPresent(found -> drained.put(backend.id(), found));
                } else if (backend.local()) {
                    drained.put(backend.id(), labelled(service.route().get(), isClosed(service), traefik));
                }
            }
        }
        return drained;
    }

    /** Describes a backend of services.yaml; empty if Traefik does not show its service. */
    private static Optional<Drained> written(
            Service service, ServerPlan server, Optional<NestedServiceServerFinder> loaded, Set<Endpoint> stillInUse) {
        String name = service.name().value() + "@file";
        if (loaded.isPresent() && !loaded.get().services().containsKey(name)) {
            return Optional.empty();
        }
        Backend backend = server.backend();
        Optional<InetSocketAddress> address = server.address()
                .or(() -> HostName.literal(backend.address().host()))
                .map(host -> new InetSocketAddress(host, backend.address().port()));
        boolean closed = loaded.filter(
                        tree -> tree.services().containsKey(MaintenancePageSettings.router(service.name()) + "@file"))
                .isPresent();
        boolean serving = loaded.isEmpty()
                || loaded.get().firstServers(name).stream()
                        .anyMatch(url -> backend.url()
                                        .map(Endpoint::of)
                                        .orElse(backend.address())
                                        .equals(Endpoint.of(url))
                                || (address.isPresent() && address.equals(literal(url))));
        // A connection does not show for which service it is used, so an address that others share is not counted.
        boolean shared = backend.url().isPresent() || stillInUse.contains(backend.address());
        boolean http1 = !backend.tls() && !backend.protocol().http2();
        return Optional.of(
                new Drained(serving && !closed, shared || address.isEmpty() ? Map.of() : Map.of(address.get(), http1)));
    }

    /** Describes this node's container behind a route. Discovery knows whether it gets new requests. */
    private Drained labelled(DiscoveredRoute route, boolean wholeHost, TraefikConfig traefik) {
        Stream<Router> ofHost = traefik.http().routers().values().stream()
                .filter(router -> wholeHost
                        && !router.isOwn()
                        && router.rule()
                                .filter(rule ->
                                        rule.hosts().contains(route.host().text()))
                                .isPresent());
        Map<InetSocketAddress, Boolean> addresses = new HashMap<>();
        servers(Stream.concat(routersOf(route, traefik), ofHost), traefik)
                .forEach(url ->
                        literal(url).ifPresent(address -> addresses.put(address, "http".equals(url.getScheme()))));
        return new Drained(false, addresses);
    }

    Stream<Router> routersOf(DiscoveredRoute route, TraefikConfig traefik) {
        return discoveryLoop.view().own().stream()
                .flatMap(routes -> routes.routes().stream())
                .filter(own -> own.host().equals(route.host())
                        && own.path().orElse("/").equals(route.path()))
                .flatMap(own -> Stream.ofNullable(traefik.http().routers().get(own.router())));
    }

    private static Stream<URI> servers(Stream<Router> routers, TraefikConfig traefik) {
        NestedServiceServerFinder services =
                new NestedServiceServerFinder(traefik.http().services());
        return routers.flatMap(router -> services.servers(router.service()).stream());
    }

    // A name in a label may be one that only Traefik's network resolves.
    static Optional<InetSocketAddress> literal(URI url) {
        Endpoint server = Endpoint.of(url);
        return HostName.literal(server.host()).map(host -> new InetSocketAddress(host, server.port()));
    }

    private static List<TcpConnectionIdleTimes> connections(Collection<Drained> drained) {
        try {
            return TcpInfoReader.ofOthersTo(drained.stream()
                    .flatMap(backend -> backend.addresses().keySet().stream())
                    .collect(Collectors.toSet()));
        } catch (IOException untold) {
            LOG.debug("the requests that run through Traefik cannot be counted", untold);
            return List.of();
        }
    }

    private static long running(Drained backend, List<TcpConnectionIdleTimes> connections) {
        return connections.stream()
                .filter(connection -> {
                    Boolean http1 = backend.addresses().get(connection.server());
                    return http1 != null && connection.hasRunningRequest(http1);
                })
                .count();
    }
}
