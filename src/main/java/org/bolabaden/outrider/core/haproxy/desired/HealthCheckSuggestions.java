package org.bolabaden.outrider.core.haproxy.desired;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.checks.HealthCheckDefinition;
import org.bolabaden.outrider.core.haproxy.socket.ActualState;
import org.bolabaden.outrider.core.haproxy.socket.ProxyStats;
import org.bolabaden.outrider.core.haproxy.socket.ServerState;

/**
 * Suggests what to write into services.yaml when HAProxy's own check asks for more than ours, such as which server is
 * the primary or whether a cluster is in sync. Until then HAProxy goes on deciding, and Outrider takes servers for
 * healthy that HAProxy holds down. Pure.
 */
public final class HealthCheckSuggestions {
    private static final Set<Integer> REDIS = Set.of(6379, 6380);
    private static final List<String> REDIS_NAMES = List.of("redis", "valkey", "keydb", "dragonfly");

    private HealthCheckSuggestions() {}

    /**
     * Returns one remedy for each service with a server that HAProxy holds down for a reason our check misses.
     */
    public static List<String> of(ActualState actual, Collection<Service> services) {
        ServiceToHaproxyMapping mapping = ServiceToHaproxyMatcher.bind(
                services, ServiceToHaproxyMatcher::literal, actual, ServiceToHaproxyMapping.NONE);

        List<String> lines = new ArrayList<>();
        for (Service service : services) {
            List<ServerState> down = service.backends().stream()
                    .flatMap(backend -> bound(backend, mapping, actual).stream()
                            .filter(server -> suggestion(
                                            service,
                                            backend.check(),
                                            server,
                                            Optional.ofNullable(
                                                    actual.serverStats().get(server.ref())))
                                    .isPresent()))
                    .filter(server -> server.checkedDown() && server.checkEnabled())
                    .toList();
            boolean otherServes = service.backends().stream()
                    .flatMap(backend -> bound(backend, mapping, actual).stream())
                    .anyMatch(ServerState::serving);
            if (!down.isEmpty() && otherServes) {
                lines.add(service.name() + ": HAProxy's own check marks " + names(down)
                        + " down, which Outrider's check may miss. To give Outrider the same health check, write"
                        + " into services.yaml: " + remedy(service, down.getFirst()));
            }
        }
        return lines;
    }

    /** Returns the remedy that lets our check see why HAProxy holds the server down; empty if no remedy applies. */
    public static Optional<String> suggestion(
            Service service, HealthCheckDefinition ours, ServerState server, Optional<ProxyStats> row) {
        boolean asks = !server.checkedWhereItServes()
                || row.map(HealthCheckTypeDetector::result)
                        .filter(HealthCheckTypeDetector::asks)
                        .isPresent();
        return asks
                        && row.filter(HealthCheckTypeDetector::passed).isEmpty()
                        && !ServiceToHaproxyMapping.isOurs(server.ref().server())
                        && !asksTheSame(ours, server)
                        && service.primary().isEmpty()
                ? Optional.of(
                        "to give Outrider the same health check, write into services.yaml: " + remedy(service, server))
                : Optional.empty();
    }

    private static Optional<ServerState> bound(Backend backend, ServiceToHaproxyMapping mapping, ActualState actual) {
        return Optional.ofNullable(mapping.servers().get(backend.id()))
                .filter(ref -> !ServiceToHaproxyMapping.isOurs(ref.server()))
                .flatMap(actual::server);
    }

    private static boolean asksTheSame(HealthCheckDefinition ours, ServerState server) {
        return switch (ours) {
            case HealthCheckDefinition.Tcp tcp -> tcp.expect().isPresent();
            case HealthCheckDefinition.Tls tls -> false;
            case HealthCheckDefinition.Http http ->
                server.checkedWhereItServes() || http.common().port().isPresent();
            default -> true;
        };
    }

    public static String names(List<ServerState> servers) {
        return servers.stream().map(server -> server.ref().toString()).collect(Collectors.joining(", "));
    }

    /** Returns the setting that makes our check of the service ask the same as HAProxy's check. */
    public static String remedy(Service service, ServerState server) {
        if (!server.checkedWhereItServes()) {
            return "\"check: {type: http, port: " + server.checkPort() + "}\", with the URL path"
                    + " that HAProxy's check requests";
        }
        return isRedis(service)
                ? "\"primary: role\""
                : "the check of haproxy.cfg, such as \"check: {type: http, path: /health}\"";
    }

    private static boolean isRedis(Service service) {
        String name = service.name().value().toLowerCase(Locale.ROOT);
        return REDIS_NAMES.stream().anyMatch(name::contains)
                || service.port().stream().anyMatch(REDIS::contains)
                || service.backends().stream()
                        .anyMatch(backend -> REDIS.contains(backend.address().port()));
    }
}
