package org.bolabaden.outrider.core.haproxy.socket;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads {@code show servers state} in the pieces that {@link StateTableSizes} chooses. It learns the sizes from each
 * full reading, so a small HAProxy costs one exchange. Safe for use by several threads.
 */
public final class StateTableReader {
    // In "show stat", type 6 selects backends (2) and servers (4).
    private static final String STATS = "show stat -1 6 -1";
    private static final List<String> NO_BACKEND = List.of("Can't find backend.");
    // Two workers may take turns for some 10 ms after a reload.
    private static final int ATTEMPTS = 4;
    // A count of 50,000 servers keeps HAProxy busy for half a second, and only commands change a worker's number of
    // servers.
    private static final long SECONDS_BETWEEN_COUNTS = 600;

    private final RuntimeSocket socket;
    private final boolean limited;
    private volatile @Nullable Refusal refusal;
    private volatile @Nullable StateTableSizes known;
    private volatile boolean outdated;
    private volatile CliBuffer buffer = CliBuffer.USUAL;

    private record Refusal(WorkerInfo worker, SocketMisconfiguration fault) {
        boolean holdsFor(WorkerInfo now) {
            return now.continues(worker) && now.uptimeSeconds() - worker.uptimeSeconds() < SECONDS_BETWEEN_COUNTS;
        }
    }

    StateTableReader(RuntimeSocket socket, boolean limited) {
        this.socket = socket;
        this.limited = limited;
    }

    /**
     * Returns one worker's responses: {@code show info}, the states of all servers, and the statistics of backends and
     * servers.
     */
    List<List<String>> all() throws IOException {
        Refusal refused = refusal;
        if (refused != null && refused.holdsFor(worker(socket.shortTables(StateTableSizes.INFO)))) {
            throw new FollowingLimit.Exceeded(refused.fault());
        }
        refusal = null;
        try {
            for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
                StateTableSizes last = known;
                Optional<List<List<String>>> responses = all(last == null || outdated ? survey() : last);
                if (responses.isPresent()) {
                    return responses.get();
                }
                outdated = true;
            }
            throw new IOException("HAProxy at " + socket + " was reloaded during each of " + ATTEMPTS + " readings");
        } catch (IOException failed) {
            // The HAProxy that answers next may have other servers.
            outdated = true;
            throw failed;
        }
    }

    private Optional<List<List<String>>> all(StateTableSizes sizes) throws IOException {
        boolean atOnce = sizes.fitsBuffer(buffer);
        Optional<List<List<String>>> read;
        try {
            read = atOnce
                    ? Optional.of(socket.tables(StateTableSizes.INFO, StateTableSizes.STATE, STATS))
                    : inPieces(sizes, sizes.bytes().keySet(), List.of(STATS));
        } catch (SocketRequest.Oversized oversized) {
            if (!limited) {
                throw oversized;
            }
            // The next attempt counts the servers.
            return Optional.empty();
        }
        if (read.isEmpty()) {
            return read;
        }
        List<List<String>> responses = read.get();
        StateTableSizes now = StateTableSizes.measured(worker(responses), responses.get(1), responses.getLast());
        boolean complete = now.worker().continues(sizes.worker())
                && sizes.bytes().keySet().containsAll(now.bytes().keySet());
        if (!atOnce && !complete) {
            return Optional.empty();
        }
        if (!now.worker().continues(sizes.worker())) {
            measureBuffer(now.worker());
        }
        known = now;
        requireWithinLimit(now.worker(), responses.getLast(), true);
        return read;
    }

    /**
     * Returns the present states of these backends' servers; empty if another worker answers.
     *
     * @throws IOException if HAProxy does not answer in time
     */
    public Optional<List<ServerState>> rows(WorkerInfo expected, Collection<String> backends) throws IOException {
        Optional<List<List<String>>> responses = of(backends, List.of());
        if (responses.isEmpty() || worker(responses.get()).pid() != expected.pid()) {
            return Optional.empty();
        }
        return Optional.of(rows(responses.get()));
    }

    /**
     * Returns the present states of these backends' servers in whichever worker answers, also past the
     * {@link FollowingLimit}.
     *
     * @throws IOException if HAProxy does not answer in time
     */
    public List<ServerState> rows(Collection<String> backends) throws IOException {
        Optional<List<List<String>>> responses = of(backends, List.of());
        return responses.isEmpty() ? List.of() : rows(responses.get());
    }

    private static List<ServerState> rows(List<List<String>> responses) throws UnreadableReplyException {
        return responses.get(1).isEmpty() ? List.of() : ServerState.parse(responses.get(1));
    }

    /**
     * Returns the responses to {@code show info}, for these backends' states, and to the further requests; empty after
     * a reload.
     */
    Optional<List<List<String>>> of(Collection<String> backends, List<String> further) throws IOException {
        StateTableSizes last = known;
        return inPieces(last == null ? survey() : last, backends, further);
    }

    /** Learns the sizes by commands on which a hang-up does no harm. */
    StateTableSizes survey() throws IOException {
        List<List<String>> responses;
        try {
            responses = socket.tables(StateTableSizes.INFO, STATS, "show backend");
        } catch (SocketRequest.Oversized oversized) {
            List<String> lines = oversized.beginning();
            int infoEnd = Math.max(0, lines.indexOf(""));
            requireWithinLimit(worker(List.of(lines.subList(0, infoEnd))), lines.subList(infoEnd, lines.size()), false);
            throw oversized;
        }
        WorkerInfo worker = worker(responses);
        requireWithinLimit(worker, responses.get(1), true);
        measureBuffer(worker);
        StateTableSizes sizes = StateTableSizes.estimated(worker, responses.getLast(), responses.get(1));
        known = sizes;
        outdated = false;
        return sizes;
    }

    private void measureBuffer(WorkerInfo worker) throws IOException {
        buffer = worker.isAtLeast(3, 1) ? CliBuffer.parse(socket.request(CliBuffer.REQUEST)) : CliBuffer.USUAL;
    }

    CliBuffer buffer() {
        return buffer;
    }

    private void requireWithinLimit(WorkerInfo worker, List<String> stats, boolean whole) throws IOException {
        if (limited && stats.size() > FollowingLimit.MAX) {
            Optional<SocketMisconfiguration> fault = FollowingLimit.fault(
                    StateTableSizes.countServers(stats), StateTableSizes.countBackends(stats), whole);
            if (fault.isPresent()) {
                refusal = new Refusal(worker, fault.get());
                throw new FollowingLimit.Exceeded(fault.get());
            }
        }
    }

    private Optional<List<List<String>>> inPieces(
            StateTableSizes sizes, Collection<String> backends, List<String> further) throws IOException {
        List<StateTableSizes.Line> lines = sizes.lines(backends, buffer);
        List<String> states = new ArrayList<>();
        List<List<String>> result = new ArrayList<>();
        for (int at = 0; at < lines.size(); at++) {
            List<String> requests = lines.get(at).requests();
            List<List<String>> responses = ask(lines.get(at), at == lines.size() - 1 ? further : List.of());
            if (at == 0) {
                result.addAll(List.of(responses.getFirst(), states));
            } else if (!worker(responses).continues(worker(result))) {
                return Optional.empty();
            }
            for (int i = 0; i < requests.size(); i++) {
                if (requests.get(i).startsWith(StateTableSizes.STATE)) {
                    append(responses.get(i), states);
                }
            }
            result.addAll(responses.subList(requests.size(), responses.size()));
        }
        return states.isEmpty() && !backends.isEmpty() ? Optional.empty() : Optional.of(result);
    }

    private List<List<String>> ask(StateTableSizes.Line line, List<String> further) throws IOException {
        List<String> requests = new ArrayList<>(line.requests());
        requests.addAll(further);
        String[] all = requests.toArray(String[]::new);
        // The reading that proves a failover is short, and does not wait for a long one.
        return line.isLong() || further.contains(STATS) ? socket.tables(all) : socket.shortTables(all);
    }

    /** Adds a backend's rows to the table, which gets the header of its first piece. */
    private static void append(List<String> piece, List<String> states) throws UnreadableReplyException {
        if (piece.equals(NO_BACKEND)) {
            return;
        }
        if (piece.size() < StateTableSizes.HEADER_LINES) {
            throw new UnreadableReplyException("a table of '" + StateTableSizes.STATE + "'", String.join("\n", piece));
        }
        states.addAll(piece.subList(states.isEmpty() ? 0 : StateTableSizes.HEADER_LINES, piece.size()));
    }

    private static WorkerInfo worker(List<List<String>> responses) throws UnreadableReplyException {
        return WorkerInfo.parse(responses.getFirst());
    }
}
