package org.bolabaden.outrider.endtoend.stories;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.bolabaden.outrider.endtoend.rig.Daemon;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.endtoend.rig.FleetClient;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.Reports;
import org.bolabaden.outrider.endtoend.rig.Sites;
import org.bolabaden.outrider.endtoend.rig.Source;
import org.bolabaden.outrider.support.time.Deadline;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Times how soon all nodes serve a new container, while the nodes start one after the other in turn, beside forty
 * others.
 */
class LongNewContainers {
    private static final int CONTAINERS = 9;
    private static final int RUNNING_ON_EACH = 14;
    private static final Duration BETWEEN_REQUESTS = Duration.ofMillis(20);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    @Test
    void aNewContainerIsServedByEveryNodeWithinASecond() throws IOException {
        try (Fleet fleet = Fleet.installed(directory, 3)) {
            for (FleetNode node : fleet.nodes()) {
                Optional.ofNullable(System.getProperty("outrider.new.program"))
                        .ifPresent(program -> node.outrider().program(List.of(program)));
                IntStream.range(0, RUNNING_ON_EACH).forEach(number -> run(node, node.name() + number));
            }
            fleet.start();
            for (FleetNode node : fleet.nodes()) {
                fleet.nodes().forEach(owner -> Reports.awaitClientsAddress(fleet, node, Sites.url(owner.name() + 0)));
            }

            double[] seconds = IntStream.range(0, CONTAINERS)
                    .mapToDouble(number -> secondsUntilAllServe(fleet, fleet.node(1 + number % 3), "new" + number))
                    .sorted()
                    .toArray();

            System.out.printf(
                    "served by every node after %.2f s (median), %.2f s (worst)%n",
                    seconds[CONTAINERS / 2], seconds[CONTAINERS - 1]);
            assertThat(seconds[CONTAINERS / 2]).isLessThanOrEqualTo(1);
        }
    }

    private static void run(FleetNode node, String name) {
        node.docker().runSite(name);
    }

    /** Returns the time from the first node's first page to the last node's. */
    private static double secondsUntilAllServe(Fleet fleet, FleetNode owner, String name) {
        FleetClient client = fleet.client(Source.STRANGER);
        List<FleetNode> waiting = new ArrayList<>(fleet.nodes());
        List<Long> served = new ArrayList<>();
        waiting.forEach(node -> client.ask(node, Sites.url(name)));
        run(owner, name);
        for (Deadline deadline = Deadline.after(Daemon.TIMEOUT); !waiting.isEmpty() && !deadline.hasPassed(); ) {
            for (FleetNode node : List.copyOf(waiting)) {
                if (client.ask(node, Sites.url(name)).reachedContainer()) {
                    served.add(System.nanoTime());
                    waiting.remove(node);
                }
            }
            LockSupport.parkNanos(BETWEEN_REQUESTS.toNanos());
        }
        assertThat(waiting).as("the nodes that do not serve " + name).isEmpty();
        return (served.getLast() - served.getFirst()) / 1e9;
    }
}
