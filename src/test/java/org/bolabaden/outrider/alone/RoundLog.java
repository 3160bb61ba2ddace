package org.bolabaden.outrider.alone;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/** The clock of a round, and what has happened to all its backends. */
final class RoundLog {
    final Scenario scenario;
    final List<Span> reloads = new ArrayList<>();
    final List<Span> stalls = new ArrayList<>();
    final List<Span> pauses = new CopyOnWriteArrayList<>();
    final List<Status> statuses = new CopyOnWriteArrayList<>();
    final List<JsonNode> events;
    private final Instant began = Instant.now();
    private final long beganNanos = System.nanoTime();
    /** From then on all servers are healthy, and Outrider runs. */
    double calmAt = Double.POSITIVE_INFINITY;

    double stoppedAt = Double.POSITIVE_INFINITY;

    Optional<Scenario.Kill> kill = Optional.empty();
    /** The round ends early if our HAProxy dies. */
    OptionalDouble crashedAt = OptionalDouble.empty();

    record Span(double from, double to) {
        boolean overlaps(double begin, double end) {
            return from <= end && to >= begin;
        }
    }

    /** A response of {@code /api/v1/overview}. */
    record Status(double at, JsonNode overview) {
        Stream<JsonNode> faultsOf(String service) {
            return overview.path("causes")
                    .valueStream()
                    .filter(cause -> cause.path("condition").asText().matches("down|trouble"))
                    .filter(cause -> cause.at("/about/service").asText().equals(service) || takesDown(cause, service));
        }

        static boolean takesDown(JsonNode cause, String service) {
            return cause.path("down")
                    .valueStream()
                    .anyMatch(name -> name.asText().equals(service));
        }
    }

    RoundLog(Scenario scenario, List<JsonNode> events) {
        this.scenario = scenario;
        this.events = events;
    }

    double now() {
        return (System.nanoTime() - beganNanos) / 1e9;
    }

    double timeOf(JsonNode event) {
        return Duration.between(began, Instant.parse(event.path("ts").asText())).toMillis() / 1e3;
    }

    /** Returns the time in the stories, which stands still during a stall. */
    double storyTime() {
        return now()
                - stalls.stream()
                        .mapToDouble(stall -> stall.to() - stall.from())
                        .sum();
    }

    boolean paused(double from, double to) {
        return machinePaused(from, to) || stalled(from, to);
    }

    boolean machinePaused(double from, double to) {
        return pauses.stream().anyMatch(pause -> pause.overlaps(from, to));
    }

    boolean stalled(double from, double to) {
        return stalls.stream().anyMatch(stall -> stall.overlaps(from, to));
    }

    boolean reloaded(double from, double to) {
        return reloads.stream().anyMatch(reload -> reload.overlaps(from, to));
    }
}
