package org.bolabaden.outrider.features.alerts.send;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.List;

/**
 * {@code outrider_notifications_total{receiver,result}}: attempts that succeeded or failed, and events that were
 * dropped.
 */
public record DeliveryCounts(MeterRegistry meters) {
    private static final List<String> RESULTS = List.of("success", "failure", "dropped");

    /** Creates a receiver's counters at zero. */
    void begin(String receiver) {
        RESULTS.forEach(result -> counter(receiver, result));
    }

    /** Removes the counters of a receiver that is no longer configured. */
    void end(String receiver) {
        RESULTS.forEach(result -> meters.remove(counter(receiver, result)));
    }

    void delivered(String receiver) {
        counter(receiver, "success").increment();
    }

    void failed(String receiver) {
        counter(receiver, "failure").increment();
    }

    void dropped(String receiver, long events) {
        counter(receiver, "dropped").increment((double) events);
    }

    private Counter counter(String receiver, String result) {
        return Counter.builder("outrider.notifications")
                .description("Alert delivery attempts by result, and events dropped from a full alert queue.")
                .tag("receiver", receiver)
                .tag("result", result)
                .register(meters);
    }
}
