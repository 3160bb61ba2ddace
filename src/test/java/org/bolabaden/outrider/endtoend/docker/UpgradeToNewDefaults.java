package org.bolabaden.outrider.endtoend.docker;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.bolabaden.outrider.blackbox.Debian;
import org.bolabaden.outrider.deployment.ManualSection;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** A fleet of the last release that pooled containers with data is upgraded, once its owner has said what they are. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Order(0)
class UpgradeToNewDefaults {
    private static final String BUILD = Nodes.JVM ? "" : " --build native";
    private static final String UPGRADE = "sudo helm-free-deploy/upgrade.sh" + BUILD;
    private static final String POOL = "outrider.copies: pool";
    private static final String INSTALLED = """
            docker ps -q --no-trunc --filter label=com.docker.compose.project=bolabaden
            outrider drains
            find /etc/bolabaden/{node.env,watcher.yaml,docker-filter} /var/lib/bolabaden/bundle -type f -exec cat {} + | sha256sum
            """;

    private static TwoNodes nodes;
    private static WrittenSite notes;
    private static WrittenSite photos;
    private static List<String> before;

    /** Only the second node shows that the photos have two volumes. The wiki has no data. */
    @BeforeAll
    static void aFleetOfTheRelease() throws IOException {
        nodes = new TwoNodes();
        nodes.checkout.goBackToTheRelease();
        nodes.install("--build jvm");
        notes = new WrittenSite(nodes, "notes");
        photos = new WrittenSite(nodes, "photos");
        for (DockerHost node : nodes.both) {
            notes.start(node);
            nodes.save(node, "wiki", ManualSection.START_A_CONTAINER.file());
            nodes.compose(node, "wiki", "up -d");
        }
        photos.start(nodes.second);
        nodes.save(nodes.second, "trial", photos.file());
        nodes.compose(nodes.second, "trial", "up -d");
        nodes.first.sh("""
                echo 'tcp:
                  shell:
                    port: 2200
                    backends: ["node1.example.org:22", "node2.example.org:22"]' >>/etc/bolabaden/services.yaml
                """);
        for (DockerHost node : nodes.both) {
            nodes.awaitWords(node, "outrider explain " + notes.host(), "on node1.example.org", "on node2.example.org");
            nodes.awaitWords(node, "outrider explain shell", "node2.example.org:22");
        }
        nodes.checkout.pull();
        before = installed();
    }

    @AfterAll
    static void down() {
        nodes.close();
    }

    private static List<String> installed() {
        return nodes.both.stream().map(node -> node.sh(INSTALLED)).toList();
    }

    /** Returns the list that the command prints. */
    private static String refused(String command) {
        Debian.Ended ended = nodes.tries(nodes.first, command);
        assertThat(ended.exit()).as(ended.said()).isEqualTo(2);
        assertThat(ended.said()).contains("would change these services", "nothing was changed");
        assertThat(installed()).isEqualTo(before);
        String list = ended.said().substring(ended.said().indexOf("would change these services"));
        System.out.print(list);
        return list;
    }

    @Test
    @Order(1)
    void theInstallerByHandStopsAsTheUpgradeOfOneNodeDoes() {
        for (String command : List.of("sudo helm-free-deploy/bootstrap.sh" + BUILD, UPGRADE)) {
            assertThat(refused(command)).contains(notes.host(), "notes_data", POOL, "shell", "balance");
        }
    }

    @Test
    @Order(2)
    void theUpgradeOfTheFleetListsTheServicesOfAllNodesAndSoDoesItsDryRun() {
        for (String option : List.of("", " --dry-run")) {
            assertThat(refused(ManualSection.UPGRADE.steps().getFirst() + BUILD + option))
                    .contains("notes-notes-1 on node1", "notes-notes-1 on node2", photos.host(), "trial_data")
                    .containsOnlyOnce("shell in")
                    .doesNotContain("wiki");
        }
    }

    @Test
    @Order(3)
    void aServiceOfTheLastNodeAloneKeepsTheFirstNodeUnchanged() {
        nodes.both.forEach(node -> notes.start(node, POOL));
        nodes.first.sh("echo '    balance: roundrobin' >>/etc/bolabaden/services.yaml");
        nodes.awaitWords(nodes.second, "cat /etc/bolabaden/services.yaml", "balance: roundrobin");

        assertThat(refused(UPGRADE + " --fleet")).contains(photos.host()).doesNotContain("notes", "shell");
    }

    @Test
    @Order(4)
    void anUpgradeThatReachedOneNodeGoesOnAndThePoolStaysAPool() {
        nodes.compose(nodes.second, "trial", "down");

        assertThat(nodes.type(nodes.first, UPGRADE)).contains("node1.example.org is up to date");
        assertThat(nodes.type(nodes.first, UPGRADE + " --fleet")).contains("all nodes have");

        List<Integer> taken = nodes.both.stream()
                .map(node -> notes.writesIn(node, "notes").size())
                .toList();
        nodes.eventually(() -> {
            notes.write();
            assertThat(notes.writesIn(nodes.first, "notes")).hasSizeGreaterThan(taken.getFirst());
            assertThat(notes.writesIn(nodes.second, "notes")).hasSizeGreaterThan(taken.getLast());
        });
        photos.awaitWrites();
        photos.assertAllWritesAreOn(nodes.second);
    }

    @Test
    @Order(5)
    void anUpgradedNodeKeepsARefusedContainerFromTraefikAlsoOverARestartOfItsFilter() {
        nodes.compose(nodes.second, "trial", "up -d");
        photos.awaitWrites();
        nodes.awaitWords(nodes.second, "cat /var/lib/bolabaden/docker-filter/outrider/refused.map", "trial-photos-1");

        nodes.second.sh("docker stop bolabaden-outrider-1; docker restart bolabaden-docker-filter-1");
        photos.compose(nodes.second, "restart");
        photos.awaitWrites();
        nodes.second.sh("docker start bolabaden-outrider-1; docker restart bolabaden-docker-filter-1");
        nodes.awaitWords(nodes.second, "outrider status", "trial");
        photos.awaitWrites();

        photos.assertAllWritesAreOn(nodes.second);
        assertThat(photos.writesIn(nodes.second, "trial")).isEmpty();
    }
}
