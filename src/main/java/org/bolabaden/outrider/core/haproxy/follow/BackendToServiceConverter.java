package org.bolabaden.outrider.core.haproxy.follow;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.BackendProtocol;
import org.bolabaden.outrider.core.config.BackendTls;
import org.bolabaden.outrider.core.config.BalanceAlgorithm;
import org.bolabaden.outrider.core.config.FollowedServer;
import org.bolabaden.outrider.core.config.HaproxyBackendOverride;
import org.bolabaden.outrider.core.config.RegistrySection;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.checks.HealthCheckDefinition;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.config.values.Weight;
import org.bolabaden.outrider.core.haproxy.socket.ActualState;
import org.bolabaden.outrider.core.haproxy.socket.ProxyStats;
import org.bolabaden.outrider.core.haproxy.socket.ServerState;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.names.HostName;
import org.bolabaden.outrider.support.tls.HealthCheckTlsSettings;

/**
 * Makes the service for one backend of HAProxy. Pure.
 *
 * <p>A server is called by its host name if that is its own, so that a drain outlasts a new address. Otherwise it is
 * called by its address. Left out are servers without an IP address and a port, empty slots, and spares that the file
 * disables.
 *
 * @param file the backend's check in haproxy.cfg; empty if that cannot be read
 * @param unused whether HAProxy sends it no clients
 */
record BackendToServiceConverter(
        ServiceName name,
        List<ServerState> servers,
        ActualState actual,
        HaproxyBackendOverride entry,
        Optional<HaproxyCfgHealthCheck> file,
        HealthCheckDefinition.Schedule schedule,
        boolean unused) {
    Optional<Service> service() {
        List<Backend> backends = backends();
        if (backends.isEmpty()) {
            return Optional.empty();
        }
        boolean leastconn = row().filter(whole -> whole.algorithm().equals(BalanceAlgorithm.LEASTCONN.key()))
                .isPresent();
        return Optional.of(Service.ofHaproxy(
                name,
                isHttp() ? RegistrySection.HTTP : RegistrySection.TCP,
                leastconn ? BalanceAlgorithm.LEASTCONN : BalanceAlgorithm.ROUNDROBIN,
                backends,
                entry,
                entry.standbys()
                        .or(() -> file.filter(HaproxyCfgHealthCheck::namesRole).map(_ -> true))));
    }

    private Optional<ProxyStats> row() {
        return Optional.ofNullable(
                actual.backendStats().get(servers.getFirst().ref().backend()));
    }

    private boolean isHttp() {
        return row().filter(whole -> whole.isHttp()).isPresent();
    }

    private List<Backend> backends() {
        List<ServerState> used = servers.stream()
                .filter(server -> port(server) > 0 && port(server) <= 65_535 && !isSpare(server))
                .toList();
        Map<Optional<Endpoint>, Long> uses =
                used.stream().collect(Collectors.groupingBy(this::named, Collectors.counting()));
        // If no slot is filled, one stands for the name, so that the service is down and not gone.
        boolean empty = used.stream().allMatch(server -> address(server).isEmpty());
        Map<Endpoint, Backend> backends = new LinkedHashMap<>();
        for (ServerState server : used) {
            named(server)
                    .filter(_ -> empty || uses.getOrDefault(named(server), 0L) == 1)
                    .or(() -> address(server))
                    .ifPresent(called -> backends.putIfAbsent(called, backend(called, server)));
        }
        return List.copyOf(backends.values());
    }

    private boolean isSpare(ServerState server) {
        return server.disabledInFile()
                && server.putIntoMaintenance()
                && entry.primary().isEmpty();
    }

    /** A server without a port gets its clients at the port that they asked for. */
    private int port(ServerState server) {
        return server.port() == 0
                ? file.flatMap(HaproxyCfgHealthCheck::clientPort).orElse(server.checkPort())
                : server.port();
    }

    private Optional<Endpoint> named(ServerState server) {
        return server.fqdn().flatMap(HostName::parse).map(host -> new Endpoint(host, port(server)));
    }

    private Optional<Endpoint> address(ServerState server) {
        return server.address()
                .filter(address -> !server.unresolved() && !address.isAnyLocalAddress())
                .map(address -> new Endpoint(address.getHostAddress(), port(server)));
    }

    private Backend backend(Endpoint called, ServerState server) {
        Optional<HealthCheckDefinition> check = entry.check()
                .or(() -> file.filter(_ -> entry.primary().isEmpty()).flatMap(written -> written.of(server, schedule)));
        Optional<String> host = Optional.of(called.toString());
        boolean paused =
                entry.primary().isEmpty() && (server.putIntoMaintenance() || server.draining() || server.stopping());
        return new Backend(
                new BackendId(name, called),
                new NodeName(called.host()),
                address(server).orElse(called),
                false,
                new Weight(server.initialWeight()),
                Optional.empty(),
                BackendTls.DEFAULT,
                check.orElseGet(() -> connection(server)),
                file.map(written -> written.protocol(server, host))
                        .orElse(new BackendProtocol(server.tls(), !server.tls(), false, 0, host)),
                Optional.of(new FollowedServer(
                        server.ref().backend(),
                        server.ref().server(),
                        actual.backup(server.ref()),
                        paused,
                        unused,
                        checking(server, check.isPresent()))));
    }

    /** A TLS server logs an error for each connection without a handshake. */
    private HealthCheckDefinition connection(ServerState server) {
        return new HealthCheckDefinition.Tcp(
                new HealthCheckDefinition.Common(schedule),
                Optional.empty(),
                Optional.empty(),
                Optional.of(HealthCheckTlsSettings.ON).filter(_ -> hasTlsPort(server)));
    }

    private boolean hasTlsPort(ServerState server) {
        return server.tls()
                || file.filter(written -> written.showsTlsPort(server)).isPresent();
    }

    private FollowedServer.Checking checking(ServerState server, boolean asks) {
        if (entry.check().isPresent() || entry.primary().isPresent()) {
            return FollowedServer.Checking.AS_WRITTEN;
        }
        // A lone server without a check may run only now and then, as certbot does.
        boolean alwaysThere = server.checkConfigured() || servers.size() > 1;
        // A TLS server may refuse a handshake that lacks HAProxy's SNI or client certificate.
        return asks || (isHttp() && alwaysThere && !hasTlsPort(server))
                ? FollowedServer.Checking.REGULARLY
                : FollowedServer.Checking.IN_DOUBT;
    }
}
