package org.bolabaden.outrider.fleet.discovery.passthrough;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.fleet.discovery.links.EdgeWatcher;
import org.bolabaden.outrider.fleet.discovery.links.PassedPortTests;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.observe.Event;
import org.bolabaden.outrider.support.observe.EventSink;
import org.bolabaden.outrider.support.observe.Worker;

/**
 * Tests the connections to the owners, and checks the local containers that have a twin. It has its own thread, because
 * both may wait for dead machines.
 */
final class PassChecks {
    private static final Duration PACE = Duration.ofSeconds(1);
    private static final Duration IDLE = Duration.ofMinutes(1);
    // The worker counts as stuck if one round takes longer. Testing an entry point or a container may take seconds
    // each.
    private static final Duration LONGEST_TURN = Duration.ofMinutes(10);

    private final PassedPortTests tester;
    private final ContainerChecks containers = new ContainerChecks();
    private final Runnable changed;
    private final Worker worker;

    private volatile Optional<Work> work = Optional.empty();
    private volatile PassedPortTests.Results portTests;
    private volatile Set<Endpoint> down = Set.of();

    private record Work(Map<PassedPortTests.Port, PassedPortTests.Request> questions, Set<Endpoint> containers) {}

    PassChecks(Set<PassedPortTests.Port> proven, EdgeWatcher edges, Runnable changed, EventSink events) {
        this.tester = new PassedPortTests(proven, edges, () -> worker().wake());
        this.portTests = new PassedPortTests.Results(proven, Set.of());
        this.changed = changed;
        this.worker = new Worker(
                "discovery-passed",
                LONGEST_TURN,
                PACE,
                Duration.ZERO,
                this::turn,
                bug -> events.emit(Event.error("discovery_fault").reason(bug.toString())));
    }

    void follow(PassPlan plan) {
        Optional<Work> next = Optional.of(new Work(plan.questions(), plan.watchedContainers()));
        if (!next.equals(work)) {
            work = next;
            worker.wake();
        }
    }

    PassedPortTests.Results portTests() {
        return portTests;
    }

    /** The containers that have stopped taking connections. */
    Set<Endpoint> down() {
        return down;
    }

    Worker worker() {
        return worker;
    }

    private Duration turn() {
        return work.map(this::check).orElse(IDLE);
    }

    private Duration check(Work now) {
        PassedPortTests.Results nextPortTests = tester.run(now.questions());
        Set<Endpoint> nextDown = containers.down(now.containers());
        if (!nextPortTests.equals(portTests) || !nextDown.equals(down)) {
            portTests = nextPortTests;
            down = nextDown;
            changed.run();
        }
        return Collections.min(List.of(now.containers().isEmpty() ? IDLE : PACE, tester.pause()));
    }
}
