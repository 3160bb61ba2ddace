package org.bolabaden.outrider.core.haproxy.desired;

import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.haproxy.socket.ActualState;
import org.bolabaden.outrider.core.haproxy.socket.ServerRef;
import org.bolabaden.outrider.support.names.HostName;

/**
 * Which of HAProxy's backends and servers stand for which of the registry's services and backends. A service that is
 * not in it has no backend in HAProxy, and is another proxy's business.
 *
 * @param backends HAProxy's backend of each service that has one
 * @param servers HAProxy's server of each backend that has one
 * @param alsoCounted further servers whose counters tell of a backend
 */
public record ServiceToHaproxyMapping(
        Map<ServiceName, String> backends, Map<BackendId, ServerRef> servers, Map<ServerRef, BackendId> alsoCounted) {
    public static final ServiceToHaproxyMapping NONE = new ServiceToHaproxyMapping(Map.of(), Map.of());

    private static final Pattern PORT = Pattern.compile("[1-9][0-9]{0,4}");

    public ServiceToHaproxyMapping {
        // Map.copyOf is avoided: numbered names have consecutive hashes, which make its linear probing slow.
        backends = Collections.unmodifiableMap(new HashMap<>(backends));
        servers = Collections.unmodifiableMap(new HashMap<>(servers));
        alsoCounted = Map.copyOf(alsoCounted);
    }

    public ServiceToHaproxyMapping(Map<ServiceName, String> backends, Map<BackendId, ServerRef> servers) {
        this(backends, servers, Map.of());
    }

    /**
     * Returns, by HAProxy backend ({@code :edge} included), the servers that have a name of ours ({@code host:port})
     * and that the registry no longer lists. Servers with other names are the operator's, and are left alone.
     */
    Map<String, List<ServerRef>> surplus(ActualState actual) {
        Set<String> driven = new HashSet<>(backends.values());
        backends.values().forEach(backend -> driven.add(AuxiliaryBackendNames.edge(backend)));
        Set<ServerRef> bound = new HashSet<>(servers.values());
        return actual.servers().keySet().stream()
                .filter(ref -> driven.contains(ref.backend()) && !bound.contains(ref) && isOurs(ref.server()))
                .collect(Collectors.groupingBy(ServerRef::backend));
    }

    public static boolean isOurs(String server) {
        int colon = server.lastIndexOf(':');
        return colon > 0
                && PORT.matcher(server).region(colon + 1, server.length()).matches()
                && HostName.isValid(server.substring(0, colon));
    }
}
