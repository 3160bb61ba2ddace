package org.bolabaden.outrider.features.fleet.discovery.passthrough;

import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.PassthroughPortProber;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.TraefikReachabilityMonitor;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.EventSink;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.observe.PeriodicWorker;
import org.bolabaden.outrider.support.time.Deadline;

/**
 * Tests the connections to the owners, and checks the relays and the local containers that have a copy. It has its own
 * thread, because it may wait for dead machines.
 */
final class PassthroughConnectivityProber {
    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final Duration IDLE = Duration.ofMinutes(1);
    // The worker counts as stuck if one round takes longer. Testing an entry point or a container may take seconds
    // each.
    private static final Duration MAX_ITERATION = Duration.ofMinutes(10);

    private final PassthroughPortProber portProber;
    private final TraefikReachabilityMonitor reachability;
    private final LocalContainerTcpChecks containers;
    private final Runnable changed;
    private final PeriodicWorker worker;

    private volatile Optional<Work> work = Optional.empty();
    private volatile PassthroughPortProber.Results portTests;
    private volatile Set<Endpoint> down = Set.of();
    private volatile Set<Endpoint> listening;

    // Only the worker's thread uses this field.
    private Deadline allRelaysDue = Deadline.after(IDLE);

    private record Work(
            Map<PassthroughPortProber.Port, PassthroughPortProber.Request> requests,
            Set<Endpoint> containers,
            Set<Endpoint> relays) {}

    PassthroughConnectivityProber(
            Set<PassthroughPortProber.Port> proven,
            Set<Endpoint> listening,
            TraefikReachabilityMonitor reachability,
            Runnable changed,
            EventSink events) {
        this.portProber = new PassthroughPortProber(proven, reachability, () -> worker().wake());
        this.reachability = reachability;
        this.containers = new LocalContainerTcpChecks(reachability::connects);
        this.portTests = new PassthroughPortProber.Results(proven, Set.of());
        this.listening = listening;
        this.changed = changed;
        this.worker = new PeriodicWorker(
                "discovery-passed",
                MAX_ITERATION,
                INTERVAL,
                Duration.ZERO,
                this::iterate,
                bug -> events.emit(Event.error("discovery_fault").reason(bug.toString())));
    }

    void follow(PassthroughPlan plan) {
        Optional<Work> next = Optional.of(new Work(plan.allRequests(), plan.watchedContainers(), plan.watchedRelays()));
        if (!next.equals(work)) {
            work = next;
            worker.wake();
        }
    }

    PassthroughPortProber.Results portTests() {
        return portTests;
    }

    /** The containers that have stopped taking connections. */
    Set<Endpoint> down() {
        return down;
    }

    Set<Endpoint> listening() {
        return listening;
    }

    PeriodicWorker worker() {
        return worker;
    }

    private Duration iterate() {
        return work.map(this::check).orElse(IDLE);
    }

    private Duration check(Work current) {
        Set<Endpoint> nextListening = listeningAmong(current.relays());
        PassthroughPortProber.Results nextPortTests = portProber.run(current.requests());
        Set<Endpoint> nextDown = containers.down(current.containers());
        if (!nextPortTests.equals(portTests) || !nextDown.equals(down) || !nextListening.equals(listening)) {
            portTests = nextPortTests;
            down = nextDown;
            listening = nextListening;
            changed.run();
        }
        boolean idle = current.containers().isEmpty() && nextListening.equals(current.relays());
        return Collections.min(List.of(idle ? IDLE : INTERVAL, portProber.pause()));
    }

    /** A relay that has answered is seldom asked again: the tests of the PROXY hop notice a HAProxy that has ended. */
    private Set<Endpoint> listeningAmong(Set<Endpoint> relays) {
        Set<Endpoint> known = allRelaysDue.hasPassed() ? Set.of() : listening;
        if (known.isEmpty()) {
            allRelaysDue = Deadline.after(IDLE);
        }
        return relays.stream()
                .filter(relay -> known.contains(relay) || reachability.connects(relay))
                .collect(Collectors.toSet());
    }

    /**
     * Connects to this node's containers that have a copy, since Traefik keeps the router of a container that has stopped
     * listening. A container that was never reached is never down: Outrider may have no way into its network. It blocks,
     * and is not thread-safe.
     */
    static final class LocalContainerTcpChecks {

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
                    .filter(one ->
                            one.getValue().everReached() && !one.getValue().reached())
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
}
