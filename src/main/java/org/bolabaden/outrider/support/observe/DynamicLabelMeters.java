package org.bolabaden.outrider.support.observe;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/**
 * Micrometer meters whose series come and go, such as one for each peer. A stage only says how to read the present
 * values from its snapshot. Meters are added and removed on the thread that reads the metrics, so no stage waits for
 * that.
 *
 * <p>Micrometer's own {@code MultiGauge} has no counters, and replaces each meter when its value changes, so that a
 * second reader would miss series.
 */
public final class DynamicLabelMeters {
    private final MeterRegistry registry;
    private final List<Family> families = new ArrayList<>();

    private record Series(Meter meter, AtomicReference<Number> value) {}

    private record Family(
            Supplier<Map<Tags, ? extends Number>> values,
            BiFunction<Tags, AtomicReference<Number>, Meter> register,
            Map<Tags, Series> series) {}

    /** Creates an empty set of meters. No meter is registered before the first {@link #refresh()}. */
    public DynamicLabelMeters(MeterRegistry registry) {
        this.registry = registry;
    }

    /** Adds a gauge without labels, which has no series while its value is empty. */
    public void gauge(String name, String description, Supplier<Optional<? extends Number>> value) {
        gauges(name, description, () -> unlabelled(value.get()));
    }

    /** Adds a gauge for each set of labels that the values have at the time. */
    public synchronized void gauges(String name, String description, Supplier<Map<Tags, ? extends Number>> values) {
        families.add(new Family(
                values,
                (tags, value) -> Gauge.builder(name, value, DynamicLabelMeters::read)
                        .description(description)
                        .tags(tags)
                        .register(registry),
                new HashMap<>()));
    }

    /** Adds a counter without labels, which has no series while its value is empty. */
    public void counter(String name, String description, Supplier<Optional<? extends Number>> value) {
        counters(name, description, () -> unlabelled(value.get()));
    }

    /** Adds a counter for each set of labels that the values have at the time. */
    public synchronized void counters(String name, String description, Supplier<Map<Tags, ? extends Number>> values) {
        families.add(new Family(
                values,
                (tags, value) -> FunctionCounter.builder(name, value, DynamicLabelMeters::read)
                        .description(description)
                        .tags(tags)
                        .register(registry),
                new HashMap<>()));
    }

    /** Reads all values, registers the series that are new, and removes those that are gone. */
    public synchronized void refresh() {
        for (Family family : families) {
            Map<Tags, ? extends Number> now = family.values().get();
            Map.copyOf(family.series()).forEach((known, series) -> {
                if (!now.containsKey(known)) {
                    family.series().remove(known);
                    registry.remove(series.meter());
                }
            });
            now.forEach((tags, value) -> family.series()
                    .computeIfAbsent(tags, first -> register(family, tags, value))
                    .value()
                    .set(value));
        }
    }

    private static Series register(Family family, Tags tags, Number first) {
        AtomicReference<Number> value = new AtomicReference<>(first);
        return new Series(family.register().apply(tags, value), value);
    }

    private static double read(AtomicReference<Number> value) {
        return Objects.requireNonNull(value.get()).doubleValue();
    }

    private static Map<Tags, Number> unlabelled(Optional<? extends Number> value) {
        return value.isPresent() ? Map.of(Tags.empty(), value.get()) : Map.of();
    }
}
