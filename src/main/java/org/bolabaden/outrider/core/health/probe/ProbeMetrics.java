package org.bolabaden.outrider.core.health.probe;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.stream.DoubleStream;
import org.bolabaden.outrider.core.config.Backend;

/**
 * Counts checks: {@code outrider_probes_total{type,outcome}}, {@code outrider_probe_failures_total{type,reason}} and
 * the histograms {@code outrider_probe_duration_seconds{type}} and {@code outrider_probe_lateness_seconds}. Each meter
 * is looked up in the registry once, since this runs for every check.
 */
public final class ProbeMetrics {
    private final MeterRegistry meters;
    private final Map<String, OfType> types = new ConcurrentHashMap<>();
    private final Timer lateness;
    private final BiConsumer<Backend, ProbeResult> counted;

    /** The meters of one kind of check. */
    private final class OfType {
        private final String type;
        private final Timer durations;
        private final Counter passed;
        private final Counter failed;
        private final Map<FailureReason.Kind, Counter> reasons = new ConcurrentHashMap<>();

        private OfType(String type) {
            this.type = type;
            this.durations = histogram("outrider.probe.duration", "How long checks took, from start to outcome.")
                    .tag("type", type)
                    .register(meters);
            this.passed = outcome("success");
            this.failed = outcome("failure");
        }

        private void count(ProbeResult result) {
            durations.record(result.timings().total(), TimeUnit.NANOSECONDS);
            if (result.failure().isPresent()) {
                failed.increment();
                reasons.computeIfAbsent(result.failure().get().kind(), this::reason)
                        .increment();
            } else {
                passed.increment();
            }
        }

        private Counter outcome(String outcome) {
            return Counter.builder("outrider.probes")
                    .description("Checks made, by kind and outcome.")
                    .tags("type", type, "outcome", outcome)
                    .register(meters);
        }

        private Counter reason(FailureReason.Kind reason) {
            return Counter.builder("outrider.probe.failures")
                    .description("Failed checks, by kind and reason.")
                    .tags("type", type, "reason", reason.word())
                    .register(meters);
        }
    }

    /**
     * Creates the metrics. The meters of a kind of check appear with its first result.
     *
     * @param counted gets each result too; must be quick
     */
    public ProbeMetrics(MeterRegistry meters, BiConsumer<Backend, ProbeResult> counted) {
        this.counted = counted;
        this.meters = meters;
        this.lateness = histogram(
                        "outrider.probe.lateness", "Delay between the scheduled and the actual start of health checks.")
                .register(meters);
    }

    /** Counts the result of a backend's check. */
    public void onResult(Backend backend, ProbeResult result) {
        counted.accept(backend, result);
        types.computeIfAbsent(backend.check().type(), OfType::new).count(result);
    }

    /** Records how many nanoseconds after its due time a check started. */
    public void onStart(long lateNanos) {
        lateness.record(Math.max(0, lateNanos), TimeUnit.NANOSECONDS);
    }

    /**
     * Builds a histogram whose buckets span a check on a quiet LAN (0.5 ms), the default timeout (500 ms) and the
     * longest timeout (60 s).
     */
    private static Timer.Builder histogram(String name, String description) {
        return Timer.builder(name)
                .description(description)
                .serviceLevelObjectives(
                        DoubleStream.of(0.5, 1, 2.5, 5, 10, 25, 50, 100, 250, 500, 1_000, 2_500, 10_000, 60_000)
                                .mapToObj(millis -> Duration.ofNanos(Math.round(millis * 1e6)))
                                .toArray(Duration[]::new));
    }
}
