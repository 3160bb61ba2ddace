package org.bolabaden.outrider.core.haproxy.traffic;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.core.haproxy.sync.WithheldChange;
import org.bolabaden.outrider.core.haproxy.sync.WithheldChange.LoweredWeight;
import org.bolabaden.outrider.core.haproxy.sync.WithheldChange.WithheldAction;
import org.bolabaden.outrider.core.haproxy.traffic.Observation.Finding;
import org.bolabaden.outrider.core.haproxy.traffic.Observation.Progress;
import org.bolabaden.outrider.support.observe.PrintableText;
import org.bolabaden.outrider.support.observe.ResponseCounts;
import org.bolabaden.outrider.support.observe.ResponseTimes;

/** Adds up HAProxy's counters for one {@link Observation}. Not thread-safe. */
final class DryRunObservationAccumulator {
    private final Finding kind;
    private final String server;
    private final Instant began;
    private WithheldChange change;
    private Optional<LoweredWeight> lowest;
    private long othersRequests;
    private long requests;
    private long failed;
    private long retries;
    private ResponseTimes own = ResponseTimes.NONE;
    private ResponseTimes others = ResponseTimes.NONE;
    private Observation observation;

    DryRunObservationAccumulator(String server, WithheldChange change, Instant began) {
        this.kind = change.action() == WithheldAction.WEIGHTS ? Finding.SLOW : Finding.UNCONFIRMED;
        this.server = server;
        this.change = change;
        this.lowest = change.weights();
        this.began = began.truncatedTo(ChronoUnit.MILLIS);
        this.observation = at(began);
    }

    /** Adds what happened between two readings, which like the pool's servers are by {@code backend/server}. */
    void count(
            Map<String, ServerCounters> earlier, Map<String, ServerCounters> now, List<String> pool, int threadGroups) {
        ServerCounters after = now.getOrDefault(server, ServerCounters.NONE);
        ServerCounters before = base(earlier.getOrDefault(server, after), after);
        long repeated = after.faults().repeated() - before.faults().repeated();
        requests += after.sessionsTotal() - before.sessionsTotal() - repeated;
        failed += after.faults().failed() - before.faults().failed();
        retries += repeated + after.faults().redispatched() - before.faults().redispatched();
        if (kind == Finding.SLOW) {
            own = own.plus(times(before, after, threadGroups));
        }
        for (String other : pool) {
            ServerCounters counters = now.get(other);
            if (counters != null && !other.equals(server)) {
                countOther(base(earlier.getOrDefault(other, counters), counters), counters, threadGroups);
            }
        }
    }

    private void countOther(ServerCounters before, ServerCounters after, int threadGroups) {
        othersRequests += after.sessionsTotal() - before.sessionsTotal();
        if (kind == Finding.SLOW) {
            others = others.plus(times(before, after, threadGroups));
        }
    }

    /**
     * Takes the change that is withheld now. As the reason for a spell, errors outweigh latency, and latency all else.
     */
    void follow(WithheldChange now) {
        if (now.isForErrors() || (now.isForLatency() && !change.isForErrors())) {
            change = now;
        }
        now.weights()
                .filter(weights -> lowest.map(weights::isBelow).orElse(true))
                .ifPresent(weights -> lowest = Optional.of(weights));
    }

    WithheldAction action() {
        return change.action();
    }

    /** Counters begin anew after a reload or {@code clear counters all}. */
    private static ServerCounters base(ServerCounters before, ServerCounters after) {
        return after.sessionsTotal() < before.sessionsTotal()
                        || after.faults().failed() < before.faults().failed()
                ? ServerCounters.NONE
                : before;
    }

    private static ResponseTimes times(ServerCounters before, ServerCounters after, int threadGroups) {
        return after.addTo(ResponseCounts.NONE, before, false, threadGroups).times();
    }

    /** Lets the figures include all that has been counted. */
    void extendTo(Instant now) {
        observation = at(now);
    }

    Observation observation() {
        return observation;
    }

    private Observation at(Instant now) {
        double seconds = Math.max(0, Duration.between(began, now).toMillis()) / 1e3;
        return new Observation(
                kind,
                Progress.ONGOING,
                server,
                began,
                seconds,
                Math.max(0, requests),
                failed,
                retries,
                millis(own),
                millis(others),
                reason(),
                Optional.of(change.action()),
                lowest,
                Optional.of(Math.max(0, othersRequests)));
    }

    /** A slow spell's means say more than the first few responses, on which the weight was lowered. */
    private String reason() {
        return millis(own)
                .filter(_ -> change.isForLatency())
                .flatMap(mean -> millis(others).map(rest -> "latency " + mean + " ms, the others " + rest + " ms"))
                .orElseGet(() -> PrintableText.line(change.why(), 200));
    }

    private static Optional<Long> millis(ResponseTimes times) {
        return times.responses() == 0
                ? Optional.empty()
                : Optional.of(Math.max(0, Math.round(1e3 * times.seconds() / times.responses())));
    }
}
