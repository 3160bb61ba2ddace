package org.bolabaden.outrider.endtoend.writes;

import java.time.Duration;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.bolabaden.outrider.endtoend.rig.ClientResponse;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.endtoend.rig.FleetClient;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.Source;

/** A client that writes to one project through one node until it or the fleet is closed, also while the project is down. */
final class Writer implements AutoCloseable {
    /** Several writes fall into the second that a node may need to hear of a container. */
    private static final Duration MIN_PAUSE = Duration.ofMillis(150);

    private static final Duration MAX_PAUSE = Duration.ofSeconds(1);
    private static final int STEADY = 6;

    private final Project project;
    private final FleetNode node;
    private final AtomicInteger answeredInARow = new AtomicInteger();
    private volatile String lastAnswer = "none";
    private volatile boolean closed;

    Writer(Fleet fleet, Project project, FleetNode node) {
        this.project = project;
        this.node = node;
        FleetClient client = fleet.newClient(Source.LAN);
        Thread.startVirtualThread(() -> write(client));
    }

    private void write(FleetClient client) {
        try (client) {
            while (!closed) {
                long began = System.nanoTime();
                ClientResponse response = client.ask(node, project.write());
                lastAnswer = response.reachedContainer() ? response.seen("node") : "status " + response.status();
                answeredInARow.updateAndGet(count -> response.reachedContainer() ? count + 1 : 0);
                LockSupport.parkNanos(pauseAfter(System.nanoTime() - began));
            }
        } catch (RejectedExecutionException fleetClosed) {
            // The clients' network has gone with the fleet.
        }
    }

    /** Writers slow down on a busy machine, where they would starve a node that boots. */
    private static long pauseAfter(long latencyNanos) {
        return Math.clamp(10 * latencyNanos, MIN_PAUSE.toNanos(), MAX_PAUSE.toNanos());
    }

    Project project() {
        return project;
    }

    FleetNode node() {
        return node;
    }

    void countAnew() {
        answeredInARow.set(0);
    }

    /** Returns true if containers have answered all of its last writes since {@link #countAnew}. */
    boolean isServed() {
        return answeredInARow.get() >= STEADY;
    }

    /** Returns the node whose container has answered last, or else the status. */
    String lastAnswer() {
        return lastAnswer;
    }

    @Override
    public void close() {
        closed = true;
    }

    @Override
    public String toString() {
        return project + " through " + node + " (last answer: " + lastAnswer + ")";
    }
}
