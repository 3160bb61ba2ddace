package org.bolabaden.outrider.features.distribution.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.bolabaden.outrider.features.distribution.replication.ListedFleet.Planted;
import org.bolabaden.outrider.support.files.DirectoryListing;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Two to five nodes get random edits of their node lists, die, lose their state and are cut off. Then the right list is
 * saved on one node, amid further deaths and partitions. {@code -Doutrider.node-lists=5000} runs more histories.
 */
@Tag("slow")
@Tag("untimed")
class NodeListPropertyTest {
    private static final int HISTORIES = Integer.getInteger("outrider.node-lists", 60);
    private static final int STEPS = 20;

    @TempDir(factory = InMemory.class)
    Path directory;

    @Test
    void onceTheFileIsRightOnOneNodeAllNodesHaveItWithoutACommand() throws Exception {
        int corrected = 0;
        for (int seed = 0; seed < HISTORIES; seed++) {
            corrected += run(seed) ? 1 : 0;
        }
        System.out.println(corrected + " of " + HISTORIES + " histories had a node on which to correct the list");
        assertThat(corrected).isGreaterThan(HISTORIES * 9 / 10);
    }

    @ParameterizedTest
    @CsvSource({
        "NOTHING_IS_HELD, no edit drops half of the nodes",
        "ONLY_POLLED_PEERS_ARE_HEARD, all nodes have the right list",
        "EVERY_CALLER_IS_ADMITTED, gives its registry only to listed nodes"
    })
    void eachRuleOfTheEarlierReleasesBreaksIt(Planted fault, String broken) {
        assertThatThrownBy(() -> {
                    for (int seed = 0; seed < 500; seed++) {
                        run(seed, fault);
                    }
                })
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining(broken);
    }

    private boolean run(int seed, Planted... faults) throws IOException, InterruptedException {
        Random random = new Random(seed * 0x9E3779B97F4A7C15L);
        History history =
                new History(new ListedFleet(directory.resolve("fleet"), 2 + random.nextInt(4), faults), random);
        try {
            return history.run();
        } catch (AssertionError broken) {
            String nodes =
                    history.fleet.nodes.stream().map(ListedNode::toString).collect(Collectors.joining("\n"));
            throw new AssertionError(
                    "seed " + seed + ":\n" + String.join("\n", history.steps) + "\n" + nodes + "\n"
                            + broken.getMessage(),
                    broken);
        } finally {
            DirectoryListing.delete(directory.resolve("fleet"));
        }
    }

    private static final class History {
        private final ListedFleet fleet;
        private final Random random;
        private final List<String> steps = new ArrayList<>();
        private final List<String> backups = new ArrayList<>();

        History(ListedFleet fleet, Random random) {
            this.fleet = fleet;
            this.random = random;
            backups.add(fleet.whole);
        }

        /** Returns false if each node was removed by some other one, so that no edit may bring the fleet together. */
        boolean run() throws IOException, InterruptedException {
            for (int step = 0; step < STEPS; step++) {
                if (random.nextBoolean()) {
                    edit(any(fleet.nodes));
                } else {
                    disturb(any(fleet.nodes), true);
                }
                fleet.rounds(random.nextInt(4));
            }
            heal();
            List<ListedNode> members = fleet.nodes.stream()
                    .filter(node -> fleet.nodes.stream().allMatch(other -> other.equals(node) || other.lists(node)))
                    .toList();
            if (!members.isEmpty()) {
                correct(any(members));
            }
            return !members.isEmpty();
        }

        private void correct(ListedNode node) throws IOException, InterruptedException {
            for (int fault = random.nextInt(4); fault > 0; fault--) {
                disturb(any(fleet.nodes), false);
            }
            // The list is restored from the first backup, or corrected by hand.
            boolean restored = random.nextBoolean() && !node.list().equals(fleet.rightList());
            save(node, restored ? fleet.whole : fleet.whole + "# corrected\n");
            fleet.rounds(random.nextInt(4));
            heal();
            fleet.assertWhole();
        }

        private void heal() throws InterruptedException {
            steps.add("all is mended");
            fleet.heal();
            fleet.settle();
        }

        private void edit(ListedNode node) throws IOException {
            String text = node.text();
            int entry = 1 + random.nextInt(fleet.nodes.size());
            List<String> lines = text.lines().map(line -> line + "\n").toList();
            List<ListedNode> before = knownTo(node);
            int entries = node.list().size();
            backups.add(text);
            save(
                    node,
                    switch (random.nextInt(7)) {
                        case 0 -> text.substring(0, random.nextInt(text.length() + 1));
                        case 1 -> String.join("", lines.subList(0, random.nextInt(lines.size() + 1)));
                        case 2 -> text.replace("10.8.0." + entry + "}", "10.8.0." + (1 + random.nextInt(9)) + "}");
                        case 3 -> text.replace("node" + entry + ":", "nod" + entry + ":");
                        case 4 -> text.replace(ListedFleet.entry(entry), "");
                        case 5 -> any(backups);
                        default -> text + "# edit " + steps.size() + "\n";
                    });
            long kept = before.stream().filter(node::lists).count();
            boolean shorter = node.isRunning() && node.list().size() < entries;
            assertThat(shorter && before.size() > 1 && kept * 2 <= before.size())
                    .as("no edit drops half of the nodes")
                    .isFalse();
            if (node.isRunning() && node.held().isPresent() && random.nextInt(10) == 0) {
                steps.add(node.name + " is told --allow-shrink");
                node.reload(true);
            }
        }

        /** The nodes that this one lists, and has heard under their names. */
        private List<ListedNode> knownTo(ListedNode node) {
            return fleet.nodes.stream()
                    .filter(other -> node.isRunning()
                            && node.list().containsKey(other.name.value())
                            && node.known().addresses().containsKey(other.name))
                    .toList();
        }

        private void save(ListedNode node, String text) throws IOException {
            steps.add(node.name + " saves " + text.replace('\n', '|'));
            node.save(text);
        }

        private void disturb(ListedNode node, boolean mayLoseState) throws IOException {
            switch (random.nextInt(7)) {
                case 0 -> {
                    steps.add(node.name + " dies");
                    node.kill();
                }
                case 1 -> {
                    ListedNode other = any(fleet.nodes);
                    steps.add(node.name + " is cut off from " + other.name);
                    fleet.cut(node, other);
                }
                case 2 -> {
                    steps.add(node.name + " is isolated");
                    fleet.isolate(node);
                }
                case 3 -> {
                    if (mayLoseState && node.isRunning() && node.isInStep()) {
                        steps.add(node.name + " restarts without state");
                        node.loseState();
                        node.start();
                    }
                }
                case 4 -> {
                    steps.add("an hour passes");
                    fleet.pass(Duration.ofHours(1));
                }
                default -> {
                    steps.add("links and nodes come back");
                    fleet.heal();
                }
            }
        }

        private <T> T any(List<T> all) {
            return all.get(random.nextInt(all.size()));
        }
    }
}
