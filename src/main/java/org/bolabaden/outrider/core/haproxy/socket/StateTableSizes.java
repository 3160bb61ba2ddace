package org.bolabaden.outrider.core.haproxy.socket;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * How long each backend's {@code show servers state} is, and how to ask for it so that HAProxy survives Outrider's
 * death. Pure.
 *
 * <p>HAProxy 3.2.26 corrupts its memory if a connection breaks while that command waits for room in the
 * {@link CliBuffer}. The command never waits in two cases: all of a line's responses up to its own fit the buffer, or its table fits a
 * quarter of the buffer, which HAProxy frees before it begins any command. So a longer table begins a new line.
 *
 * <p>A table that exceeds the buffer follows {@code show info;wait 1ms}. In that pause HAProxy sends the first
 * response, notices a client that has died during a stall, and drops the rest of the line.
 *
 * @param bytes the length of each backend's rows, in HAProxy's order
 */
record StateTableSizes(WorkerInfo worker, Map<String, Integer> bytes) {
    static final String INFO = "show info";
    static final String STATE = "show servers state";
    static final int HEADER_LINES = 2;

    // These and the line are for the usual buffer. Both leave room for rows that grow, and the first also for the
    // response to "show info".
    private static final int BUFFER = 11_000;
    private static final int QUARTER_BUFFER = 3_500;
    private static final int HEADER = 350;
    // An unread row may have an IPv6 address, a host name and a SRV record beside its two names.
    private static final int UNREAD_ROW = 200;
    // This leaves room for further requests in the 16,000 bytes of a line.
    private static final int MAX_LINE = 10_000;

    /**
     * One line of the runtime API, which begins with {@code show info}.
     *
     * @param isLong whether its responses exceed HAProxy's buffer
     */
    record Line(List<String> requests, boolean isLong) {}

    /**
     * Estimates the sizes from the responses to {@code show backend} and {@code show stat}, on which a hang-up does no
     * harm.
     */
    static StateTableSizes estimated(WorkerInfo worker, List<String> backends, List<String> stats) {
        Map<String, Integer> estimates = new LinkedHashMap<>();
        backends.forEach(backend -> estimates.put(backend, 0));
        for (String row : stats) {
            int comma = row.indexOf(',');
            if (comma > 0) {
                estimates.merge(row.substring(0, comma), row.indexOf(',', comma + 1) + UNREAD_ROW, Integer::sum);
            }
        }
        // "show stat" may leave out a disabled backend, which then gets a line of its own.
        estimates.replaceAll((_, size) -> size == 0 ? BUFFER : size);
        estimates.keySet().removeIf(name -> !ServerRef.isName(name));
        return new StateTableSizes(worker, estimates);
    }

    /** Counts the servers' rows in the response to {@code show stat}. */
    static int countServers(List<String> stats) {
        return (int) stats.stream()
                .filter(row -> row.indexOf(',') > 0 && !row.startsWith("#") && !isOfBackend(row))
                .count();
    }

    static int countBackends(List<String> stats) {
        return (int) stats.stream().filter(StateTableSizes::isOfBackend).count();
    }

    private static boolean isOfBackend(String statsRow) {
        return statsRow.startsWith(",BACKEND,", statsRow.indexOf(','));
    }

    /** Takes the sizes from a full reading. The statistics name the backends that have no servers. */
    static StateTableSizes measured(WorkerInfo worker, List<String> states, List<String> stats) {
        Map<String, Integer> sizes = new LinkedHashMap<>();
        List<String> rows = states.subList(Math.min(HEADER_LINES, states.size()), states.size());
        for (String row : rows) {
            int begin = row.indexOf(' ') + 1;
            sizes.merge(row.substring(begin, Math.max(begin, row.indexOf(' ', begin))), row.length() + 1, Integer::sum);
        }
        for (String row : stats) {
            if (isOfBackend(row)) {
                sizes.putIfAbsent(row.substring(0, row.indexOf(',')), 0);
            }
        }
        sizes.keySet().removeIf(name -> !ServerRef.isName(name));
        return new StateTableSizes(worker, sizes);
    }

    /** Returns true if the table of all backends can be asked for at once. */
    boolean fitsBuffer(CliBuffer buffer) {
        return HEADER + bytes.values().stream().mapToLong(Integer::longValue).sum() <= buffer.scaled(BUFFER);
    }

    /** Returns the lines that ask for these backends; there is at least one. */
    List<Line> lines(Collection<String> backends, CliBuffer buffer) {
        int room = buffer.scaled(BUFFER);
        List<Line> lines = new ArrayList<>();
        List<String> requests = new ArrayList<>(List.of(INFO));
        long responseBytes = 0;
        int length = 0;
        for (String backend : backends) {
            int table = HEADER + bytes.getOrDefault(backend, BUFFER);
            boolean mayWait = table > buffer.scaled(QUARTER_BUFFER) && responseBytes + table > room;
            if (responseBytes > 0 && (mayWait || length > buffer.scaled(MAX_LINE))) {
                lines.add(new Line(requests, responseBytes > BUFFER));
                requests = new ArrayList<>(List.of(INFO));
                responseBytes = 0;
                length = 0;
            }
            // Earlier versions have neither the command nor the bug.
            if (table > room && worker.isAtLeast(3, 0)) {
                requests.add("wait 1ms");
            }
            requests.add(STATE + " " + ServerRef.requireName(backend));
            responseBytes += table;
            length += requests.getLast().length() + 1;
        }
        lines.add(new Line(requests, responseBytes > BUFFER));
        return lines;
    }
}
