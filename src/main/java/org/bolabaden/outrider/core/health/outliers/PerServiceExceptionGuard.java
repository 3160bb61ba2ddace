package org.bolabaden.outrider.core.health.outliers;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.EventSink;

/**
 * Keeps an internal error in the work for one service from stopping the others. Confined to the thread of the
 * {@link OutlierDetectionStage}.
 */
final class PerServiceExceptionGuard {
    private static final Duration BETWEEN_REPORTS = Duration.ofMinutes(1);

    private final EventSink events;
    private final Map<ServiceName, Instant> reportedAt = new HashMap<>();

    PerServiceExceptionGuard(EventSink events) {
        this.events = events;
    }

    /**
     * Takes a step for each service. A service whose step throws loses its state, and with that its ejections and
     * lowered weights.
     */
    <T> void forEach(Map<ServiceName, T> states, Instant now, BiConsumer<ServiceName, T> step) {
        reportedAt.values().removeIf(at -> now.isAfter(at.plus(BETWEEN_REPORTS)));
        for (var iterator = states.entrySet().iterator(); iterator.hasNext(); ) {
            Map.Entry<ServiceName, T> entry = iterator.next();
            ServiceName service = entry.getKey();
            try {
                step.accept(service, entry.getValue());
            } catch (RuntimeException bug) {
                iterator.remove();
                if (reportedAt.putIfAbsent(service, now) == null) {
                    events.emit(Event.error("outlier_fault")
                            .service(service.value())
                            .reason(bug.toString()));
                }
            }
        }
    }
}
