package org.bolabaden.outrider.features.traefik;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.bolabaden.outrider.fleet.traefik.TraefikMetricsExporter;
import org.bolabaden.outrider.fleet.traefik.model.EntryPoint;
import org.bolabaden.outrider.fleet.traefik.model.EntryPointsForTlsRouters;
import org.bolabaden.outrider.fleet.traefik.model.NestedServiceServerFinder;
import org.bolabaden.outrider.fleet.traefik.model.TraefikConfig;
import org.bolabaden.outrider.health.probe.socket.TcpConnectionIdleTimes;
import org.bolabaden.outrider.health.probe.socket.TcpInfoReader;

/**
 * Counts the WebSockets, streams and hidden requests that may still lead through this node's Traefik to a drained backend.
 *
 * <p>A silent stream looks like one of the idle connections that Traefik keeps for 90 s. So a connection counts until
 * it is ruled out: no client's connection has its times, or Traefik's counters say that all requests have ended.
 * The counters prove nothing for a {@code listed} backend, one of services.yaml, since Outrider rewrites its services.
 */
record OpenStreamCounter(TraefikConfig traefik, TraefikMetricsExporter metrics) {
    private static final Duration OVER_IDLE_TIMEOUT = Duration.ofSeconds(91);

    /** Counts among connections with HTTP/2. That mixes the data of all clients, so its times tell nothing. */
    long shared(List<TcpConnectionIdleTimes> connections, boolean listed) {
        return unlessAllEnded(connections, listed);
    }

    /** Counts the connections with plain HTTP/1 that may carry a stream. */
    long possible(List<TcpConnectionIdleTimes> connections, boolean listed) {
        return unlessAllEnded(tunnels(connections), listed);
    }

    /** Counts only those that Traefik would have closed if they were idle, unless the site is known to have streams. */
    long likely(List<TcpConnectionIdleTimes> connections, boolean listed) {
        List<TcpConnectionIdleTimes> tunnels = tunnels(connections);
        return unlessAllEnded(
                !listed && !tunnels.isEmpty() && metrics.haveHadStreams(servicesOf(tunnels))
                        ? tunnels
                        : tunnels.stream()
                                .filter(connection -> connection.isSilentFor(OVER_IDLE_TIMEOUT))
                                .toList(),
                listed);
    }

    private long unlessAllEnded(List<TcpConnectionIdleTimes> connections, boolean listed) {
        return connections.isEmpty() || (!listed && haveAllEnded(connections)) ? 0 : connections.size();
    }

    private List<TcpConnectionIdleTimes> tunnels(List<TcpConnectionIdleTimes> connections) {
        if (connections.isEmpty()) {
            return connections;
        }
        try {
            List<TcpConnectionIdleTimes> clients = TcpInfoReader.acceptedAt(clientPorts());
            return connections.stream()
                    .filter(connection -> clients.stream().anyMatch(connection::mayBeTunnelOf))
                    .toList();
        } catch (IOException untold) {
            return connections;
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

    private Set<String> servicesOf(List<TcpConnectionIdleTimes> connections) {
        NestedServiceServerFinder tree =
                new NestedServiceServerFinder(traefik.http().services());
        Set<InetSocketAddress> servers =
                connections.stream().map(TcpConnectionIdleTimes::server).collect(Collectors.toSet());
        return tree.services().keySet().stream()
                .filter(name -> tree.servers(name).stream()
                        .flatMap(url -> TraefikDrainProgress.literal(url).stream())
                        .anyMatch(servers::contains))
                .collect(Collectors.toSet());
    }

    private boolean haveAllEnded(List<TcpConnectionIdleTimes> connections) {
        Set<String> services = servicesOf(connections);
        return traefik.http().routers().values().stream()
                        .filter(router -> services.contains(router.service()))
                        .allMatch(router -> router.tlsOptions().isPresent())
                && metrics.haveAllEnded(services);
    }
}
