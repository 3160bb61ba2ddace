package org.bolabaden.outrider.endtoend.stories;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.endtoend.rig.Reports.eventually;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.HttpMessage;
import org.bolabaden.outrider.endtoend.rig.Sites;
import org.bolabaden.outrider.endtoend.rig.Source;
import org.bolabaden.outrider.endtoend.rig.WebServer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * Containers for which no check is written get one request a minute at most, and their faults are found all the same.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("long")
class QuietFleetIT {
    private static final int COUNTED = 9401;
    private static final int SLOW = 9402;
    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    private static final AtomicInteger REQUESTS = new AtomicInteger();

    @TempDir
    static Path directory;

    @AutoClose
    private static Fleet fleet;

    private static FleetNode alder;
    private static FleetNode birch;
    private static WebServer slowOnAlder;

    @BeforeAll
    static void start() throws IOException {
        fleet = new Fleet(directory, 2);
        alder = fleet.node(1);
        birch = fleet.node(2);

        alder.traefik().line("3.0").settings("api: {}\naccessLog: {filePath: %s}".formatted(accessLog(alder)));
        birch.traefik().settings("api: {}\naccessLog: {filePath: %s, addInternals: true}".formatted(accessLog(birch)));
        for (FleetNode node : fleet.nodes()) {
            node.outrider()
                    .set("health_checks", "{interval: 500ms, timeout: %ds, flap: off}".formatted(TIMEOUT.toSeconds()));
            node.serve(COUNTED, counted(node, Duration.ZERO));
            Stream.of("twin", "on-" + node.name())
                    .forEach(site -> Sites.publish(node, site, "tls: {}", Sites.serviceAt(COUNTED)));
            Sites.publish(node, "slow", "tls: {}", Sites.serviceAt(SLOW));
        }
        slowOnAlder = alder.serve(SLOW, counted(alder, TIMEOUT.plusMillis(300)));
        birch.serve(SLOW, counted(birch, TIMEOUT.plusMillis(300)));
        fleet.start();
        fleet.nodes()
                .forEach(node -> eventually(() -> assertThat(samples(node, "outrider_backend_up{"))
                        .hasSize(6)
                        .containsOnly(1.0)));
    }

    private static Path accessLog(FleetNode node) {
        return node.directory().resolve("access.log");
    }

    private static WebServer.Handler counted(FleetNode node, Duration forPage) {
        return (request, connection) -> {
            REQUESTS.incrementAndGet();
            LockSupport.parkNanos(forPage.toNanos());
            return HttpMessage.answer(200, Map.of(), "node=" + node.name() + "\n");
        };
    }

    private static List<Double> samples(FleetNode node, String... words) {
        return node.outrider()
                .get("/metrics")
                .body()
                .lines()
                .filter(line -> Stream.of(words).allMatch(line::contains))
                .map(line -> Double.valueOf(line.substring(line.lastIndexOf(' '))))
                .toList();
    }

    /** Waits while birch checks its two ways and two ports eight times each. That is longer than a name ever rests. */
    private static void awaitRoundsOfChecks() {
        String[] passed = {"outrider_probes_total{", "\"tcp\"", "\"success\""};
        double before = samples(birch, passed).getFirst();
        eventually(() -> assertThat(samples(birch, passed).getFirst()).isGreaterThan(before + 32));
    }

    private static void assertNeverDown(String site) {
        fleet.nodes()
                .forEach(node -> assertThat(
                                samples(node, "outrider_backend_transitions_total{", "\"" + site + ".", "to=\"down\""))
                        .as(node.name())
                        .containsOnly(0.0));
    }

    @Test
    @Order(1)
    void theChecksOfAnIdleFleetMakeNoRequestAndLeaveNoLineInAccessLogs() {
        eventually(() -> {
            List<Long> before = activity();
            awaitRoundsOfChecks();
            assertThat(activity()).isEqualTo(before);
        });
    }

    private static List<Long> activity() throws IOException {
        return List.of((long) REQUESTS.get(), Files.size(accessLog(alder)), Files.size(accessLog(birch)));
    }

    @Test
    @Order(2)
    void aSlowFrontPageIsNoFaultAndItsCopyTakesOverWhenItDies() {
        assertNeverDown("slow");

        slowOnAlder.close();

        eventually(() -> assertThat(fleet.client(Source.STRANGER)
                        .ask(alder, Sites.url("slow"))
                        .seen("node"))
                .isEqualTo("birch"));
        eventually(() -> assertThat(samples(birch, "outrider_backend_up{", "\"slow.", "\"alder\""))
                .containsExactly(0.0));
        alder.serve(SLOW, counted(alder, Duration.ZERO));
        eventually(() ->
                assertThat(samples(birch, "outrider_backend_up{", "\"slow.")).containsOnly(1.0));
    }

    @Test
    @Order(3)
    void whileTheOwnersOutriderIsSilentAnotherNodeAsksTheNameItself() {
        WebServer container = alder.serveContainers(9406);
        Sites.publish(alder, "orphan", "tls: {}", Sites.serviceAt(9406));
        String[] up = {"outrider_backend_up{", "\"orphan."};
        eventually(() -> assertThat(samples(birch, up)).containsExactly(1.0));

        alder.outrider().kill();
        container.close();

        eventually(() -> assertThat(samples(birch, up)).containsExactly(0.0));
    }
}
