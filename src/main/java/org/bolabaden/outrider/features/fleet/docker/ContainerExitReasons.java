package org.bolabaden.outrider.features.fleet.docker;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Remembers why containers have ended with an error. Docker's list tells neither of a lack of memory nor of a failed
 * start, so each such container is inspected once. Not thread-safe.
 */
final class ContainerExitReasons {

    /** A host may have thousands of old containers, and the next event must not wait for them all. */
    private static final int MAX_AT_ONCE = 20;

    private final Map<String, JsonNode> byExit = new HashMap<>();
    private Set<String> ranLast = Set.of();

    /**
     * Inspects the containers that have newly ended, those first that ran at the last call.
     *
     * @param inspect gives {@code State} of {@code docker inspect} for a container's id
     */
    void follow(JsonNode list, Function<String, JsonNode> inspect) {
        byExit.keySet()
                .retainAll(list.valueStream()
                        .filter(ContainerState::needsDetails)
                        .map(ContainerExitReasons::exit)
                        .collect(Collectors.toSet()));
        list.valueStream()
                .filter(listed -> ContainerState.needsDetails(listed) && !byExit.containsKey(exit(listed)))
                .sorted(Comparator.comparing(listed -> !ranLast.contains(id(listed))))
                .limit(MAX_AT_ONCE)
                .forEach(listed -> byExit.put(exit(listed), inspect.apply(id(listed))));
        ranLast = list.valueStream()
                .filter(ContainerState::isRunning)
                .map(ContainerExitReasons::id)
                .collect(Collectors.toSet());
    }

    /** Returns the details of an entry of Docker's list, or a missing node. */
    JsonNode of(JsonNode listed) {
        return byExit.getOrDefault(exit(listed), MissingNode.getInstance());
    }

    private static String id(JsonNode listed) {
        return listed.path("Id").asText();
    }

    private static String exit(JsonNode listed) {
        return id(listed) + " " + listed.path("State").asText() + " " + ContainerState.exitCode(listed);
    }
}
