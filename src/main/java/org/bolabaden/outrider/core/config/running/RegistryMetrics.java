package org.bolabaden.outrider.core.config.running;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import org.bolabaden.outrider.support.observe.Version;

/**
 * Registers the metrics {@code outrider_build_info}, {@code outrider_registry_loads_total{result}},
 * {@code outrider_registry_last_good_timestamp_seconds} and {@code outrider_registry_serving_last_good}.
 */
public final class RegistryMetrics {
    private RegistryMetrics() {}

    public static void register(RegistryReloader reloader, MeterRegistry meters) {
        Gauge.builder("outrider.build.info", () -> 1)
                .description("Always 1; Outrider's version is in the label.")
                .tag("version", Version.number())
                .register(meters);
        loads(meters, reloader, "success", RegistryReloader::loads);
        loads(meters, reloader, "failure", RegistryReloader::rejections);
        loads(meters, reloader, "held", RegistryReloader::holds);
        Gauge.builder(
                        "outrider.registry.serving.last.good",
                        reloader,
                        source -> source.error().isPresent() ? 1 : 0)
                .description(
                        "1 while an earlier services.yaml serves, because the files are broken, unconfirmed or rolled back.")
                .register(meters);
        Gauge.builder(
                        "outrider.registry.last.good.timestamp",
                        reloader,
                        source -> source.running().at().toEpochMilli() / 1e3)
                .baseUnit("seconds")
                .description("When the running services.yaml took effect, in seconds since 1970.")
                .register(meters);
    }

    private static void loads(
            MeterRegistry meters,
            RegistryReloader reloader,
            String result,
            java.util.function.ToLongFunction<RegistryReloader> count) {
        FunctionCounter.builder("outrider.registry.loads", reloader, source -> (double) count.applyAsLong(source))
                .description("Readings of services.yaml, by result.")
                .tag("result", result)
                .register(meters);
    }
}
