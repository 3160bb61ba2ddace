package org.bolabaden.outrider.haproxy;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What the running HAProxy is, as one worker told it in one breath.
 *
 * @param worker who told
 * @param servers by name, in HAProxy's order
 * @param serverStats statistics by server; may lack a server that was added since the last full reading
 * @param backendStats statistics by backend
 */
public record ActualState(
        WorkerInfo worker,
        Map<ServerRef, ServerState> servers,
        Map<ServerRef, ProxyStats> serverStats,
        Map<String, ProxyStats> backendStats) {
    /** Beyond it, one table of all backends is cheaper than many. */
    static final int FEW_BACKENDS = 8;

    public ActualState {
        servers = Collections.unmodifiableMap(new LinkedHashMap<>(servers));
        // Not Map.copyOf: names that count up have hashes in a row, among which its probing goes far.
        serverStats = Collections.unmodifiableMap(new HashMap<>(serverStats));
        backendStats = Collections.unmodifiableMap(new HashMap<>(backendStats));
    }

    /**
     * Reads everything, on one connection.
     *
     * @throws IOException when nobody answers within the socket's deadline, or something that is not HAProxy
     */
    public static ActualState read(RuntimeSocket socket) throws IOException {
        // Type 6: backends (2) and servers (4).
        return of(socket.ask("show info", "show servers state", "show stat -1 6 -1"));
    }

    /**
     * Reads the backends of these servers alone where they are few and HAProxy tells of them by name, and else everything.
     *
     * @throws IOException as {@link #read(RuntimeSocket)}
     */
    static ActualState read(RuntimeSocket socket, Set<ServerRef> wanted) throws IOException {
        List<String> backends =
                wanted.stream().map(ServerRef::backend).distinct().toList();
        if (backends.size() > FEW_BACKENDS) {
            return read(socket);
        }
        List<String> questions = new ArrayList<>(List.of("show info"));
        backends.forEach(name -> questions.addAll(List.of("show servers state " + name, ProxyStats.servers(name))));
        try {
            ActualState some = of(socket.ask(questions.toArray(String[]::new)));
            // A frontend of the same name hides a backend's statistics.
            return some.serverStats.keySet().containsAll(wanted) ? some : read(socket);
        } catch (UnreadableReplyException goneWithAReload) {
            return read(socket);
        }
    }

    /** Of the answer to {@code show info}, and then in turn tables of states and of statistics. */
    private static ActualState of(List<String> answers) throws UnreadableReplyException {
        Map<ServerRef, ServerState> states = new LinkedHashMap<>();
        Map<ServerRef, ProxyStats> servers = new HashMap<>();
        Map<String, ProxyStats> backends = new HashMap<>();
        for (int at = 1; at < answers.size(); at += 2) {
            for (ProxyStats row : ProxyStats.parse(answers.get(at + 1))) {
                if (row.whole()) {
                    backends.put(row.proxy(), row);
                } else {
                    servers.put(new ServerRef(row.proxy(), row.server()), row);
                }
            }
            ServerState.parse(answers.get(at)).forEach(row -> states.put(row.ref(), row));
        }
        return new ActualState(WorkerInfo.parse(answers.getFirst()), states, servers, backends);
    }

    /** The same with other servers in some backends, as read from the same worker since. */
    ActualState with(Collection<String> backends, List<ServerState> rows) {
        Map<ServerRef, ServerState> merged = new LinkedHashMap<>(servers);
        merged.keySet().removeIf(ref -> backends.contains(ref.backend()));
        rows.forEach(row -> merged.put(row.ref(), row));
        return new ActualState(worker, merged, serverStats, backendStats);
    }

    /** The server of that name. */
    public Optional<ServerState> server(ServerRef ref) {
        return Optional.ofNullable(servers.get(ref));
    }

    /** Whether it is a {@code backup} server. */
    public boolean backup(ServerRef ref) {
        ProxyStats row = serverStats.get(ref);
        return row != null && row.backup();
    }

    /** Sessions that it has open. */
    long sessions(ServerRef ref) {
        ProxyStats row = serverStats.get(ref);
        return row == null ? 0 : row.sessions();
    }

    /** The backends by name, with or without servers, in HAProxy's order. */
    Set<String> backends() {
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
