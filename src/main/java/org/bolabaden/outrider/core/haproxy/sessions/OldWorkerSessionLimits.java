package org.bolabaden.outrider.core.haproxy.sessions;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.routes.HopBackendNames;
import org.bolabaden.outrider.core.haproxy.desired.ServiceToHaproxyMapping;
import org.bolabaden.outrider.core.haproxy.socket.ServerRef;
import org.bolabaden.outrider.core.haproxy.socket.ServerState;
import org.bolabaden.outrider.core.haproxy.socket.Session;
import org.bolabaden.outrider.core.haproxy.sync.RemovedServerDrainTracker;

/**
 * Decides which sessions in HAProxy's old workers end. A reload is mostly for another application, so no session ends
 * because of its age. Two kinds end all the same:
 *
 * <ul>
 *   <li>those of the oldest workers, while more than {@link #MAX_WORKERS} have sessions. HAProxy's
 *       {@code mworker-max-reloads} cannot do that: it counts the reloads that a worker has seen, even if that is the
 *       only old one.
 *   <li>those to a server that has been removed or down for {@code RemovedServerDrainTracker.MAX_DRAIN}. An old
 *       worker learns of neither.
 * </ul>
 *
 * <p>Confined to one thread; no I/O.
 */
final class OldWorkerSessionLimits {
    /**
     * Each worker holds its own copy of the configuration and the CAs. docs/reference/installer.md#capacity states
     * the memory of so many.
     */
    static final int MAX_WORKERS = 16;

    private final Map<ServerRef, Long> outSince = new HashMap<>();

    /** The sessions of one worker that are to end. */
    record Cut(long worker, List<Session> sessions, String why) {}

    /**
     * Returns the sessions that end now.
     *
     * @param workers the sessions of each old worker, the youngest worker first
     * @param current the servers of the current worker
     */
    List<Cut> cuts(SequencedMap<Long, List<Session>> workers, Map<ServerRef, ServerState> current, long now) {
        Set<ServerRef> out = workers.values().stream()
                .flatMap(List::stream)
                .map(Session::server)
                .filter(server -> isOut(server, current))
                .collect(Collectors.toSet());
        outSince.keySet().retainAll(out);
        out.forEach(server -> outSince.putIfAbsent(server, now));

        List<Cut> cuts = new ArrayList<>();
        int kept = 0;
        for (Map.Entry<Long, List<Session>> worker : workers.entrySet()) {
            List<Session> all = worker.getValue();
            List<Session> overdue = all.stream()
                    .filter(session -> isOverdue(session.server(), now))
                    .toList();
            if (overdue.size() < all.size() && ++kept > MAX_WORKERS) {
                cuts.add(new Cut(
                        worker.getKey(),
                        all,
                        MAX_WORKERS + " old workers at most"
                                + " may keep sessions open, and the oldest are closed first"));
            } else if (!overdue.isEmpty()) {
                cuts.add(new Cut(
                        worker.getKey(),
                        overdue,
                        "their server has been removed or down for " + RemovedServerDrainTracker.MAX_DRAIN.toMinutes()
                                + " minutes"));
            }
        }
        return cuts;
    }

    /**
     * The hop's pools come and go with a site's copies, while their sessions stay good. The user's own servers are left
     * alone.
     */
    private static boolean isOut(ServerRef server, Map<ServerRef, ServerState> current) {
        ServerState state = current.get(server);
        return !HopBackendNames.isOne(server.backend())
                && ServiceToHaproxyMapping.isOurs(server.server())
                && (state == null || state.inMaintenance() || state.checkedDown());
    }

    private boolean isOverdue(ServerRef server, long now) {
        return now - outSince.getOrDefault(server, now) >= RemovedServerDrainTracker.MAX_DRAIN.toNanos();
    }
}
