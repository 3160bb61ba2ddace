package org.bolabaden.outrider.features.traefik;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.bolabaden.outrider.config.registry.Service;
import org.bolabaden.outrider.fleet.traefik.TraefikMetricsExporter;
import org.bolabaden.outrider.fleet.traefik.model.EntryPoint;
import org.bolabaden.outrider.fleet.traefik.model.EntryPointsForTlsRouters;
import org.bolabaden.outrider.fleet.traefik.model.NestedServiceServerFinder;
import org.bolabaden.outrider.fleet.traefik.model.TraefikConfig;
import org.bolabaden.outrider.health.probe.socket.TcpConnectionIdleTimes;
import org.bolabaden.outrider.health.probe.socket.TcpInfoReader;

/**
 * Counts the WebSockets and gRPC streams that may still lead through this node's Traefik to a closed site.
 *
 * <p>A silent stream looks like one of the idle connections that Traefik keeps for 90 s. So a connection counts until
 * it is ruled out: no client's connection has its times, or Traefik's counters say that all requests have ended.
 */
record OpenStreamCounter(TraefikConfig traefik, TraefikMetricsExporter metrics) {

    /**
     * Returns how many of these connections to a backend of the service may carry a stream.
     *
     * @param http1 true if all of them are known to carry HTTP/1 without TLS
     */
    long among(List<TcpConnectionIdleTimes> connections, boolean http1, Service service) {
        if (connections.isEmpty()) {
            return 0;
        }
        // HTTP/2 mixes the data of all clients, so its times tell nothing. Traefik uses it with each HTTPS server
        // that offers it. At a listed backend, Traefik's own health check would keep such a connection open for good.
        boolean http2 = service.route()
                .map(route -> route.http2() || !http1)
                .orElse(service.protocol().http2());
        long possible = http2 ? connections.size() : tunnels(connections);
        return possible > 0 && service.route().isPresent() && haveAllEnded(connections) ? 0 : possible;
    }

    private long tunnels(List<TcpConnectionIdleTimes> connections) {
        try {
            List<TcpConnectionIdleTimes> clients = TcpInfoReader.acceptedAt(clientPorts());
            return connections.stream()
                    .filter(connection -> clients.stream().anyMatch(connection::mayBeTunnelOf))
                    .count();
        } catch (IOException untold) {
            return connections.size();
        }
    }

    /** Leaves out an entry point that has only Traefik's own API and metrics, which Outrider reads all the time. */
    private Set<Integer> clientPorts() {
        Map<Boolean, Set<String>> byInternal = traefik.http().routers().values().stream()
                .collect(Collectors.partitioningBy(
                        router -> router.service().matches("(api|ping|prometheus|dashboard)@internal"),
                        Collectors.flatMapping(router -> router.entryPoints().stream(), Collectors.toSet())));
        Set<String> internal = new HashSet<>(byInternal.getOrDefault(true, Set.of()));
        internal.removeAll(byInternal.getOrDefault(false, Set.of()));
        EntryPointsForTlsRouters.forClients(traefik).forEach(internal::remove);
        return traefik.entryPoints().values().stream()
                .filter(entryPoint -> !internal.contains(entryPoint.name()))
                .map(EntryPoint::port)
                .collect(Collectors.toSet());
    }

    private boolean haveAllEnded(List<TcpConnectionIdleTimes> connections) {
        NestedServiceServerFinder tree =
                new NestedServiceServerFinder(traefik.http().services());
        Set<InetSocketAddress> servers =
                connections.stream().map(TcpConnectionIdleTimes::server).collect(Collectors.toSet());
        Set<String> services = tree.services().keySet().stream()
                .filter(name -> tree.servers(name).stream()
                        .flatMap(url -> TraefikDrainProgress.literal(url).stream())
                        .anyMatch(servers::contains))
                .collect(Collectors.toSet());
        return traefik.http().routers().values().stream()
                        .filter(router -> services.contains(router.service()))
                        .allMatch(router -> router.tlsOptions().isPresent())
                && metrics.haveAllEnded(services);
    }
}
