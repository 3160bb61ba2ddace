package org.bolabaden.outrider.features.dns.update;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * The metrics {@code outrider_dns_updates_total{result}}, by the result of each pass over the zone, and
 * {@code outrider_dns_out_of_step}. The series exist only while {@code dns:} is configured.
 */
record DnsMetrics(MeterRegistry meters, BooleanSupplier outOfStep) {
    private static final List<String> RESULTS = List.of("success", "refused", "failure");

    /** Creates the series, starting at 0. */
    void begin() {
        all();
    }

    /** Removes the series. */
    void end() {
        all().forEach(meters::remove);
    }

    /**
     * Counts a pass over the zone.
     *
     * @param result {@code success} if all is as it should be; {@code refused} if a foreign record is in the way or the
     *     address is unknown; or {@code failure}
     */
    void count(String result) {
        counter(result).increment();
    }

    private List<Meter> all() {
        List<Meter> all = new ArrayList<>();
        RESULTS.forEach(result -> all.add(counter(result)));
        all.add(Gauge.builder("outrider.dns.out.of.step", () -> outOfStep.getAsBoolean() ? 1 : 0)
                .description("1 while this node's public records are not as they should be.")
                .register(meters));
        return all;
    }

    private Counter counter(String result) {
        return Counter.builder("outrider.dns.updates")
                .description("Reads of the DNS zone that has this node's public records, by result.")
                .tag("result", result)
                .register(meters);
    }
}
