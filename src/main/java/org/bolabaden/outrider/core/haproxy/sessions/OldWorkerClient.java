package org.bolabaden.outrider.core.haproxy.sessions;

import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.haproxy.socket.MasterSocket;
import org.bolabaden.outrider.core.haproxy.socket.ServerRef;
import org.bolabaden.outrider.core.haproxy.socket.Session;

/**
 * The workers that reloads have left behind with their sessions. They answer {@code Proxy is disabled.} to every
 * command that names a server, so their sessions are found and shut one by one, through the master.
 *
 * <p>A session's id may have been reused by the time it is shut. An old worker accepts no clients, so the session that
 * is hit instead can only be a request on its runtime API.
 */
record OldWorkerClient(MasterSocket master) {

    /**
     * The sessions that were found and shut in old workers.
     *
     * @param sessions the sessions by server, each as {@code pid/id}
     * @param whole whether every old worker answered
     */
    record Found(Map<ServerRef, Set<String>> sessions, boolean whole) {}

    /**
     * Shuts all sessions to stale servers in the old workers.
     *
     * @param stale tells whether a server must have no sessions
     * @param current the current worker, which is skipped even if the master lists it as old
     * @throws IOException if the master does not answer
     */
    Found cut(Predicate<ServerRef> stale, long current) throws IOException {
        Map<ServerRef, Set<String>> found = new HashMap<>();
        boolean whole = true;
        for (long worker : master.processes().oldWorkers()) {
            if (worker != current) {
                whole &= cut(stale, worker, found);
            }
        }
        return new Found(found, whole);
    }

    /**
     * Counts the sessions that are left in the old workers, by server.
     *
     * @param current the current worker, which is skipped even if the master lists it as old
     * @throws IOException if the master or an old worker does not answer
     */
    Map<ServerRef, Long> count(long current) throws IOException {
        Map<ServerRef, Long> sessions = new HashMap<>();
        for (long worker : master.processes().oldWorkers()) {
            if (worker != current) {
                Session.parse(master.ask(worker, List.of("show sess")))
                        .forEach(session -> sessions.merge(session.server(), 1L, Long::sum));
            }
        }
        return sessions;
    }

    /**
     * Cuts one worker's stale sessions, and returns whether it answered. The next pass notices a worker that has ended.
     */
    private boolean cut(Predicate<ServerRef> stale, long pid, Map<ServerRef, Set<String>> found) {
        try {
            List<Session> sessions = Session.parse(master.ask(pid, List.of("show sess"))).stream()
                    .filter(session -> stale.test(session.server()))
                    .toList();
            sessions.forEach(session -> found.computeIfAbsent(session.server(), ref -> new HashSet<>())
                    .add(pid + "/" + session.id()));
            shut(pid, sessions);
            return true;
        } catch (IOException silent) {
            return false;
        }
    }

    /** Returns the sessions of those workers that answer, in their order. The current worker is skipped. */
    SequencedMap<Long, List<Session>> sessions(List<Long> workers, long current) {
        SequencedMap<Long, List<Session>> sessions = new LinkedHashMap<>();
        for (long worker : workers) {
            try {
                if (worker != current) {
                    sessions.put(worker, Session.parse(master.ask(worker, List.of("show sess"))));
                }
            } catch (IOException silent) {
                // A worker that has just ended, or hangs, must not hide the others.
            }
        }
        return sessions;
    }

    void shut(long pid, List<Session> sessions) throws IOException {
        Stream<String> commands = sessions.stream().map(session -> "shutdown session " + session.id());
        for (List<String> batch :
                commands.gather(Gatherers.windowFixed(Session.BATCH)).toList()) {
            master.ask(pid, batch);
        }
    }
}
