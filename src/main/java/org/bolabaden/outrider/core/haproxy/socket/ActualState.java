package org.bolabaden.outrider.core.haproxy.socket;

import java.io.IOException;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The state of the running HAProxy, read from one worker.
 *
 * @param worker the worker that answered
 * @param servers the servers by name, in HAProxy's order
 * @param serverStats statistics by server; may lack a server that was added since the last full reading
 * @param backendStats statistics by backend
 */
public record ActualState(
        WorkerInfo worker,
        Map<ServerRef, ServerState> servers,
        Map<ServerRef, ProxyStats> serverStats,
        Map<String, ProxyStats> backendStats) {
    /** With more backends than this, one table of all backends is cheaper to read than one table for each. */
    private static final int FEW_BACKENDS = 8;

    public ActualState {
        servers = Collections.unmodifiableMap(new LinkedHashMap<>(servers));
        // Map.copyOf is avoided: numbered names have consecutive hashes, which make its linear probing slow.
        serverStats = Collections.unmodifiableMap(new HashMap<>(serverStats));
        backendStats = Collections.unmodifiableMap(new HashMap<>(backendStats));
    }

    /**
     * Reads the state of all backends and servers.
     *
     * @throws IOException if HAProxy does not answer within the socket's deadline, or another program answers
     */
    public static ActualState read(RuntimeSocket socket) throws IOException {
        return of(socket.stateTables().all());
    }

    /**
     * Reads only the backends of these servers if they are few and can be asked for by name; else reads everything.
     *
     * @throws IOException as {@link #read(RuntimeSocket)}
     */
    public static ActualState read(RuntimeSocket socket, Set<ServerRef> desired) throws IOException {
        List<String> backends =
                desired.stream().map(ServerRef::backend).distinct().toList();
        if (backends.size() > FEW_BACKENDS) {
            return read(socket);
        }
        try {
            Optional<List<List<String>>> responses = socket.stateTables()
                    .of(backends, backends.stream().map(ProxyStats::servers).toList());
            if (responses.isEmpty()) {
                return read(socket);
            }
            ActualState some = of(responses.get());
            // Fall back to reading all backends if statistics are missing. HAProxy omits them when it is asked for one
            // backend by name and a frontend has the same name.
            return some.serverStats.keySet().containsAll(desired) ? some : read(socket);
        } catch (UnreadableReplyException goneWithAReload) {
            return read(socket);
        }
    }

    /** Parses the response to {@code show info}, followed by a table of states and by tables of statistics. */
    private static ActualState of(List<List<String>> responses) throws UnreadableReplyException {
        Map<ServerRef, ServerState> states = new LinkedHashMap<>();
        Map<ServerRef, ProxyStats> servers = new HashMap<>();
        Map<String, ProxyStats> backends = new HashMap<>();
        ServerState.parse(responses.get(1)).forEach(row -> states.put(row.ref(), row));
        for (List<String> table : responses.subList(2, responses.size())) {
            for (ProxyStats row : ProxyStats.parse(table)) {
                if (row.whole()) {
                    backends.put(row.proxy(), row);
                } else {
                    ServerRef ref = new ServerRef(row.proxy(), row.server());
                    ServerState state = states.get(ref);
                    // With one object for a name, each later lookup succeeds by identity.
                    servers.put(state == null ? ref : state.ref(), row);
                }
            }
        }
        return new ActualState(WorkerInfo.parse(responses.getFirst()), states, servers, backends);
    }

    /** Returns a copy in which the servers of these backends are replaced by newer rows from the same worker. */
    public ActualState with(Collection<String> backends, List<ServerState> rows) {
        Map<ServerRef, ServerState> merged = new LinkedHashMap<>(servers);
        merged.keySet().removeIf(ref -> backends.contains(ref.backend()));
        rows.forEach(row -> merged.put(row.ref(), row));
        return new ActualState(worker, merged, serverStats, backendStats);
    }

    public Optional<ServerState> server(ServerRef ref) {
        return Optional.ofNullable(servers.get(ref));
    }

    /** Returns true if the server is a {@code backup} server. */
    public boolean backup(ServerRef ref) {
        ProxyStats row = serverStats.get(ref);
        return row != null && row.backup();
    }

    /** Returns the number of the server's open sessions. */
    public long sessions(ServerRef ref) {
        ProxyStats row = serverStats.get(ref);
        return row == null ? 0 : row.sessions();
    }

    /** Returns the number of all backends' open sessions. */
    public long sessions() {
        return backendStats.values().stream().mapToLong(ProxyStats::sessions).sum();
    }

    /** Returns the servers of each backend that has any, in HAProxy's order. */
    public Map<String, List<ServerState>> byBackend() {
        return servers.values().stream()
                .collect(Collectors.groupingBy(server -> server.ref().backend()));
    }

    /** The backends by name, with or without servers, in HAProxy's order. */
    public Set<String> backends() {
        Set<String> names = new LinkedHashSet<>();
        servers.keySet().forEach(ref -> names.add(ref.backend()));
        backendStats.keySet().stream().sorted().forEach(names::add);
        return names;
    }

    @Override
    public String toString() {
        return "HAProxy " + worker.version() + " worker " + worker.pid() + " (" + servers.size() + " servers)";
    }
}
