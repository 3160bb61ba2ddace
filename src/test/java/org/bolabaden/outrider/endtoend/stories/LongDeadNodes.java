package org.bolabaden.outrider.endtoend.stories;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.bolabaden.outrider.endtoend.rig.Reports.eventually;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.bolabaden.outrider.endtoend.rig.Daemon;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.endtoend.rig.FleetClient;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.Reports;
import org.bolabaden.outrider.endtoend.rig.Sites;
import org.bolabaden.outrider.endtoend.rig.Source;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node dies and returns, with and without an Outrider that notices it. It prints how long the clients waited. */
class LongDeadNodes {

    private static final String BLOG = Sites.url("blog");

    @ParameterizedTest
    @ValueSource(strings = {"proxy", "headers"})
    void clientsDoNotWaitAndTheProxiesRecoverByThemselves(String hop, @TempDir Path directory) throws IOException {
        try (Fleet fleet = Fleet.installed(directory, 2)) {
            FleetNode owner = fleet.node(1);
            FleetNode other = fleet.node(2);
            owner.docker().runSite("blog");
            runLedger(owner);
            fleet.start();
            Reports.awaitClientsAddress(fleet, other, Sites.url("ledger"));
            runLedger(other);
            if (hop.equals("headers")) {
                for (FleetNode node : fleet.nodes()) {
                    node.outrider().withoutHaproxy().restart();
                    node.haproxy().kill();
                }
            }
            Reports.awaitHop(other, owner, hop);
            Reports.awaitHop(owner, other, hop);
            FleetClient stranger = fleet.client(Source.STRANGER);
            Runnable served = () -> stranger.awaitStatus(200, other, BLOG);

            fleet.network().unplug(owner.name());
            timed(
                    hop + ": visitors get 503",
                    () -> eventually(() ->
                            assertThat(other.outrider().rendered()).content().contains("blog.example.org:dead")));
            OutageStories.assertAnswersAtOnce(fleet, other, "blog");
            assertThat(slowestOfTwelveSeconds(hop, stranger, other)).isLessThan(Duration.ofMillis(1_500));
            fleet.network().plug(owner.name());
            timed(hop + ": served again", served);
            eventually(() -> assertThat(other.outrider().rendered()).content().doesNotContain(":dead"));

            Reports.awaitHop(other, owner, hop);
            fleet.network().unplug(owner.name());
            OutageStories.assertAnswersAtOnce(fleet, other, "blog");
            other.outrider().stop();
            fleet.network().plug(owner.name());
            timed(hop + ": served again without Outrider", served);

            other.outrider().start();
            assertHandsOverToAStaleNode(fleet, owner, other);
        }
    }

    /** The time is long enough for the circuit breaker to try the dead node once more. */
    private static Duration slowestOfTwelveSeconds(String hop, FleetClient client, FleetNode node) {
        List<Duration> waits = new ArrayList<>();
        await().during(Duration.ofSeconds(12))
                .atMost(Daemon.TIMEOUT)
                .pollInterval(Duration.ofMillis(100))
                .pollInSameThread()
                .until(() -> {
                    long start = System.nanoTime();
                    assertThat(client.ask(node, BLOG).status()).isEqualTo(503);
                    return waits.add(Duration.ofNanos(System.nanoTime() - start));
                });
        Collections.sort(waits);
        System.out.printf(
                "%s: %d visits, median %d ms, slowest %d ms%n",
                hop,
                waits.size(),
                waits.get(waits.size() / 2).toMillis(),
                waits.getLast().toMillis());
        return waits.getLast();
    }

    private static void runLedger(FleetNode node) {
        node.docker()
                .runSite(
                        "ledger",
                        "traefik.http.middlewares.one.headers.customRequestHeaders.X-Outrider-Copies=one-at-a-time",
                        "traefik.http.routers.ledger.middlewares=one");
    }

    /**
     * Stops the first copy while the other node cannot learn of that, and expects the second one to serve the owner's
     * clients.
     */
    private static void assertHandsOverToAStaleNode(Fleet fleet, FleetNode owner, FleetNode other) {
        FleetClient stranger = fleet.client(Source.STRANGER);
        String url = Sites.url("ledger");
        fleet.nodes().forEach(node -> Reports.awaitCopies(node, "ledger", 2));
        eventually(() -> assertThat(stranger.ask(other, url).seen("node")).isEqualTo(owner.name()));
        eventually(() -> assertThat(owner.outrider().rendered())
                .content()
                .containsPattern("(?s)\"ledger.example.org\":\\s+loadBalancer:((?!loadBalancer).)*url"));
        other.outrider().stop();

        owner.docker().stop("ledger");

        eventually(() -> assertThat(stranger.ask(owner, url).seen("node")).isEqualTo(other.name()));
    }

    private static void timed(String what, Runnable wait) {
        long start = System.nanoTime();
        wait.run();
        System.out.printf(
                "%s after %d ms%n",
                what, Duration.ofNanos(System.nanoTime() - start).toMillis());
    }
}
