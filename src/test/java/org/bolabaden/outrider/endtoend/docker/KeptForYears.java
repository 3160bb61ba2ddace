package org.bolabaden.outrider.endtoend.docker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.bolabaden.outrider.endtoend.docker.VisitedFleet.TIMEOUT;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.bolabaden.outrider.acceptance.Request;
import org.bolabaden.outrider.deployment.ManualSection;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * A fleet loses its checkout, a node's address and its first host. Its owner follows docs/hosts.md while clients come.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Order(0)
class KeptForYears {
    // It runs only on the host that is lost.
    private static final String SHOP = "shop.example.org";

    private static VisitedFleet fleet;

    @BeforeAll
    static void theFleetOfTheTutorial() throws IOException {
        fleet = new VisitedFleet();
        fleet.install("");
    }

    @AfterAll
    static void down() {
        fleet.close();
    }

    @Test
    @Order(1)
    void theFirstHostNeedsNoCheckout() throws IOException {
        fleet.losesNoRequest("the checkout is deleted", () -> {
            fleet.deleteCheckout();

            assertThat(fleet.type(fleet.node(1), "sudo /var/lib/bolabaden/bundle/helm-free-deploy/bootstrap.sh"))
                    .contains("there is nothing to do");
            assertThat(fleet.type(fleet.node(1), "sudo outrider node remove node3 --dry-run"))
                    .contains("would remove node3.example.org");
            fleet.awaitWell();
        });
    }

    @Test
    @Order(2)
    void aNodeGetsANewAddress() throws IOException {
        List<String> steps = ManualSection.NEW_ADDRESS.steps();
        fleet.losesNoRequest("a new address", () -> {
            assertThat(fleet.type(fleet.node(2), steps.getFirst())).contains("node2.example.org is at 10.8.0.12");
            fleet.nodes().set(1, new DockerHost(fleet.hosts(), 12, fleet.node(2).name()));
            fleet.awaitWell();
            fleet.hosts().internet().publish(fleet.nodes());
            await("visitors have left the former address")
                    .atMost(TIMEOUT)
                    .pollInterval(Duration.ofSeconds(1))
                    .until(() -> fleet.requestsSince(System.currentTimeMillis() - 3_000).stream()
                            .noneMatch(request -> request.address().equals("10.8.0.2")));

            fleet.type(fleet.node(2), steps.get(1));

            fleet.awaitWell();
            assertForgotten("10.8.0.2");
        });
    }

    @Test
    @Order(3)
    void theFirstHostIsLostAndRestoredOnANewOne() throws IOException {
        fleet.start(fleet.node(1), "shop");
        awaitShop();
        String certificates = "cd /var/lib/bolabaden/outrider/certificates/held; ls | wc -l";
        String held = fleet.node(1).sh(certificates);
        String apiToken = fleet.node(1).sh("cat /etc/bolabaden/secrets/api_token");
        fleet.losesNoRequest(
                "a backup",
                () -> fleet.type(fleet.node(1), ManualSection.BACKUP.steps().getFirst()));
        theFirstHostDies();
        DockerHost spare = fleet.hosts().up(4, "spare.example.org");
        DockerHost survivor = fleet.nodes().getLast();
        survivor.sh("echo '# Written after the backup' >>/etc/bolabaden/services.yaml");

        fleet.losesNoRequest("a restore at another address", () -> {
            fleet.type(survivor, ManualSection.RESTORE.steps().getFirst());
            fleet.nodes().addFirst(spare);
            String status = spare.run("outrider status").said();
            System.out.print(status);
            assertThat(status).contains("peers 2/2");
            for (DockerHost node : fleet.nodes()) {
                await().atMost(TIMEOUT)
                        .pollInterval(Duration.ofSeconds(1))
                        .untilAsserted(
                                () -> assertThat(node.run("outrider status").said())
                                        .contains(SHOP, "restored without its container"));
            }
            fleet.start(spare, "shop");
            awaitShop();
            fleet.awaitWell();
            fleet.hosts().internet().publish(fleet.nodes());
            fleet.start(spare, "wiki");
            long published = System.currentTimeMillis();
            await().atMost(TIMEOUT)
                    .pollInterval(Duration.ofSeconds(1))
                    .until(() -> fleet.requestsSince(published).stream()
                                    .filter(request -> request.address().equals(spare.address()))
                                    .count()
                            > 300);
            fleet.awaitWell();
        });

        assertForgotten("10.8.0.1");
        assertThat(spare.sh(certificates)).isEqualTo(held);
        assertThat(spare.sh("cat /etc/bolabaden/secrets/api_token /etc/bolabaden/services.yaml"))
                .contains(apiToken, "# Written after the backup");
        assertThat(fleet.redis(spare, 6380, "GET greeting")).contains("hello");
    }

    private static void awaitShop() {
        for (DockerHost node : fleet.nodes()) {
            await().atMost(TIMEOUT)
                    .pollInterval(Duration.ofSeconds(1))
                    .untilAsserted(
                            () -> assertThat(fleet.hosts().get(node, SHOP)).startsWith("200 served by"));
        }
    }

    /** Until the others have noticed, node3 sends some of the wiki's clients to the dead host too. */
    private static void theFirstHostDies() throws IOException {
        AtomicLong noticed = new AtomicLong();
        fleet.losesOnly(
                "the first host dies", request -> request.began() < noticed.get() && wentToFirstHost(request), () -> {
                    fleet.nodes().removeFirst().crash();
                    for (DockerHost node : fleet.nodes()) {
                        await().atMost(TIMEOUT)
                                .untilAsserted(() -> assertThat(
                                                node.run("outrider status").said())
                                        .contains("node1.example.org", "peers 1/2")
                                        .doesNotContain("All is well"));
                    }
                    noticed.set(System.currentTimeMillis());
                    fleet.hosts().internet().publish(fleet.nodes());
                    await().atMost(TIMEOUT)
                            .until(
                                    () -> fleet.redis(fleet.nodes().getLast(), 6379, "SET after loss"),
                                    said -> said.contains("OK"));
                });
    }

    private static boolean wentToFirstHost(Request request) {
        return request.address().equals("10.8.0.1")
                || (request.address().equals("10.8.0.3") && request.site().equals(VisitedFleet.WIKI));
    }

    private static void assertForgotten(String address) {
        for (DockerHost node : fleet.nodes()) {
            assertThat(node.run("""
                    cd /etc/bolabaden
                    grep -wF %s node.env watcher.yaml services.yaml ssh-targets traefik/traefik.yml haproxy/conf.d/*.cfg \\
                        /var/lib/bolabaden/{redis/redis,sentinel/sentinel}.conf | grep -v REDIS_PRIMARY
                    """.formatted(address)).said()).as(node.name()).isEmpty();
        }
    }
}
