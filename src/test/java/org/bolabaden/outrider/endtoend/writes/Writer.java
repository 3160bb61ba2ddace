package org.bolabaden.outrider.endtoend.writes;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.bolabaden.outrider.endtoend.rig.ClientRequest;
import org.bolabaden.outrider.endtoend.rig.ClientResponse;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.endtoend.rig.FleetClient;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.Source;

/** A client that writes to one project through one node until it or the fleet is closed, also while the project is down. */
final class Writer implements AutoCloseable {
    /** Several writes fall into the second that a node may need to hear of a container. */
    private static final Duration MIN_PAUSE = Duration.ofMillis(250);

    private static final Duration MAX_PAUSE = Duration.ofSeconds(1);
    private static final int STEADY = 4;

    private final ClientRequest request;
    private final FleetNode node;
    private final AtomicInteger alikeInARow = new AtomicInteger();
    private final AtomicInteger answeredInARow = new AtomicInteger();
    private volatile ClientResponse lastAnswer = new ClientResponse(0, Map.of(), "none yet");
    private volatile Instant alikeSince = Instant.now();
    private volatile boolean closed;

    private Writer(Fleet fleet, ClientRequest request, FleetNode node) {
        this.request = request;
        this.node = node;
        FleetClient client = fleet.newClient(Source.LAN);
        Thread.startVirtualThread(() -> write(client));
    }

    /** Starts a writer for each door of the project at each node. */
    static List<Writer> allOf(Fleet fleet, Project project) {
        return project.doors().stream()
                .flatMap(door -> door.writes(project))
                .flatMap(request -> fleet.nodes().stream().map(node -> new Writer(fleet, request, node)))
                .toList();
    }

    private void write(FleetClient client) {
        try (client) {
            while (!closed) {
                long began = System.nanoTime();
                ClientResponse response = client.ask(node, request);
                boolean alike = taker(response).equals(taker(lastAnswer));
                alikeInARow.updateAndGet(count -> alike ? count + 1 : 0);
                answeredInARow.updateAndGet(count -> response.reachedContainer() ? count + 1 : 0);
                alikeSince = alike ? alikeSince : Instant.now();
                lastAnswer = response;
                LockSupport.parkNanos(pauseAfter(System.nanoTime() - began));
            }
        } catch (RejectedExecutionException fleetClosed) {
            // The clients' network has gone with the fleet.
        }
    }

    private static String taker(ClientResponse response) {
        return response.reachedContainer() ? response.seen("copy") + response.seen("node") : "";
    }

    /** Writers slow down on a busy machine, where they would starve a node that boots. */
    private static long pauseAfter(long latencyNanos) {
        return Math.clamp(10 * latencyNanos, MIN_PAUSE.toNanos(), MAX_PAUSE.toNanos());
    }

    FleetNode node() {
        return node;
    }

    void countAnew() {
        alikeInARow.set(0);
        answeredInARow.set(0);
    }

    /** Returns true if containers have answered all of its last writes since {@link #countAnew}. */
    boolean isServed() {
        return answeredInARow.get() >= STEADY;
    }

    /** The same for one copy. The empty name stands for no container. */
    boolean isSteadyAt(String copy) {
        return taker(lastAnswer).equals(copy) && alikeInARow.get() >= STEADY;
    }

    /** Returns when the copy that answers now began to. */
    Instant alikeSince() {
        return alikeSince;
    }

    ClientResponse lastAnswer() {
        return lastAnswer;
    }

    @Override
    public void close() {
        closed = true;
    }

    @Override
    public String toString() {
        return "%s through %s (last answer: %d %s)".formatted(request, node, lastAnswer.status(), taker(lastAnswer));
    }
}
