package org.bolabaden.outrider.core.haproxy.traffic;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.haproxy.sync.DryRunChanges;
import org.bolabaden.outrider.core.haproxy.sync.WithheldChange;
import org.bolabaden.outrider.core.haproxy.sync.WithheldChange.WithheldAction;
import org.bolabaden.outrider.core.haproxy.traffic.Observation.Finding;
import org.bolabaden.outrider.core.haproxy.traffic.Observation.Progress;

/**
 * Compares what an observing Outrider would do with what HAProxy does. Time is an argument. Thread-safe.
 *
 * <p>A removal is unconfirmed until HAProxy takes the server out too, which makes it an outage. If HAProxy was first,
 * the outage has no lead. A server that is down at the first reading, such as a standby, has no outage.
 */
public final class DryRunObserver {
    // A server near the limit is slow on and off, which is one spell.
    private static final Duration SPELL_GAP = Duration.ofSeconds(10);
    // HAProxy's own health check confirms most removals within this time.
    private static final Duration CONFIRMATION = Duration.ofSeconds(30);
    // A reload or a busy moment hides no outage.
    private static final double MIN_UNREAD_SECONDS = 3;
    // While the history does not collect them, further observations are dropped.
    private static final int MAX_ENDED = 5_000;

    private final Map<String, DryRunObservationAccumulator> open = new HashMap<>();
    private final List<Observation> ended = new ArrayList<>();
    private Optional<Observation> unread = Optional.empty();

    /**
     * Takes a reading and the one before it. Both are by {@code backend/server}, and empty if HAProxy did not respond.
     *
     * @param withheld must be older than the reading, or a removal that HAProxy has just confirmed would seem withdrawn
     */
    synchronized void read(
            DryRunChanges withheld,
            Map<String, ServerCounters> earlier,
            Map<String, ServerCounters> now,
            int threadGroups,
            Instant at) {
        Map<String, List<String>> pools = open.isEmpty()
                ? Map.of()
                : now.keySet().stream().collect(Collectors.groupingBy(Observation::backendOf));
        Map.copyOf(open).forEach((server, accumulator) -> {
            if (now.containsKey(server)) {
                accumulator.count(
                        earlier, now, pools.getOrDefault(Observation.backendOf(server), List.of()), threadGroups);
            } else {
                end(accumulator.observation().interrupted());
            }
        });
        now.forEach((server, counters) -> {
            ServerCounters before = earlier.getOrDefault(server, counters);
            boolean down = counters.faults().down();
            boolean confirmed = follow(server, down, withheld, at);
            if (!down) {
                begin(server, withheld, at);
            } else if (!confirmed && !before.faults().down() && before.inRotation()) {
                end(Observation.foundByHaproxy(server, at));
            }
        });
    }

    /** Takes why the socket cannot be read now; empty if it can. */
    synchronized void unreadable(Optional<String> why, Instant at) {
        if (why.isEmpty()) {
            longUnread().ifPresent(last -> end(last.as(Finding.UNREAD, Progress.ENDED)));
        }
        Instant began = unread.map(Observation::began).orElse(at);
        unread = why.map(reason -> Observation.unread(began, at, reason));
    }

    private Optional<Observation> longUnread() {
        return unread.filter(gap -> gap.seconds() >= MIN_UNREAD_SECONDS);
    }

    /** Extends or ends the server's observation, and returns true if HAProxy has confirmed a removal. */
    private boolean follow(String server, boolean down, DryRunChanges withheld, Instant at) {
        DryRunObservationAccumulator accumulator = open.get(server);
        if (accumulator == null) {
            return false;
        }
        Optional<WithheldChange> change = withheld.forFault(server);
        boolean goesOn =
                change.filter(now -> now.action() == accumulator.action()).isPresent();
        if (accumulator.observation().kind() == Finding.SLOW) {
            if (goesOn) {
                accumulator.follow(change.orElseThrow());
                accumulator.extendTo(at);
            }
            if (down
                    || (change.isPresent() && !goesOn)
                    || at.isAfter(accumulator.observation().until().plus(SPELL_GAP))) {
                end(accumulator.observation().as(Finding.SLOW, Progress.ENDED));
            }
            return false;
        }
        accumulator.extendTo(at);
        // A removal that changes its reason, as when a failing server dies, is still the same removal.
        if (down || change.filter(now -> now.action() != WithheldAction.WEIGHTS).isEmpty()) {
            end(accumulator.observation().as(down ? Finding.OUTAGE : Finding.UNCONFIRMED, Progress.ENDED));
        }
        return down;
    }

    private void begin(String server, DryRunChanges withheld, Instant at) {
        withheld.forFault(server)
                .filter(_ -> !open.containsKey(server))
                .ifPresent(change -> open.put(server, new DryRunObservationAccumulator(server, change, at)));
    }

    private void end(Observation last) {
        open.remove(last.server());
        if (ended.size() < MAX_ENDED) {
            ended.add(last);
        }
    }

    /** Returns true if HAProxy may soon confirm a removal, so that a late reading would overstate Outrider's lead. */
    synchronized boolean awaitsConfirmation() {
        return open.values().stream()
                .map(DryRunObservationAccumulator::observation)
                .anyMatch(observation ->
                        observation.kind() == Finding.UNCONFIRMED && observation.seconds() < CONFIRMATION.toSeconds());
    }

    /** Returns the observations that have ended and are not stored yet, and then the ongoing ones. */
    public synchronized List<Observation> unstored() {
        return Stream.of(
                        ended.stream(),
                        open.values().stream().map(DryRunObservationAccumulator::observation),
                        longUnread().stream())
                .flatMap(some -> some)
                .toList();
    }

    /** Forgets the oldest of the ended observations. */
    public synchronized void stored(int count) {
        ended.subList(0, count).clear();
    }
}
