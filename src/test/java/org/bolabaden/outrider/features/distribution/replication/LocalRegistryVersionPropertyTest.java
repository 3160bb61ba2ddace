package org.bolabaden.outrider.features.distribution.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Random histories of four nodes with real files. A partition is a stretch in which a pair happens not to talk. */
@Tag("untimed")
class LocalRegistryVersionPropertyTest {
    private static final int NODES = 4;
    private static final int STEPS = 60;

    @TempDir
    Path directory;

    private final List<ReplicationNode> nodes = new ArrayList<>();
    private final List<String> edits = new ArrayList<>();

    static LongStream seeds() {
        return LongStream.range(0, Long.getLong("outrider.editions.seeds", 15));
    }

    private void startNodes() throws IOException {
        for (int i = 0; i < NODES; i++) {
            nodes.add(new ReplicationNode(directory.resolve("n" + i), ReplicationNode.START));
        }
    }

    private void edit(ReplicationNode node, Random random) throws IOException {
        String name = "edit" + edits.size();
        edits.add(name + ".example.org");
        if (random.nextBoolean()) {
            node.append("services.yaml", ReplicationNode.service(name));
        } else {
            node.append("services.d/" + name + ".yaml", "http:\n" + ReplicationNode.service(name));
        }
    }

    private void everyPairTalksUntilNothingChanges() throws IOException {
        for (int round = 0; round < 4 * NODES; round++) {
            for (ReplicationNode node : nodes) {
                node.note();
            }
            if (nodes.stream().map(node -> node.replica().current()).distinct().count() == 1) {
                return;
            }
            for (ReplicationNode node : nodes) {
                for (ReplicationNode other : nodes) {
                    node.pull(other);
                }
            }
        }
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void allNodesEndWithTheSameRegistryAndEachEditServesOrIsInAConflictCopy(long seed) throws IOException {
        Random random = new Random(seed);
        startNodes();
        for (int step = 0; step < STEPS; step++) {
            ReplicationNode node = nodes.get(random.nextInt(NODES));
            ReplicationNode other = nodes.get(random.nextInt(NODES));
            switch (random.nextInt(8)) {
                case 0, 1 -> edit(node, random);
                case 2, 3 -> node.note();
                case 4 -> dieAfterAccepting(node, other);
                default -> node.pull(other);
            }
        }

        everyPairTalksUntilNothingChanges();

        StringBuilder kept = new StringBuilder(nodes.getFirst().text(false));
        for (ReplicationNode node : nodes) {
            assertThat(node.text(false)).isEqualTo(nodes.getFirst().text(false));
            kept.append(node.text(true));
        }
        assertThat(kept).contains(edits);
    }

    private static void dieAfterAccepting(ReplicationNode node, ReplicationNode other) throws IOException {
        node.replica().finish(node.settings());
        node.accept(other.replica().text());
        node.restart();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void editsOneAfterTheOtherOnAnyNodesAllServeWithoutAConflictThoughANodeIsAway(long seed) throws IOException {
        Random random = new Random(seed);
        startNodes();
        List<ReplicationNode> present = nodes.subList(1, NODES);
        for (int step = 0; step < 5; step++) {
            ReplicationNode editor = present.get(random.nextInt(present.size()));
            edit(editor, random);
            editor.note();
            for (ReplicationNode node : present) {
                node.pull(editor);
            }
        }

        everyPairTalksUntilNothingChanges();

        for (ReplicationNode node : nodes) {
            assertThat(node.text(false)).contains(edits);
            assertThat(node.text(true)).isEmpty();
        }
    }
}
