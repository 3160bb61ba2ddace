package org.bolabaden.outrider.endtoend.docker;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.bolabaden.outrider.deployment.ManualSection;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/** Three hosts that the scripts of the last release have set up are upgraded by today's, and go back, while clients come. */
@Order(0)
class UpgradeOfARelease {
    @Test
    void oneCommandUpgradesAFleetWhoseSitesHaveOneCopyAndFreesItFromTheCheckout() throws IOException {
        try (VisitedFleet fleet = new VisitedFleet()) {
            fleet.checkout().goBackToTheRelease();
            fleet.install("--build jvm");
            fleet.checkout().pull();
            String command = ManualSection.UPGRADE.steps().getFirst();

            fleet.losesNoRequest("the upgrade", () -> {
                assertThat(fleet.type(fleet.node(1), command + (Nodes.JVM ? "" : " --build native")))
                        .containsOnlyOnce("docker build, of Outrider")
                        .contains("node2.example.org stays in service", "all nodes have");
                fleet.awaitWell();
            });
            fleet.deleteCheckout();

            assertThat(fleet.nodes()).allSatisfy(node -> {
                assertThat(node.sh("nft list tables")).contains("outrider_guard");
                assertThat(fromAContainer(node, 26379, "PING")).contains("NOAUTH");
                assertThat(fromAContainer(node, 9180, "GET /metrics HTTP/1.0")).contains(" 401 ");
                assertThat(node.sh("outrider node state node1.example.org")).doesNotContain("DRAINED");
                assertThat(fleet.type(node, "sudo /var/lib/bolabaden/bundle/helm-free-deploy/bootstrap.sh --dry-run"))
                        .contains("there is nothing to do");
            });
            assertThat(fleet.redis(fleet.node(1), 6379, "GET greeting")).contains("hello");

            goBackByTheChangelog(fleet);
        }
    }

    private static void goBackByTheChangelog(VisitedFleet fleet) throws IOException {
        Checkout older = Checkout.on(fleet.hosts());
        older.goBackToTheRelease();

        fleet.losesNoRequest("the way back", () -> {
            fleet.type(
                    fleet.node(1),
                    "cd " + older.directory() + "; sudo helm-free-deploy/upgrade.sh --fleet --downgrade --build jvm");
            fleet.awaitWell();
        });

        assertThat(fleet.nodes())
                .allSatisfy(
                        node -> assertThat(node.sh("outrider upgrade --help")).contains("--clients-ready"));
        assertThat(fleet.redis(fleet.node(1), 6379, "GET greeting")).contains("hello");
    }

    /** Returns the first line of the response. */
    private static String fromAContainer(DockerHost node, int port, String request) {
        return node.sh("""
                docker run --rm nginx:1.31 timeout 20 bash -c 'exec 3<>/dev/tcp/%s/%d; printf "%s\\r\\n\\r\\n" >&3; head -n 1 <&3'
                """.formatted(node.address(), port, request));
    }
}
