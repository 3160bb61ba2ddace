package org.bolabaden.outrider.features.fleet.docker;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Finds the containers that are paused or in a crash loop, so that an alert from any node can say so. Not thread-safe.
 */
final class StuckContainerDetector {
    private static final int CRASHES_OF_A_LOOP = 3;
    // Docker waits at most a minute between two restarts.
    private static final Duration REMEMBERED = Duration.ofMinutes(3);

    private final List<Crash> crashes = new ArrayList<>();

    private record Crash(String container, Instant at) {}

    void crashed(String container, Instant now) {
        crashes.add(new Crash(container, now));
    }

    /** Takes Docker's list of all containers, and returns those that are stuck. */
    ContainerConditions listed(JsonNode list, Instant now) {
        crashes.removeIf(crash -> now.isAfter(crash.at().plus(REMEMBERED)));
        Set<String> paused = new HashSet<>();
        Set<String> looping = new HashSet<>();
        list.valueStream().filter(ContainerState::isRunning).forEach(one -> {
            String name = ContainerListParser.name(one);
            String state = one.path("State").asText();
            if (state.equals("paused")) {
                paused.add(name);
            } else if (state.equals("restarting") || crashesOf(name) >= CRASHES_OF_A_LOOP) {
                looping.add(name);
            }
        });
        return new ContainerConditions(Set.of(), paused, looping);
    }

    private long crashesOf(String name) {
        return crashes.stream().filter(crash -> crash.container().equals(name)).count();
    }
}
