package org.bolabaden.outrider.features.fleet;

import jakarta.inject.Singleton;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.RegistrySection;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.routes.DiscoveredRoute;
import org.bolabaden.outrider.core.config.running.RunningConfiguration;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.haproxy.sessions.BackendSessionCounter;
import org.bolabaden.outrider.core.health.drain.Drain;
import org.bolabaden.outrider.core.health.drain.DrainId;
import org.bolabaden.outrider.core.health.drain.DrainManager;
import org.bolabaden.outrider.core.health.drain.DrainTarget;
import org.bolabaden.outrider.core.health.drain.Drains;
import org.bolabaden.outrider.core.health.drain.MaintenancePageSettings;
import org.bolabaden.outrider.core.health.drain.SiteHold;
import org.bolabaden.outrider.core.health.probe.socket.TcpConnectionIdleTimes;
import org.bolabaden.outrider.core.health.probe.socket.TcpInfoReader;
import org.bolabaden.outrider.core.health.ratelimit.TraefikProbeRateLimiter;
import org.bolabaden.outrider.core.plan.LatestPlan;
import org.bolabaden.outrider.core.plan.ServerPlan;
import org.bolabaden.outrider.core.plan.ServicePlan;
import org.bolabaden.outrider.features.fleet.discovery.passthrough.PassthroughRoute;
import org.bolabaden.outrider.features.fleet.routing.CurrentRouting;
import org.bolabaden.outrider.features.fleet.routing.services.PassthroughService;
import org.bolabaden.outrider.features.fleet.traefik.TraefikMetricsExporter;
import org.bolabaden.outrider.features.fleet.traefik.TraefikPoller;
import org.bolabaden.outrider.features.fleet.traefik.model.NestedServiceServerFinder;
import org.bolabaden.outrider.features.fleet.traefik.model.Router;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.names.HostName;
import org.jboss.logging.Logger;

/**
 * Tells what this node's Traefik still sends to drained backends.
 *
 * <p>Traefik's API shows whether a backend gets new requests. Nothing of Traefik counts the running ones: its metrics
 * count a request when it ends, and never if the client leaves during the response. So a drain counts every connection
 * to the backend, since a silent stream looks like one of the idle connections that Traefik keeps for 90 s.
 */
@Singleton
public final class TraefikDrainProgress {
    private static final Logger LOG = Logger.getLogger(TraefikDrainProgress.class);

    private final TraefikPoller poller;
    private final RunningConfiguration configuration;

    private final DrainManager drainManager;
    private final LatestPlan latestPlan;
    private final CurrentRouting currentRouting;
    private final TraefikMetricsExporter traefikMetrics;

    /** What a connection to a backend carries. */
    private enum Carries {
        /** HTTP/1 without TLS, one request at a time. */
        HTTP1,
        /** HTTP/2, or HTTPS, where Traefik uses HTTP/2 with each server that offers it. */
        SHARED_REQUESTS,
        /** One client's TCP connection. */
        SESSION
    }

    /**
     * A backend to which Traefik may have sent requests.
     *
     * @param serving whether it still gets new ones
     * @param addresses where its requests are counted
     */
    private record Drained(
            Service service, Backend backend, boolean serving, Map<InetSocketAddress, Carries> addresses) {}

    TraefikDrainProgress(
            TraefikPoller poller,
            RunningConfiguration configuration,
            DrainManager drainManager,
            LatestPlan latestPlan,
            CurrentRouting currentRouting,
            TraefikMetricsExporter traefikMetrics) {
        this.poller = poller;
        this.configuration = configuration;

        this.drainManager = drainManager;
        this.latestPlan = latestPlan;
        this.currentRouting = currentRouting;
        this.traefikMetrics = traefikMetrics;
    }

    /** Returns the load of each drained backend that Traefik has a service for; none if its API has never answered. */
    public Map<BackendId, BackendSessionCounter.Busy> busy() {
        return poller.running().map(this::busy).orElse(Map.of());
    }

    private Map<BackendId, BackendSessionCounter.Busy> busy(TraefikConfig traefik) {
        List<Drained> drained =
                Stream.concat(ofHttp(traefik).stream(), passedThrough(traefik)).toList();
        List<TcpConnectionIdleTimes> connections = connections(drained.stream().map(Drained::addresses));
        Map<BackendId, BackendSessionCounter.Busy> busy = new HashMap<>();
        for (Drained one : drained) {
            List<TcpConnectionIdleTimes> own = connections.stream()
                    .filter(connection -> one.addresses().containsKey(connection.server()))
                    .toList();
            busy.put(one.backend().id(), new BackendSessionCounter.Busy(sessions(one, own, traefik), one.serving()));
        }
        return busy;
    }

    private long sessions(Drained drained, List<TcpConnectionIdleTimes> connections, TraefikConfig traefik) {
        if (connections.isEmpty() || drained.addresses().containsValue(Carries.SESSION)) {
            return connections.size();
        }
        Service service = drained.service();
        // A redeploy ends the streams, whose clients reconnect, and waits only for requests.
        if (!isClosed(service)
                && drainManager
                        .inForce()
                        .covering(service, drained.backend())
                        .filter(drain -> drain.purpose().redeploy())
                        .isPresent()) {
            return running(drained.addresses(), connections);
        }
        // The counters prove nothing for a backend of services.yaml, since Outrider rewrites its services.
        return service.route().isPresent() && haveAllEnded(drained.addresses().keySet(), traefik)
                ? 0
                : connections.size();
    }

    private boolean haveAllEnded(Set<InetSocketAddress> servers, TraefikConfig traefik) {
        NestedServiceServerFinder tree =
                new NestedServiceServerFinder(traefik.http().services());
        Set<String> services = tree.services().keySet().stream()
                .filter(name -> tree.servers(name).stream()
                        .flatMap(url -> literal(url).stream())
                        .anyMatch(servers::contains))
                .collect(Collectors.toSet());
        return traefik.http().routers().values().stream()
                        .filter(router -> services.contains(router.service()))
                        .allMatch(router -> router.tlsOptions().isPresent())
                && traefikMetrics.haveAllEnded(services);
    }

    private boolean isClosed(Service service) {
        return drainManager.inForce().closures().containsKey(service.name());
    }

    /** Counts the requests that run in this node's containers behind the route. */
    public long running(DiscoveredRoute route) {
        return poller.running()
                .map(traefik -> labelled(route, false, traefik))
                .map(containers -> running(containers, connections(Stream.of(containers))))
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
                var _ = TcpInfoReader.to(Set.of(), Set.of());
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
                .flatMap(traefik -> servers(routersOf(route, traefik), traefik.http()))
                .toList();
    }

    private List<Drained> ofHttp(TraefikConfig traefik) {
        Drains inForce = drainManager.inForce();
        Set<BackendId> ids = inForce.among(configuration.services());
        Set<DrainId> drains = inForce.all().stream().map(Drain::id).collect(Collectors.toSet());

        List<Drained> drained = new ArrayList<>();
        for (ServicePlan plan : latestPlan.expected().services().values()) {
            Service service = plan.service();
            for (ServerPlan server : plan.servers()) {
                Backend backend = server.backend();
                if (service.section() != RegistrySection.HTTP || !ids.contains(backend.id())) {
                    continue;
                }
                if (service.route().isEmpty()) {
                    written(service, server, poller.loadedServices().during(drains))
                            .ifPresent(drained::add);
                } else if (backend.local()) {
                    drained.add(new Drained(
                            service, backend, false, labelled(service.route().get(), isClosed(service), traefik)));
                }
            }
            localOnly(service, traefik, drains).ifPresent(drained::add);
        }
        return drained;
    }

    /**
     * A site closes with its whole host, also on a node that has no backend of it. That node's containers for the host
     * are counted under the site's first backend.
     */
    private Optional<Drained> localOnly(Service service, TraefikConfig traefik, Set<DrainId> drains) {
        MaintenancePageSettings closure = drainManager.inForce().closures().get(service.name());
        if (closure == null
                || closure.isOfOneRoute()
                || service.backends().stream().anyMatch(Backend::local)) {
            return Optional.empty();
        }
        return service.route()
                .map(route -> labelled(route, true, traefik))
                .filter(addresses -> !addresses.isEmpty())
                .flatMap(addresses -> service.backends().stream()
                        .findFirst()
                        .map(first -> new Drained(
                                service,
                                first,
                                !hasPage(service, poller.loadedServices().during(drains)),
                                addresses)));
    }

    /** Describes this node's drained passthrough copies. The other nodes' connections pass this Traefik too. */
    private Stream<Drained> passedThrough(TraefikConfig traefik) {
        return currentRouting.decision().planned().passthrough().stream()
                .flatMap(name -> name.byBackend().entrySet().stream()
                        .filter(copy -> copy.getKey().local() && copy.getValue().drained())
                        .map(copy -> new Drained(name.service(), copy.getKey(), false, behind(name, traefik))));
    }

    private Map<InetSocketAddress, Carries> behind(PassthroughService name, TraefikConfig traefik) {
        Map<InetSocketAddress, Carries> addresses = new HashMap<>();
        currentRouting.own().stream()
                .flatMap(own -> own.passthrough().claims().stream())
                .filter(route -> route.name().equals(name.copies().name()))
                .forEach(route -> {
                    TraefikConfig.Routing routing =
                            route.kind() == PassthroughRoute.Kind.TCP ? traefik.tcp() : traefik.http();
                    Stream<Router> routers = ofHost(name.host(), routing)
                            .filter(router -> router.entryPoints().contains(route.entryPoint()));
                    addresses.putAll(addresses(servers(routers, routing)));
                });
        return addresses;
    }

    /** Describes a backend of services.yaml; empty if Traefik does not show its service. */
    private Optional<Drained> written(Service service, ServerPlan server, Optional<NestedServiceServerFinder> loaded) {
        String name = service.name().value() + "@file";
        if (loaded.isPresent() && !loaded.get().services().containsKey(name)) {
            return Optional.empty();
        }
        Backend backend = server.backend();
        Optional<InetSocketAddress> address = server.address()
                .or(() -> HostName.literal(backend.address().host()))
                .map(host -> new InetSocketAddress(host, backend.address().port()));
        boolean serving = loaded.isEmpty()
                || loaded.get().firstServers(name).stream()
                        .anyMatch(url -> backend.url()
                                        .map(Endpoint::of)
                                        .orElse(backend.address())
                                        .equals(Endpoint.of(url))
                                || (address.isPresent() && address.equals(literal(url))));
        boolean http1 = !backend.tls() && !backend.protocol().http2();

        return Optional.of(new Drained(
                service,
                backend,
                serving && !hasPage(service, loaded),
                address.filter(_ -> !isCountedByItsNode(backend))
                        .map(at -> Map.of(at, http1 ? Carries.HTTP1 : Carries.SHARED_REQUESTS))
                        .orElse(Map.of())));
    }

    /** A node's edge keeps its connections for other sites. That node counts its own backends, if they are drained too. */
    private boolean isCountedByItsNode(Backend backend) {
        return backend.url().isPresent()
                && configuration.services().nodes().containsKey(backend.node())
                && drainManager
                        .inForce()
                        .of(new DrainTarget.OfBackend(backend.id()))
                        .isEmpty();
    }

    private static boolean hasPage(Service service, Optional<NestedServiceServerFinder> loaded) {
        return loaded.filter(
                        tree -> tree.services().containsKey(MaintenancePageSettings.router(service.name()) + "@file"))
                .isPresent();
    }

    /** Returns the addresses of this node's containers behind a route. Discovery knows whether they get new requests. */
    private Map<InetSocketAddress, Carries> labelled(DiscoveredRoute route, boolean wholeHost, TraefikConfig traefik) {
        Stream<Router> others = wholeHost ? ofHost(route.host().text(), traefik.http()) : Stream.empty();
        return addresses(servers(Stream.concat(routersOf(route, traefik), others), traefik.http()));
    }

    private static Stream<Router> ofHost(String host, TraefikConfig.Routing routing) {
        return routing.routers().values().stream()
                .filter(router -> !router.isOwn()
                        && router.rule()
                                .filter(rule -> rule.hosts().contains(host))
                                .isPresent());
    }

    private static Map<InetSocketAddress, Carries> addresses(Stream<URI> servers) {
        Map<InetSocketAddress, Carries> addresses = new HashMap<>();
        servers.forEach(url -> literal(url)
                .ifPresent(address -> addresses.put(
                        address,
                        switch (String.valueOf(url.getScheme())) {
                            case "http" -> Carries.HTTP1;
                            case NestedServiceServerFinder.TCP -> Carries.SESSION;
                            default -> Carries.SHARED_REQUESTS;
                        })));
        return addresses;
    }

    Stream<Router> routersOf(DiscoveredRoute route, TraefikConfig traefik) {
        return currentRouting.own().stream()
                .flatMap(routes -> routes.routes().stream())
                .filter(own -> own.host().equals(route.host())
                        && own.path().orElse("/").equals(route.path()))
                .flatMap(own -> Stream.ofNullable(traefik.http().routers().get(own.router())));
    }

    private static Stream<URI> servers(Stream<Router> routers, TraefikConfig.Routing routing) {
        NestedServiceServerFinder services = new NestedServiceServerFinder(routing.services());
        return routers.flatMap(router -> services.servers(router.service()).stream());
    }

    // A name in a label may be one that only Traefik's network resolves.
    private static Optional<InetSocketAddress> literal(URI url) {
        Endpoint server = Endpoint.of(url);
        return HostName.literal(server.host()).map(host -> new InetSocketAddress(host, server.port()));
    }

    private static List<TcpConnectionIdleTimes> connections(Stream<Map<InetSocketAddress, Carries>> addresses) {
        try {
            return TcpInfoReader.ofOthersTo(
                    addresses.flatMap(some -> some.keySet().stream()).collect(Collectors.toSet()));
        } catch (IOException untold) {
            LOG.debug("the requests that run through Traefik cannot be counted", untold);
            return List.of();
        }
    }

    private static long running(Map<InetSocketAddress, Carries> addresses, List<TcpConnectionIdleTimes> connections) {
        return connections.stream()
                .filter(connection -> {
                    Carries what = addresses.get(connection.server());
                    return what != null
                            && what != Carries.SESSION
                            && connection.hasRunningRequest(what == Carries.HTTP1);
                })
                .count();
    }
}
