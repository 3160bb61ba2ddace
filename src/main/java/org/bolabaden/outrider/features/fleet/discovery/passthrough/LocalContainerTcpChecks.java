package org.bolabaden.outrider.features.fleet.discovery.passthrough;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.time.Deadline;

/**
 * Connects to this node's containers that have a copy, since Traefik keeps the router of a container that has stopped
 * listening. A container that was never reached is never down: Outrider may have no way into its network. It blocks,
 * and is not thread-safe.
 */
final class LocalContainerTcpChecks {

    private static final Duration BETWEEN = Duration.ofSeconds(1);
    private static final Duration WHILE_NEVER_REACHED = Duration.ofSeconds(10);

    private final Predicate<Endpoint> connects;
    private final Map<Endpoint, Result> results = new HashMap<>();

    private record Result(boolean everReached, boolean reached, Deadline due) {}

    LocalContainerTcpChecks(Predicate<Endpoint> connects) {
        this.connects = connects;
    }

    /**
     * Checks those of the given containers whose connection check is due, and returns all that are down. Forgets
     * containers that are not given.
     */
    Set<Endpoint> down(Set<Endpoint> containers) {
        results.keySet().retainAll(containers);
        containers.forEach(container -> results.put(container, next(container)));
        return results.entrySet().stream()
                .filter(one -> one.getValue().everReached() && !one.getValue().reached())
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    private Result next(Endpoint container) {
        Result last = results.getOrDefault(container, new Result(false, false, Deadline.now()));
        if (!last.due().hasPassed()) {
            return last;
        }
        boolean reached = connects.test(container) || (last.reached() && connects.test(container));
        boolean ever = reached || last.everReached();
        return new Result(ever, reached, Deadline.after(ever ? BETWEEN : WHILE_NEVER_REACHED));
    }
}
