package org.bolabaden.outrider.core.haproxy.traffic;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.core.haproxy.socket.ResponseTableCursor;
import org.bolabaden.outrider.core.haproxy.socket.RuntimeSocket;
import org.bolabaden.outrider.core.haproxy.socket.WorkerInfo;

/**
 * Reads the counters of HAProxy's servers. With many servers, it first reads those of the backends, and then only the
 * servers of the backends whose counters have moved: a backend's counters are the sums of its servers'. Confined to one
 * thread.
 */
final class ServerCountersReader {
    // With more moved backends than this, all servers are read in one table, which also keeps the request short.
    private static final int MAX_BACKENDS = 100;
    // Up to this many servers, one request for all is cheaper than two.
    static final int FEW_SERVERS = 200;

    private final RuntimeSocket socket;
    private Map<String, Backend> backends = Map.of();
    private Set<String> servers = Set.of();
    private Map<String, ServerCounters> last = Map.of();
    private Optional<WorkerInfo> worker = Optional.empty();
    private int threadGroups = 1;

    private record Backend(long id, long serversUp, ServerCounters sums) {}

    ServerCountersReader(RuntimeSocket socket) {
        this.socket = socket;
    }

    /**
     * Returns the counters by {@code backend/server}.
     *
     * @param desired the servers that the result must have, if HAProxy has them
     */
    Map<String, ServerCounters> read(Set<String> desired) throws IOException {
        Map<String, Backend> before = desired.equals(servers) ? backends : Map.of();
        // If an exchange fails, the next reading is a whole one.
        backends = Map.of();
        Map<String, Backend> now = desired.size() > FEW_SERVERS ? readBackends() : Map.of();
        String[] ofMoved = now.entrySet().stream()
                .filter(backend -> !backend.getValue().equals(before.get(backend.getKey())))
                .limit(MAX_BACKENDS + 1L)
                .map(backend -> "show stat " + backend.getValue().id() + " 4 -1")
                .toArray(String[]::new);
        if (before.isEmpty()
                || ofMoved.length > MAX_BACKENDS
                || String.join(";", ofMoved).length() > socket.maxLine()) {
            last = ServerCounters.parse(table(ServerCounters.REQUEST));
        } else if (ofMoved.length > 0) {
            Map<String, ServerCounters> all = new HashMap<>(last);
            for (List<String> table : socket.tables(ofMoved)) {
                all.putAll(ServerCounters.parse(table));
            }
            last = all;
        }
        backends = now;
        servers = desired;
        return last;
    }

    /** Returns the worker that answered the last reading. */
    Optional<WorkerInfo> worker() {
        return worker;
    }

    /** Returns that worker's number of thread groups; 1 if it does not say. */
    int threadGroups() {
        return threadGroups;
    }

    private List<String> table(String request) throws IOException {
        List<List<String>> responses = socket.tables("show info", request);
        worker = Optional.of(WorkerInfo.parse(responses.getFirst()));
        threadGroups = WorkerInfo.threadGroups(responses.getFirst());
        return responses.getLast();
    }

    private Map<String, Backend> readBackends() throws IOException {
        // In "show stat", type 2 selects backends.
        ResponseTableCursor row = ResponseTableCursor.before(table("show stat -1 2 -1"), ',', "pxname", "iid", "stot");
        Map<String, Backend> now = new HashMap<>();
        while (row.next()) {
            now.put(
                    row.text("pxname"),
                    new Backend(row.number("iid"), row.number("act") + row.number("bck"), ServerCounters.of(row)));
        }
        return now;
    }
}
