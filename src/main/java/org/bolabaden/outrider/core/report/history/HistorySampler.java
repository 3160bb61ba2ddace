package org.bolabaden.outrider.core.report.history;

import static org.bolabaden.outrider.core.report.history.HistorySamplingPolicy.INTERVAL;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.bolabaden.outrider.core.config.Stage;
import org.bolabaden.outrider.support.events.Condition;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.EventLog;
import org.bolabaden.outrider.support.observe.PeriodicWorker;
import org.bolabaden.outrider.support.observe.Traffic;

/**
 * Gives the {@link History} a sample of the node every few seconds. It has no heartbeat, since a disk that hangs is no
 * reason to restart the process that manages the proxies.
 */
public final class HistorySampler implements Stage {
    private final History history;
    private final Supplier<History.Sample> samples;
    private final Supplier<Map<String, Traffic>> totals;
    private final InstantSource clock;
    private final PeriodicWorker worker;
    private final AtomicInteger quietIterations = new AtomicInteger();
    // Only the worker's thread uses the next three fields.
    private boolean begun;
    private Optional<History.Sample> lastHealthy = Optional.empty();
    private Optional<Instant> skippedUntil = Optional.empty();

    /** @param totals supplies the requests that each service has had */
    public HistorySampler(
            History history,
            Supplier<History.Sample> samples,
            Supplier<Map<String, Traffic>> totals,
            EventLog log,
            InstantSource clock) {
        this.history = history;
        this.samples = samples;
        this.totals = totals;
        this.clock = clock;
        log.witness(_ -> quietIterations.set(0));
        worker = new PeriodicWorker(
                "history",
                Duration.ofMinutes(5),
                INTERVAL,
                Duration.ofSeconds(1),
                this::iterate,
                bug -> log.emit(Event.warn("internal_fault").reason("history: " + bug)));
    }

    @Override
    public void start() {
        worker.start();
    }

    /** Takes a sample if one is due, and returns the pause until the next iteration. */
    Duration iterate() {
        if (!begun) {
            begun = true;
            history.clearUnfinished();
            // The first sample waits, so that the first health checks run before it.
            return INTERVAL.dividedBy(2);
        }
        int quiet = quietIterations.incrementAndGet();
        HistorySamplingPolicy.Step step = lastHealthy
                .map(last -> HistorySamplingPolicy.whileHealthy(quiet, last.backends()))
                .orElse(HistorySamplingPolicy.Step.SAMPLE);
        if (step == HistorySamplingPolicy.Step.SAMPLE) {
            return HistorySamplingPolicy.afterSample(takeSample().backends());
        }
        if (step == HistorySamplingPolicy.Step.COUNT_TRAFFIC) {
            history.countTraffic(totals.get(), clock.instant());
        }
        skippedUntil = Optional.of(clock.instant());
        return INTERVAL;
    }

    History.Sample takeSample() {
        // The skipped time counts as healthy, so that a fault which this sample finds is not dated back into it.
        skippedUntil.ifPresent(until -> lastHealthy.ifPresent(last -> history.lasted(last, until)));
        skippedUntil = Optional.empty();
        History.Sample sample = samples.get();
        history.record(sample, totals.get(), clock.instant());
        lastHealthy = Optional.of(sample)
                .filter(seen ->
                        seen.overview().causes().stream().allMatch(cause -> cause.condition() == Condition.WELL));
        return sample;
    }

    @Override
    public void close() {
        worker.close();
        history.close();
    }
}
