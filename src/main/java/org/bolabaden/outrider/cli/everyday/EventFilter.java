package org.bolabaden.outrider.cli.everyday;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Selects the events that the user asked for, from the JSON of the API.
 *
 * @param level the lowest level to show: {@code info}, {@code warn} or {@code error}
 * @param services the services to show; empty means all
 * @param events the event names to show; empty means all
 * @param since the earliest time to show; empty means all remembered events
 */
record EventFilter(String level, Set<String> services, Set<String> events, Optional<Instant> since) {
    private static final List<String> LEVELS = List.of("info", "warn", "error");

    EventFilter {
        services = Set.copyOf(services);
        events = Set.copyOf(events);
    }

    boolean shows(JsonNode event) {
        return LEVELS.indexOf(event.path("level").asText()) >= LEVELS.indexOf(level)
                && (services.isEmpty()
                        || services.contains(event.path("service").asText()))
                && (events.isEmpty() || events.contains(event.path("event").asText()))
                && since.filter(first ->
                                Instant.parse(event.path("ts").asText()).isBefore(first))
                        .isEmpty();
    }

    /** Returns whether the filter excludes any events. */
    boolean isNarrow() {
        return LEVELS.indexOf(level) > 0 || !services.isEmpty() || !events.isEmpty() || since.isPresent();
    }
}
