package org.bolabaden.outrider.endtoend.docker;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.bolabaden.outrider.blackbox.Debian;
import org.bolabaden.outrider.deployment.ManualSection;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/** The upgrade of the last release stops at a pool without the label, and goes on once its copies have it. */
@Order(0)
class UpgradeToNewDefaults {
    private static final String BUILD = Nodes.JVM ? "" : " --build native";
    private static final String POOL = "outrider.copies: pool";
    private static final String INSTALLED = """
            docker ps -q --no-trunc --filter label=com.docker.compose.project=bolabaden
            outrider drains
            find /etc/bolabaden/{node.env,watcher.yaml,docker-filter} /var/lib/bolabaden/bundle -type f -exec cat {} + | sha256sum
            """;

    @Test
    void noNodeChangesUntilTheLastCopyHasTheLabel() throws IOException {
        try (TwoNodes nodes = new TwoNodes()) {
            nodes.checkout.goBackToTheRelease();
            nodes.install("--build jvm");
            nodes.both.forEach(node -> startWiki(nodes, node, ""));
            awaitBothCopies(nodes);
            nodes.checkout.pull();
            String upgrade = ManualSection.UPGRADE.steps().getFirst() + BUILD;

            assertRefused(nodes, "sudo helm-free-deploy/bootstrap.sh" + BUILD, "wiki.example.org on node1");
            startWiki(nodes, nodes.first, POOL);
            assertRefused(nodes, upgrade, "wiki.example.org on node2");
            startWiki(nodes, nodes.second, POOL);

            assertThat(nodes.type(nodes.first, upgrade)).contains("all nodes have");
            awaitBothCopies(nodes);
        }
    }

    private static void startWiki(TwoNodes nodes, DockerHost node, String label) {
        nodes.save(node, "wiki", ManualSection.START_A_CONTAINER.file() + "      " + label + "\n");
        nodes.compose(node, "wiki", "up -d");
    }

    private static void awaitBothCopies(TwoNodes nodes) {
        nodes.both.forEach(node -> nodes.awaitWords(
                node, "outrider explain wiki.example.org", "on node1.example.org", "on node2.example.org"));
    }

    private static void assertRefused(TwoNodes nodes, String command, String copy) {
        List<String> before =
                nodes.both.stream().map(node -> node.sh(INSTALLED)).toList();
        Debian.Ended ended = nodes.tries(nodes.first, command);
        assertThat(ended.exit()).as(ended.said()).isEqualTo(2);
        assertThat(ended.said()).contains(copy, POOL);
        assertThat(nodes.both).map(node -> node.sh(INSTALLED)).isEqualTo(before);
    }
}
