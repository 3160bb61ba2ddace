package org.bolabaden.outrider.fleet.docker;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds the containers that are paused or in a crash loop, so that an alert from any node can say so. Not thread-safe.
 */
public final class StuckContainerDetector {
    // These entries of a node's report are no route's key, so earlier releases ignore them.
    private static final String PAUSED = ":paused ";
    private static final String LOOPING = ":looping ";
    private static final int CRASHES_OF_A_LOOP = 3;
    // Docker waits at most a minute between two restarts.
    private static final Duration REMEMBERED = Duration.ofMinutes(3);

    private final List<Crash> crashes = new ArrayList<>();

    private record Crash(String container, Instant at) {}

    /** Says what a node's report has about one of its containers. */
    public static Optional<String> description(String container, Set<String> report) {
        if (report.contains(PAUSED + container)) {
            return Optional.of("is paused");
        }
        return Optional.of("is in a crash loop").filter(_ -> report.contains(LOOPING + container));
    }

    void crashed(String container, Instant now) {
        crashes.add(new Crash(container, now));
    }

    /** Takes Docker's list of all containers, and returns the entries for this node's report. */
    Set<String> listed(JsonNode list, Instant now) {
        crashes.removeIf(crash -> now.isAfter(crash.at().plus(REMEMBERED)));
        return list.valueStream()
                .filter(ContainerState::isRunning)
                .flatMap(one ->
                        entry(ContainerListParser.name(one), one.path("State").asText()).stream())
                .collect(Collectors.toSet());
    }

    private Optional<String> entry(String name, String state) {
        if (state.equals("paused")) {
            return Optional.of(PAUSED + name);
        }
        long count =
                crashes.stream().filter(crash -> crash.container().equals(name)).count();
        return Optional.of(LOOPING + name).filter(_ -> state.equals("restarting") || count >= CRASHES_OF_A_LOOP);
    }
}
