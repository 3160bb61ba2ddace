package org.bolabaden.outrider.features.fleet.docker;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the containers that were removed while the rest of their Compose project runs, as by an updater that then fails
 * to create the new one. Not thread-safe.
 */
final class RemovedComposeContainerDetector {
    // An updater removes a container as soon as it has stopped. A later removal is a person's decision.
    private static final Duration AT_ONCE = Duration.ofSeconds(15);
    private static final String PROJECT = "com.docker.compose.project";
    private static final String SERVICE = "com.docker.compose.service";
    private static final int MAX_REMEMBERED = 1_000;

    private final Map<Container, Instant> stopped = new HashMap<>();
    private final List<Container> vanished = new ArrayList<>();
    private List<Container> ran = List.of();

    /**
     * Takes Docker's list of all containers, and returns the name of each vanished one by what its labels asked for.
     */
    Map<String, String> listed(JsonNode list, List<Container> running, Instant now) {
        Set<List<String>> active = roles(running.stream());
        ran.stream().filter(one -> !active.contains(role(one))).forEach(one -> stopped.put(one, now));
        ran = running.stream()
                .filter(one -> !one.isOneOff() && one.label(PROJECT).isPresent())
                .toList();
        stopped.values().removeIf(at -> now.isAfter(at.plus(AT_ONCE)));
        if (stopped.isEmpty() && vanished.isEmpty()) {
            return Map.of();
        }
        Set<List<String>> existing = roles(list.valueStream().map(ContainerListParser::container));
        stopped.keySet().stream().filter(one -> !existing.contains(role(one))).forEach(vanished::add);
        vanished.forEach(stopped::remove);
        Set<String> projects = projectsInUse(list);
        vanished.removeIf(one -> existing.contains(role(one))
                || one.label(PROJECT).filter(projects::contains).isEmpty());
        vanished.subList(0, Math.max(0, vanished.size() - MAX_REMEMBERED)).clear();
        Map<String, String> byRequest = new HashMap<>();
        vanished.forEach(one -> OutriderLabels.requests(one).forEach(request -> byRequest.put(request, one.place())));
        return Collections.unmodifiableMap(byRequest);
    }

    /** An update that breaks off may leave the other containers created, and not started. */
    private static Set<String> projectsInUse(JsonNode list) {
        return list.valueStream()
                .filter(one -> ContainerState.isRunning(one)
                        || one.path("State").asText().equals("created"))
                .map(ContainerListParser::container)
                .filter(one -> !one.isOneOff())
                .flatMap(one -> one.label(PROJECT).stream())
                .collect(Collectors.toSet());
    }

    private static Set<List<String>> roles(Stream<Container> containers) {
        return containers
                .filter(one -> !one.isOneOff())
                .map(RemovedComposeContainerDetector::role)
                .collect(Collectors.toSet());
    }

    /** A successor has the same role, even if its labels ask for other names. */
    private static List<String> role(Container container) {
        return List.of(
                container.label(PROJECT).orElse(""), container.label(SERVICE).orElse(container.place()));
    }
}
