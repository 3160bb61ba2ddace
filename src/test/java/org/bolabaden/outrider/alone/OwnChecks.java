package org.bolabaden.outrider.alone;

import java.util.List;
import java.util.stream.DoubleStream;
import org.bolabaden.outrider.core.haproxy.HaproxyVersion;

/**
 * Says what a HAProxy can have done by itself, at any phase of its health checks. The other HAProxy shows only one
 * phase, so a difference from it proves nothing after an outage that is about as long as the {@code fall}.
 */
record OwnChecks(History history) {
    /** A server and a check each take a moment to see a change. */
    private static final double BLUR = 0.7;

    /** Whether a HAProxy without Outrider can have had the server out at some moment of that time. */
    boolean mayBeOut(int server, double from, double to) {
        DrawnCheck check = history.backend.check();
        return history.samples(sampledBefore(from - check.phase()), to + check.phase())
                        .anyMatch(sample -> !sample.alone().get(server).serves())
                || history.commands(from - check.longestRise(), to).anyMatch(command -> command.server() == server)
                || mayHaveFallen(server, from, to)
                || mayBeStuck(server, from)
                || mayBeStuck(server, to);
    }

    /** No sample is taken while the HAProxies reload in turn, so the last one before may have held until that time. */
    private double sampledBefore(double at) {
        return history.samples(0, at).mapToDouble(History.Sample::at).max().orElse(at);
    }

    /**
     * Whether the operator has disabled the health check at a time when the two HAProxies can have had different
     * states.
     */
    boolean mayBeStuck(int server, double at) {
        DrawnCheck check = history.backend.check();
        return history.commands(0, at)
                .filter(command -> command.server() == server && command.line().startsWith("disable health"))
                .filter(command -> history.samples(at - check.longestRise() - StateRules.SLACK, at)
                        .anyMatch(sample -> !sample.alone().get(server).checked()))
                .anyMatch(command -> isForced(command)
                        // A check that hangs still counts when it ends.
                        ? history.behaviours(server, command.at() - BLUR, command.at())
                                .anyMatch(Behaviour.FROZEN::equals)
                        : mayHaveFallen(server, command.at(), command.at() + BLUR));
    }

    private boolean isForced(Command disabling) {
        return history.commands(disabling.at(), disabling.at() + 1)
                .anyMatch(command -> command.server() == disabling.server() && command.sets("health"));
    }

    /** Whether failed health checks can have had the server down at some moment of that time. */
    boolean mayHaveFallen(int server, double from, double to) {
        DrawnCheck check = history.backend.check();
        double since = from - check.longestRise() - BLUR;
        // A state file keeps a server down, and then its rise may begin anew.
        double earliest = history.round.reloaded(since, to) ? since - check.longestRise() : since;
        return history.round.machinePaused(earliest - check.phase(), to)
                || (history.round.stalled(earliest, to) && isOnEdge(server, earliest, to))
                || stalledWhileDown(server, earliest, to)
                || outages(server).filter(begin -> begin <= to).anyMatch(begin -> {
                    double end = endOfOutage(server, begin);
                    return end >= earliest
                            && (Math.min(end, to) - begin + BLUR >= check.shortestFall()
                                    || isOnEdge(server, begin, end)
                                    || history.round.stalled(begin - check.phase(), end + check.phase())
                                    || !hasRisenBefore(server, begin));
                });
    }

    /** A stall times out the check that is under way, and so the rise of a server that is down begins anew. */
    private boolean stalledWhileDown(int server, double from, double to) {
        return history.round.stalls.stream()
                .filter(stall -> stall.overlaps(from, to))
                .mapToDouble(stall -> stall.from() - BLUR)
                .anyMatch(before -> mayHaveFallen(server, before, before));
    }

    /** After a start, a reload or maintenance, one failed check is enough. */
    private boolean isOnEdge(int server, double from, double to) {
        DrawnCheck check = history.backend.check();
        double since = from - check.phase();
        // A new worker of HAProxy 3.4 counts its servers as up, but they stay on edge until they have passed "rise"
        // checks.
        double started = history.round.scenario.version() == HaproxyVersion.V3_4 ? since - check.shortestRise() : since;
        return started < 0
                || history.round.reloaded(started, to + BLUR)
                || history.commands(since, to).anyMatch(command -> command.server() == server);
    }

    /** A short outage prolongs an earlier one from which the server has not risen. */
    private boolean hasRisenBefore(int server, double begin) {
        double before = begin - BLUR;
        return outages(server).noneMatch(earlier -> earlier < before) || !mayHaveFallen(server, before, before);
    }

    /** Returns the times at which the server's check begins to fail. */
    private DoubleStream outages(int server) {
        return changes(server).stream().filter(this::fails).mapToDouble(History.Change::at);
    }

    /** An outage goes on across a gap in which no check need have passed. */
    private double endOfOutage(int server, double begin) {
        double gap = history.backend.check().phase();
        return changes(server).stream()
                .filter(change -> change.at() >= begin && !fails(change))
                .mapToDouble(History.Change::at)
                .filter(end -> outages(server).noneMatch(next -> next > end && next < end + gap))
                .findFirst()
                .orElse(Double.POSITIVE_INFINITY);
    }

    private List<History.Change> changes(int server) {
        return history.changes.stream()
                .filter(change -> change.server() == server)
                .toList();
    }

    private boolean fails(History.Change change) {
        return history.backend.check().form().fails(change.behaviour());
    }
}
