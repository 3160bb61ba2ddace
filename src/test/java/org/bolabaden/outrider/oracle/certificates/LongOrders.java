package org.bolabaden.outrider.oracle.certificates;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.oracle.certificates.Situation.Addresses;
import org.bolabaden.outrider.oracle.certificates.Situation.Place;
import org.bolabaden.outrider.oracle.certificates.Situation.Resolver;
import org.bolabaden.outrider.oracle.certificates.Situation.View;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Measures how long two installed nodes without {@code dns:} take to order by HTTP-01. */
class LongOrders {
    private static final String RATE_LIMIT = "the fleet has had 100 new certificates in a week";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    private CertificateWorld started(List<Situation> sites) throws IOException {
        Fleet.requireRoot();
        CertificateWorld world = new CertificateWorld(
                directory,
                new CertificateRound(0, EntryPoints.AS_INSTALLED, CertificateRound.Records.NONE, false, sites),
                2);
        try {
            world.startFleet();
        } catch (IOException | RuntimeException | AssertionError failed) {
            world.close();
            throw failed;
        }
        return world;
    }

    /** Starts one container with a router for each host. The zone's wildcard record leads these to the nodes. */
    private static void run(FleetNode node, List<String> hosts) {
        node.docker()
                .run(
                        "new",
                        hosts.stream()
                                .map(host -> "traefik.http.routers.%s.rule=Host(`%s`)"
                                        .formatted(host.replace('.', '-'), host))
                                .toArray(String[]::new));
    }

    private static Duration since(long began) {
        return Duration.ofNanos(System.nanoTime() - began);
    }

    @Test
    void aRightNameBesideEightStaleOnesIsServedWithin30Seconds() throws IOException {
        List<Situation> stale = IntStream.range(0, 8)
                .mapToObj(number -> new Situation(
                        number,
                        SiteLabels.HOST,
                        Resolver.HTTP,
                        Place.IN_THE_ZONE,
                        0,
                        Addresses.OLD_SERVER,
                        View.PUBLIC,
                        1))
                .toList();
        try (CertificateWorld world = started(stale)) {
            FleetNode node = world.fleet.node(1);
            await().atMost(Duration.ofMinutes(2))
                    .untilAsserted(() -> assertThat(
                                    node.outrider().get("/api/v1/certificates").body())
                            .contains("is requesting it"));

            long began = System.nanoTime();
            run(node, List.of("new.example.org"));
            await().atMost(Duration.ofMinutes(2))
                    .pollInterval(Duration.ofMillis(250))
                    .pollInSameThread()
                    .until(() -> world.shows("new.example.org"));

            Duration took = since(began);
            System.out.printf("a right name beside eight stale ones: %d ms%n", took.toMillis());
            assertThat(took).isLessThan(Duration.ofSeconds(30));
        }
    }

    @Test
    void of103NewNamesEachIsIssuedOrNamesItsRateLimit() throws IOException {
        List<String> hosts = IntStream.range(0, 103)
                .mapToObj(number -> "app" + number + ".example.org")
                .toList();
        try (CertificateWorld world = started(List.of())) {
            FleetNode node = world.fleet.node(1);
            Set<String> missing = new HashSet<>(hosts);

            long began = System.nanoTime();
            run(node, hosts);
            await().atMost(Duration.ofMinutes(10))
                    .pollInterval(Duration.ofSeconds(2))
                    .pollInSameThread()
                    .untilAsserted(() -> {
                        assertThat(node.outrider().get("/api/v1/certificates").body())
                                .contains(RATE_LIMIT);
                        missing.removeIf(world::shows);
                        assertThat(missing).hasSizeLessThanOrEqualTo(3);
                    });

            System.out.printf(
                    "%d of 103 new names: %d s%n",
                    hosts.size() - missing.size(), since(began).toSeconds());
            await().atMost(Duration.ofMinutes(1))
                    .untilAsserted(() -> assertThat(node.outrider()
                                    .run("certificates")
                                    .text()
                                    .lines()
                                    .filter(line -> line.contains(RATE_LIMIT)))
                            .hasSameSizeAs(missing));
            assertThat(world.fleet.nodes())
                    .noneMatch(one -> one.outrider().log().contains("certificate_order_failed"));
        }
    }
}
