package org.bolabaden.outrider.endtoend.docker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.bolabaden.outrider.blackbox.Debian;
import org.bolabaden.outrider.deployment.ManualSection;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * {@code outrider apply} meets a traefik.yml that hides a node's containers, the death of another node, and a power
 * failure.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ABadEdit {
    private static final Duration MAX_OUTAGE = Duration.ofSeconds(15);
    private static final String STATIC = "/etc/bolabaden/traefik/traefik.yml";
    private static final String ONLY_ZONE =
            "sed -i 's/exposedByDefault: false/&, constraints: \"Label(`zone`, `%s`)\"/' " + STATIC;
    private static final String SITE = """
            docker run -d --restart always -l traefik.enable=true -l zone=%1$s \
                -l 'traefik.http.routers.%1$s.rule=Host(`%1$s.example.org`)' \
                -l traefik.http.services.%1$s.loadbalancer.server.port=80 nginx:1.31
            """;

    private static DockerHosts hosts;
    private static Reader reader;
    private static DockerHost first;
    private static DockerHost second;

    @BeforeAll
    static void twoNodesWithASiteEach() throws IOException {
        hosts = new DockerHosts();
        reader = new Reader(Checkout.on(hosts).directory(), hosts);
        first = hosts.up(1);
        second = hosts.up(2);
        hosts.internet().publish(List.of(first, second));
        if (Nodes.JVM) {
            first.sh(ConfiguredOnce.LIGHT_HEALTH_CHECK);
            second.sh(ConfiguredOnce.LIGHT_HEALTH_CHECK);
        }
        first.sh(SITE.formatted("wiki"));
        second.sh(SITE.formatted("shop"));
        reader.follow(first, ManualSection.MAKE_THE_FLEET);
        await().atMost(Duration.ofMinutes(3))
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> serves(first, "wiki") && serves(first, "shop") && serves(second, "shop"));
    }

    @AfterAll
    static void down() {
        hosts.close();
    }

    private static boolean serves(DockerHost node, String site) {
        return hosts.get(node, site + ".example.org").startsWith("200 ");
    }

    private static CompletableFuture<Debian.Ended> apply() {
        return CompletableFuture.supplyAsync(() -> reader.tries(first, "sudo outrider apply"));
    }

    private static String said(CompletableFuture<Debian.Ended> run) {
        System.out.println(run.join().said());
        return run.join().said();
    }

    /** Returns the time from the last good response before the first failure to the first good one after the last. */
    private static Duration outage(DockerHost node, String site, CompletableFuture<?> run) {
        long[] times = {System.nanoTime(), 0};
        boolean[] down = {false};
        await().atMost(Duration.ofMinutes(5))
                .pollInterval(Duration.ofMillis(250))
                .until(() -> {
                    boolean served = serves(node, site);
                    if (!served || down[0]) {
                        times[1] = System.nanoTime();
                    } else if (times[1] == 0) {
                        times[0] = System.nanoTime();
                    }
                    down[0] = !served;
                    return served && run.isDone();
                });
        Duration outage = Duration.ofNanos(Math.max(0, times[1] - times[0]));
        System.out.printf("figure: %s was down at %s for %.1f s%n", site, node, outage.toMillis() / 1e3);
        return outage;
    }

    @Test
    @Order(1)
    void theNodeWhereItWasMadeIsRolledBackInTime() {
        String before = first.sh("cat " + STATIC);
        first.sh(ONLY_ZONE.formatted("none"));

        CompletableFuture<Debian.Ended> run = apply();
        Duration outage = outage(first, "wiki", run);

        assertThat(said(run)).contains("node1.example.org is put back");
        assertThat(outage).isPositive().isLessThanOrEqualTo(MAX_OUTAGE);
        assertThat(first.sh("cat " + STATIC)).isEqualTo(before);
        assertThat(first.sh("docker ps -a --format '{{.Names}}' | grep traefik"))
                .isEqualTo("bolabaden-traefik-1\n");
    }

    @Test
    @Order(2)
    void anotherNodeIsRolledBackInTime() {
        String before = second.sh("cat " + STATIC);
        first.sh(ONLY_ZONE.formatted("wiki"));

        CompletableFuture<Debian.Ended> run = apply();
        Duration outage = outage(second, "shop", run);

        assertThat(said(run)).contains("node1.example.org is up to date", "node2.example.org is put back");
        assertThat(outage).isPositive().isLessThanOrEqualTo(MAX_OUTAGE);
        assertThat(second.sh("cat " + STATIC)).isEqualTo(before);
    }

    @Test
    @Order(3)
    void theDeathOfAnotherNodeIsNotBlamedOnAGoodEdit() {
        first.sh("sed -i 's/, constraints: .*}/}/; s/level: INFO/level: WARN/' " + STATIC);

        CompletableFuture<Debian.Ended> run = apply();
        await().atMost(Duration.ofMinutes(2))
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> first.run("test -d /var/lib/bolabaden/.trial").exit() == 0);
        second.crash();

        assertThat(said(run))
                .contains("node1.example.org is up to date", "node2.example.org was left out")
                .doesNotContain("put back", "correct");
        assertThat(first.sh("cat " + STATIC)).contains("level: WARN");
    }

    @Test
    @Order(4)
    void theNextRunRollsBackAfterAPowerFailure() {
        String before = first.sh("cat " + STATIC);
        first.sh(ONLY_ZONE.formatted("none"));
        CompletableFuture<Debian.Ended> run = apply();
        await().atMost(Duration.ofMinutes(2)).until(() -> !serves(first, "wiki"));
        first.crash();
        run.join();
        first.boot();

        assertThat(said(apply())).contains("finishing an interrupted run", "node1.example.org is put back");

        assertThat(first.sh("cat " + STATIC)).isEqualTo(before);
        await().atMost(Duration.ofMinutes(1)).until(() -> serves(first, "wiki"));
    }
}
