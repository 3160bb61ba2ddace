package org.bolabaden.outrider.features.fleet.docker;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Remembers the containers that ended with an error and were removed at once, as those with {@code --rm} are. Docker's
 * list cannot tell them from containers that their owner has removed. Each is remembered until another container asks
 * for the same. Not thread-safe.
 */
final class AutoRemovedContainerCrashes {
    // A later removal is a person's response to the crash.
    private static final Duration AT_ONCE = Duration.ofSeconds(3);
    // A list may lack a container before the event of its end has been read.
    private static final Duration EVENTS_LAG = Duration.ofSeconds(30);
    // Without a signal from Docker, 137 is the kernel's kill for lack of memory.
    private static final Set<Integer> CLEAN_ENDS = Set.of(0, 130, 143);
    // A program that runs this long after a signal has survived it.
    private static final Duration SURVIVED = Duration.ofMinutes(5);
    private static final int MAX = 1_000;

    private final Map<String, Seen> ran = new HashMap<>();
    private final Map<String, Crash> recent = new HashMap<>();
    private final Map<String, Instant> signalled = new HashMap<>();
    private final LinkedHashMap<String, ContainerState> byRequest = new LinkedHashMap<>();

    private record Seen(Container container, Instant at) {}

    private record Crash(Container container, int code, Instant at) {}

    void signalled(String name, Instant now) {
        signalled.put(name, now);
        recent.remove(name);
    }

    /** Records the container's end. Returns true for a crash, after which a new list is needed. */
    boolean died(String name, int code, Instant now) {
        Seen last = ran.get(name);
        if (signalled.remove(name) != null
                || last == null
                || last.container().isOneOff()
                || CLEAN_ENDS.contains(code)) {
            return false;
        }
        recent.put(name, new Crash(last.container(), code, now));
        return true;
    }

    /**
     * Takes Docker's list of all containers, and returns the state of each request that only a removed crash has made.
     *
     * @param listed the requests of the containers in the list
     */
    Map<String, ContainerState> listed(JsonNode list, List<Container> running, Set<String> listed, Instant now) {
        Instant lastList =
                ran.values().stream().map(Seen::at).max(Instant::compareTo).orElse(now);
        ran.values().removeIf(seen -> seen.at().plus(EVENTS_LAG).isBefore(lastList));
        running.forEach(one -> ran.put(one.place(), new Seen(one, now)));
        signalled.values().removeIf(at -> now.isAfter(at.plus(SURVIVED)));
        Map<String, String> states = new HashMap<>();
        list.forEach(one ->
                states.put(ContainerListParser.name(one), one.path("State").asText()));
        // A container that Docker restarts is never removed by Docker.
        recent.entrySet()
                .removeIf(crash -> now.isAfter(crash.getValue().at().plus(AT_ONCE))
                        || "restarting".equals(states.get(crash.getKey())));
        recent.forEach((name, crash) -> {
            if (states.getOrDefault(name, "removing").equals("removing")) {
                remember(name, crash);
            }
        });
        byRequest.keySet().removeAll(listed);
        return Map.copyOf(byRequest);
    }

    private void remember(String name, Crash crash) {
        ContainerState state = new ContainerState(
                ContainerState.Kind.CRASHED,
                "",
                "Docker says that " + name + " exited with code " + crash.code() + ", and has removed it");
        OutriderLabels.requests(crash.container()).forEach(request -> byRequest.put(request, state));
        while (byRequest.size() > MAX) {
            byRequest.pollFirstEntry();
        }
    }
}
