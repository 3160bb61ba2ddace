package org.bolabaden.outrider.core.haproxy.sync;

import java.io.IOException;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.haproxy.socket.ActualState;
import org.bolabaden.outrider.core.haproxy.socket.RuntimeSocket;

/**
 * Finds the ports of HAProxy's frontends, once for each worker. Only {@code show fd} has them, unless the file says
 * {@code option socket-stats}. Confined to the reconcile loop's thread.
 */
final class ListeningPorts {
    private static final Pattern LISTENER = Pattern.compile(" l\\.st=\\S+ fe=(\\S+) .*lport=([0-9]{1,5})");
    // HAProxy 2 lists every connection too, and stops its other threads meanwhile.
    private static final int MAX_SESSIONS = 1_000;
    private static final int ATTEMPTS = 3;

    private final RuntimeSocket socket;
    private Map<String, Set<Integer>> ports = Map.of();
    private int attemptsLeft = ATTEMPTS;

    ListeningPorts(RuntimeSocket socket) {
        this.socket = socket;
    }

    /** Returns the ports by frontend; empty if HAProxy does not show them. */
    Map<String, Set<Integer>> of(ActualState actual) {
        boolean filters = actual.worker().isAtLeast(3, 0);
        if (attemptsLeft > 0 && (filters || actual.sessions() <= MAX_SESSIONS)) {
            try {
                ports = parse(socket.ask(filters ? "show fd l" : "show fd").getFirst());
                attemptsLeft = 0;
            } catch (IOException unknown) {
                attemptsLeft--;
            }
        }
        return ports;
    }

    private static Map<String, Set<Integer>> parse(String descriptors) {
        return LISTENER.matcher(descriptors)
                .results()
                .filter(row -> !row.group(1).equals("GLOBAL"))
                .collect(Collectors.groupingBy(
                        row -> row.group(1),
                        Collectors.mapping(
                                row -> Integer.valueOf(row.group(2)), Collectors.toCollection(TreeSet::new))));
    }

    void workerChanged() {
        ports = Map.of();
        attemptsLeft = ATTEMPTS;
    }
}
