package org.bolabaden.outrider.core.health.weights;

import static org.bolabaden.outrider.core.health.weights.ServerRefusalHistory.part;
import static org.bolabaden.outrider.core.health.weights.ServerRefusalHistory.sum;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.values.BackendId;

/**
 * Undoes a shift of load that the other servers answer with 4xx or 5xx. All times are seconds.
 *
 * <p>A server at its rate or concurrency limit refuses at once, so its latency shows no lack of capacity. The guard
 * therefore compares the receiving servers' responses with the {@link ExpectedRefusals}, which the same clients would
 * have got without the shift. So a steady background of 404 undoes nothing, nor do refusals that are far fewer than the
 * errors which they replace.
 *
 * <p>Once the {@link RefusalEvidence} suffices, the relieved servers keep their load for a time that doubles with each
 * vain try. That time ends early if clients fare as badly without the shift: then a scanner had caused the refusals, or
 * the server has become worse.
 */
final class RefusalGuard {
    // Many limits count by the second, and refuse only at its end.
    private static final double WINDOW = 0.95;
    private static final double BASELINE_SECONDS = 40;
    private static final double BASELINE_REQUESTS = 300;
    // The errors that a shift has caused take this long to leave the other rules' memories.
    private static final double AFTERMATH = 10;
    // While a server is out, the others carry its load, and their refusals are no background. After this long the pool
    // is simply smaller.
    private static final double OUTAGE = 60;
    private static final double RISEN_REQUESTS = 40;
    // A shift is tried again if clients get this part of its added refusals without it too.
    private static final double NO_BETTER = 0.75;

    private final Map<BackendId, ServerRefusalHistory> servers = new HashMap<>();
    private final Counted counted;
    private double now;
    private double windowBegan;
    private double settledAt;
    private double undoneAt = -AFTERMATH;
    private final Map<BackendId, Absent> absent = new HashMap<>();
    private RefusalEvidence evidence;
    private RefusalCounts risen = RefusalCounts.NONE;
    // What the last undone shift was held against, and the share of all requests that it had cost.
    private ExpectedRefusals missed = ExpectedRefusals.NONE;
    private double added;

    private record Absent(ServerRefusalHistory history, double since) {}

    /** The responses in which a guard looks for a rise. A background of the one kind would hide a rise of the other. */
    enum Counted {
        /** Both 4xx and 5xx. */
        ALL,
        CLIENT_ERRORS,
        SERVER_ERRORS
    }

    RefusalGuard(Counted counted) {
        this.counted = counted;
        this.evidence = noEvidence();
    }

    private RefusalEvidence noEvidence() {
        return new RefusalEvidence(counted == Counted.SERVER_ERRORS);
    }

    /** Takes what has happened since the last step, and returns why each server must keep its load. */
    Map<BackendId, String> step(List<ServerTrafficSample> samples, LoadShift shift, double elapsed) {
        now += elapsed;
        followOutages(samples.stream().map(ServerTrafficSample::id).collect(Collectors.toSet()), shift);
        for (ServerTrafficSample sample : samples) {
            ServerRefusalHistory server = servers.computeIfAbsent(sample.id(), _ -> new ServerRefusalHistory());
            if (!shift.countedTogether() || !shift.relieved().contains(sample.id())) {
                count(server, sample);
            }
        }
        if (now - windowBegan >= WINDOW) {
            judgeWindow(shift);
            servers.values().forEach(ServerRefusalHistory::closeWindow);
            windowBegan = now;
        }
        Map<BackendId, String> kept = new HashMap<>();
        servers.forEach((id, server) -> server.kept().ifPresent(why -> kept.put(id, why)));
        return kept;
    }

    /** What a relieved server loses in other ways still makes its shift worthwhile. */
    private void count(ServerRefusalHistory server, ServerTrafficSample sample) {
        switch (counted) {
            case ALL -> server.add(RefusalCounts.of(sample), sample.unanswered());
            case SERVER_ERRORS -> server.add(RefusalCounts.ofServerErrors(sample), sample.unanswered());
            case CLIENT_ERRORS ->
                server.add(
                        RefusalCounts.ofClientErrors(sample), sample.unanswered() + sample.failed() + sample.excused());
        }
    }

    private void followOutages(Set<BackendId> present, LoadShift shift) {
        Map.copyOf(servers).forEach((id, server) -> {
            if (!present.contains(id) && !shift.relieved().contains(id)) {
                server.leave();
                absent.put(id, new Absent(server, now));
                servers.remove(id);
            }
        });
        absent.values().removeIf(out -> now > out.since() + OUTAGE);
        present.forEach(id -> Optional.ofNullable(absent.remove(id)).ifPresent(out -> servers.put(id, out.history())));
    }

    /** Returns true during the wait after an undone shift. */
    boolean isWaiting() {
        return Stream.concat(servers.values().stream(), absent.values().stream().map(Absent::history))
                .anyMatch(server -> server.isKeptAt(now));
    }

    /** Returns true if no other server can do much worse than this one. */
    boolean isBroken(BackendId id) {
        ServerRefusalHistory server = servers.get(id);
        return server != null && server.isBroken();
    }

    /**
     * Returns true if the server's errors may come from a shift of load. Blaming it for them would overload the next
     * server.
     */
    boolean excuses(BackendId id) {
        ServerRefusalHistory server = servers.get(id);
        return server != null
                && !server.isRelieved()
                && !server.isBroken()
                && (evidence.isGrowing() || now < undoneAt + AFTERMATH);
    }

    private void judgeWindow(LoadShift shift) {
        servers.forEach((id, server) -> server.update(shift.relieved().contains(id), now));
        if (windowBegan < settledAt) {
            return;
        }
        List<ServerRefusalHistory> relieved = serversWhere(server -> server.isRelieved() && !server.isWrittenOff());
        List<ServerRefusalHistory> kept = serversWhere(server -> server.kept().isPresent());
        if (!kept.isEmpty() && now >= settledAt + 2 * WINDOW) {
            releaseIfNoBetter(kept);
        }
        if (!relieved.isEmpty()) {
            weigh(relieved, serversWhere(server -> !server.isRelieved()), shift.delay());
            return;
        }
        evidence = noEvidence();
        // During a wait, the refusals may be those of another proxy's try.
        if (kept.isEmpty() && absent.isEmpty()) {
            learn();
        }
    }

    private void learn() {
        double requests = sum(servers.values(), ServerRefusalHistory::window).requests();
        double part = Math.exp(-Math.min((now - windowBegan) / BASELINE_SECONDS, requests / BASELINE_REQUESTS));
        servers.values().forEach(server -> server.learn(part));
    }

    private void weigh(List<ServerRefusalHistory> relieved, List<ServerRefusalHistory> receivers, double delay) {
        RefusalCounts received = sum(receivers, ServerRefusalHistory::window);
        if (received.requests() == 0) {
            return;
        }
        ExpectedRefusals expected = ExpectedRefusals.of(relieved, receivers);
        risen = evidence.isGrowing() ? risen.followedBy(received, RISEN_REQUESTS) : received;
        if (evidence.proves(received, expected.usual())) {
            relieved.forEach(server -> server.keep(risen.share(), now));
            missed = expected;
            added = expected.addedBy(risen);
            settledAt = now + WINDOW / 2 + 2 * delay;
            undoneAt = now;
            evidence = noEvidence();
        }
    }

    /**
     * A limit may go on refusing after the shift has ended. So the others' rise counts only as far as the kept servers
     * have it too.
     */
    private void releaseIfNoBetter(List<ServerRefusalHistory> kept) {
        List<ServerRefusalHistory> others = serversWhere(server -> server.kept().isEmpty() && !server.isRelieved());
        double own = Math.max(0, sum(kept, ServerRefusalHistory::recent).atLeast(1) - missed.own());
        double shared = Math.clamp(sum(others, ServerRefusalHistory::recent).share() - missed.background(), 0, own);
        double part = ServerRefusalHistory.part(kept, others, ServerRefusalHistory::baseline);
        boolean noBetter = part * own + (1 - part) * shared >= NO_BETTER * added;
        kept.stream().filter(server -> noBetter || server.failsNearlyAll()).forEach(ServerRefusalHistory::release);
        if (noBetter && shared >= added / 2) {
            servers.values().forEach(ServerRefusalHistory::restartBaseline);
        }
    }

    private List<ServerRefusalHistory> serversWhere(Predicate<ServerRefusalHistory> filter) {
        return servers.values().stream().filter(filter).toList();
    }

    /**
     * The refusals that the receivers of a shift have if the shift does no harm. Each figure is a share of requests. Pure.
     *
     * @param background the refusals before the shift, but no more than the relieved servers still have, since a scanner
     *     may have left
     * @param own what the moved requests would lose at the relieved servers
     * @param moved the receivers' requests that were moved to them
     * @param received the requests of the pool that the receivers have now
     */
    record ExpectedRefusals(double background, double own, double moved, double received) {
        static final ExpectedRefusals NONE = new ExpectedRefusals(0, 0, 0, 0);
        private static final double MIN_SHARE = 0.0005;
        // Refusals may replace this part of the errors that a shift avoids. A limit also refuses the clients of other
        // proxies, unseen here.
        private static final double WORTHWHILE = 0.5;
        // In standard errors. The control is judged anew each second, so it needs the wider margin.
        private static final double BASELINE_MARGIN = 1.5;
        private static final double CONTROL_MARGIN = 2;

        /** Works it out for the open window, in which the receivers must have had a request. */
        static ExpectedRefusals of(List<ServerRefusalHistory> relieved, List<ServerRefusalHistory> receivers) {
            RefusalCounts before = sum(receivers, ServerRefusalHistory::baseline);
            RefusalCounts ofAll = before.plus(sum(relieved, ServerRefusalHistory::baseline));
            double background = Math.min(
                    Math.min(before.atMost(BASELINE_MARGIN), ofAll.atMost(BASELINE_MARGIN)),
                    Math.min(
                            sum(relieved, ServerRefusalHistory::control).atMost(CONTROL_MARGIN),
                            sum(relieved, ServerRefusalHistory::recent).atMost(CONTROL_MARGIN)));
            double ended = Math.max(0, before.share() - background);
            double own = relieved.stream()
                    .mapToDouble(server -> Math.max(
                            server.atFullLoad() - ended, server.recent().atLeast(1)))
                    .average()
                    .orElseThrow();
            double received = part(receivers, relieved, ServerRefusalHistory::window);
            double moved = Math.max(0, 1 - part(receivers, relieved, ServerRefusalHistory::baseline) / received);
            return new ExpectedRefusals(background, Math.max(background, own), moved, received);
        }

        /** Returns the share of the receivers' responses that may be refusals. It is neither 0 nor 1. */
        double usual() {
            return Math.clamp(share(), MIN_SHARE, 0.95);
        }

        /** Returns the share of the pool's requests that are lost beyond the expected ones, if the receivers respond so. */
        double addedBy(RefusalCounts counts) {
            return received * (counts.share() - share());
        }

        private double share() {
            return background + moved * (own - background) * WORTHWHILE;
        }
    }
}
