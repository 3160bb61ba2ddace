package org.bolabaden.outrider.features.fleet.docker;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Remembers the stopped containers that {@code docker container prune} or {@code docker system prune} has removed,
 * since no person has chosen them. Docker tells of a prune only after its removals, and does not name them. Not
 * thread-safe.
 */
final class PrunedContainers {
    // A container that is removed this soon after its stop was stopped for that, as by 'compose down'.
    private static final Duration STOPPED_FOR_IT = Duration.ofSeconds(15);
    // By Docker's clock, the event of a prune follows its last removal within a millisecond. After a removal by another
    // command it takes 180 ms or more. A removal itself may take seconds.
    private static final Duration AFTER_THE_LAST = Duration.ofMillis(100);
    private static final Duration BETWEEN_REMOVALS = Duration.ofSeconds(5);
    private static final int MAX = 1_000;

    private Map<String, Stopped> stopped = Map.of();
    private final List<Container> lastRemovals = new ArrayList<>();
    private Instant removedAt = Instant.MIN;
    private Instant destroyedAt = Instant.MIN;
    private boolean listedBefore;
    private final LinkedHashMap<String, ContainerState> byRequest = new LinkedHashMap<>();

    private record Stopped(Container container, Instant since) {}

    /**
     * Takes Docker's list of all containers.
     *
     * @param requests the requests of the containers in the list
     */
    void listed(JsonNode list, Set<String> requests, Instant now) {
        Map<String, Stopped> gone = new HashMap<>(stopped);
        stopped = new HashMap<>();
        for (JsonNode listed : list) {
            Stopped known = gone.remove(ContainerListParser.name(listed));
            if (!ContainerState.isRunning(listed)) {
                stopped.put(
                        ContainerListParser.name(listed),
                        known != null
                                ? known
                                : new Stopped(ContainerListParser.container(listed), listedBefore ? now : Instant.MIN));
            }
        }
        listedBefore = true;
        if (!gone.isEmpty()) {
            removed(gone.values(), now);
        }
        lastRemovals.removeIf(one -> OutriderLabels.requests(one).anyMatch(requests::contains));
        byRequest.keySet().removeAll(requests);
    }

    private void removed(Collection<Stopped> gone, Instant now) {
        if (now.isAfter(removedAt.plus(BETWEEN_REMOVALS)) || lastRemovals.size() > MAX) {
            lastRemovals.clear();
        }
        removedAt = now;
        gone.stream()
                .filter(one -> now.isAfter(one.since().plus(STOPPED_FOR_IT))
                        && !one.container().isOneOff())
                .forEach(one -> lastRemovals.add(one.container()));
    }

    /** Takes the time of Docker's event of a removal. */
    void destroyed(Instant at) {
        destroyedAt = at;
    }

    /** Takes Docker's event of a prune that has ended at that time. */
    void pruned(Instant at) {
        if (!at.isAfter(destroyedAt.plus(AFTER_THE_LAST)) && !at.isAfter(removedAt.plus(BETWEEN_REMOVALS))) {
            lastRemovals.forEach(this::remember);
        }
        lastRemovals.clear();
    }

    private void remember(Container container) {
        ContainerState state = new ContainerState(
                ContainerState.Kind.STOPPED,
                "",
                "its stopped container " + container.place() + " was removed by a prune",
                ContainerState.Detail.PRUNED);
        OutriderLabels.requests(container).forEach(request -> byRequest.put(request, state));
        while (byRequest.size() > MAX) {
            byRequest.pollFirstEntry();
        }
    }

    /** Returns the state of each request that only a pruned container has made. */
    Map<String, ContainerState> byRequest() {
        return byRequest;
    }
}
