package org.bolabaden.outrider.core.haproxy;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongConsumer;
import org.bolabaden.outrider.core.haproxy.sync.ReconcileMetricsListener;
import org.bolabaden.outrider.core.haproxy.traffic.PassiveCheckSignal;

/**
 * The reconcile loop's metrics for Prometheus: {@code outrider_haproxy_up},
 * {@code outrider_haproxy_commands_total{result}}, {@code outrider_haproxy_drift_total},
 * {@code outrider_haproxy_suspicions_total{signal}}, {@code outrider_haproxy_reloads_total{result}} and the histogram
 * {@code outrider_apply_seconds} (from verdict to proven).
 */
public final class HaproxyMetrics implements ReconcileMetricsListener {
    private final AtomicBoolean up = new AtomicBoolean();
    private final Counter accepted;
    private final Counter refused;
    private final Counter reloaded;
    private final Counter notReloaded;
    private final Counter drift;
    private final Timer applied;
    private final LongConsumer proven;
    private final Map<PassiveCheckSignal, Counter> suspicions = new EnumMap<>(PassiveCheckSignal.class);

    /**
     * Registers all meters except {@code outrider_haproxy_up}.
     *
     * @param proven receives the number of each plan that HAProxy is proven to follow; must be quick
     */
    public HaproxyMetrics(MeterRegistry registry, LongConsumer proven) {
        this.proven = proven;
        String commands = "Commands sent to HAProxy's runtime socket, by result.";
        accepted = counter(registry, "outrider.haproxy.commands", commands, "result", "success");
        refused = counter(registry, "outrider.haproxy.commands", commands, "result", "failure");
        String reloads = "Reloads of HAProxy, by result; success means that the new worker was verified.";
        reloaded = counter(registry, "outrider.haproxy.reloads", reloads, "result", "success");
        notReloaded = counter(registry, "outrider.haproxy.reloads", reloads, "result", "failure");
        drift = counter(
                registry,
                "outrider.haproxy.drift",
                "HAProxy server settings that were changed outside Outrider and reverted.");
        String help = "Immediate health checks triggered by HAProxy's counters.";
        for (PassiveCheckSignal signal : PassiveCheckSignal.values()) {
            suspicions.put(signal, counter(registry, "outrider.haproxy.suspicions", help, "signal", signal.word()));
        }
        applied = Timer.builder("outrider.apply")
                .description("Time from a change of a backend's health until HAProxy has applied it.")
                .serviceLevelObjectives(
                        Duration.ofNanos(500_000),
                        Duration.ofMillis(1),
                        Duration.ofMillis(2),
                        Duration.ofMillis(3),
                        Duration.ofMillis(4),
                        Duration.ofMillis(5),
                        Duration.ofMillis(10),
                        Duration.ofMillis(25),
                        Duration.ofMillis(100),
                        Duration.ofSeconds(1))
                .register(registry);
    }

    /** Registers {@code outrider_haproxy_up}. It is separate because a 0 would be a false alert without a HAProxy. */
    public void registerUp(MeterRegistry registry) {
        Gauge.builder("outrider.haproxy.up", up, flag -> flag.get() ? 1 : 0)
                .description("1 while HAProxy answers on its runtime socket.")
                .register(registry);
    }

    private static Counter counter(MeterRegistry registry, String name, String description, String... tags) {
        return Counter.builder(name).description(description).tags(tags).register(registry);
    }

    /** Counts a sign in HAProxy's counters that triggered a check of a backend. */
    public void suspected(PassiveCheckSignal signal) {
        Objects.requireNonNull(suspicions.get(signal)).increment();
    }

    @Override
    public void up() {
        up.set(true);
    }

    @Override
    public void down() {
        up.set(false);
    }

    @Override
    public void commands(int done, int failed) {
        accepted.increment(done);
        refused.increment(failed);
    }

    @Override
    public void drift(int settings) {
        drift.increment(settings);
    }

    @Override
    public void applied(long sequence, Duration sinceCause, int commands) {
        proven.accept(sequence);
        // Record the time to apply a plan only if commands were needed and HAProxy was up. Other cases would distort
        // the latency metric.
        if (commands > 0 && up.get()) {
            applied.record(sinceCause);
        }
    }

    /** Counts a reload, by whether it is proven that HAProxy runs the new file. */
    public void reloaded(boolean proven) {
        (proven ? reloaded : notReloaded).increment();
    }
}
