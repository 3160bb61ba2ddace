package org.bolabaden.outrider.features.fleet.discovery.passthrough;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Random histories of five nodes. Containers come and go, reports arrive late, twice and out of order, Traefiks load
 * their files late, and Outriders stand still for long. The routers are looked at after every step, so each state is
 * also one in which all Outriders die. {@code -Doutrider.histories=100000} tries more.
 */
@Tag("untimed")
class PassthroughLeasesTest {
    private static final int HISTORIES = Integer.getInteger("outrider.histories", 300);
    private static final int STEPS = 1_500;
    private static final int LOOP = Integer.MAX_VALUE;

    private static final class History {
        private final Random random;
        private final List<LeasingNode> nodes;
        private final Set<LeasingNode> stopped = new HashSet<>();
        private long clock = 1;

        History(long seed, boolean leases) {
            random = new Random(seed);
            nodes = Stream.of("a", "b", "c", "d", "e")
                    .map(name -> new LeasingNode(name, leases))
                    .toList();
            nodes.forEach(node -> others(node).forEach(other -> node.hear(other, 0)));
        }

        /** Returns the most nodes that a connection could ever pass, if no container had taken it. */
        int run(boolean losesState) {
            return IntStream.range(0, STEPS)
                    .map(_ -> {
                        step(pick(nodes), losesState);
                        return nodes.stream()
                                .mapToInt(node -> longest(node, 1))
                                .max()
                                .orElseThrow();
                    })
                    .max()
                    .orElseThrow();
        }

        private void step(LeasingNode node, boolean losesState) {
            int dice = random.nextInt(200);
            if (dice < 10) {
                node.container = random.nextInt(3) == 0;
            } else if (dice < 14) {
                var _ = stopped.remove(node) || stopped.add(node);
            } else if (dice < 15 && losesState) {
                node.loseState();
            } else if (dice < 50) {
                node.load();
            } else if (!stopped.contains(node)) {
                work(node);
            }
        }

        private void work(LeasingNode node) {
            LeasingNode other = pick(others(node));
            int latest = other.reports.size() - 1;
            switch (random.nextInt(8)) {
                case 0 -> node.hear(other, random.nextInt(10) == 0 ? random.nextInt(latest + 1) : latest);
                case 1, 2, 3 -> node.hear(other, latest);
                case 4, 5 -> node.decide(Instant.ofEpochMilli(clock++));
                case 6 -> node.write();
                default -> node.askTraefik();
            }
        }

        private int longest(LeasingNode from, int passed) {
            return passed > nodes.size()
                    ? LOOP
                    : nodes.stream()
                            .filter(next -> from.loaded.to().contains(next.name))
                            .mapToInt(next -> longest(next, passed + 1))
                            .reduce(passed, Math::max);
        }

        /** Lets those nodes work and hear each other until all is said. */
        void settle(List<LeasingNode> living) {
            for (int round = 0; round < 8; round++) {
                for (LeasingNode node : living) {
                    others(node).forEach(other -> node.hear(other, other.reports.size() - 1));
                    node.askTraefik();
                    node.decide(Instant.ofEpochMilli(clock++));
                    node.write();
                    node.loadAll();
                }
            }
        }

        private List<LeasingNode> others(LeasingNode node) {
            return nodes.stream().filter(other -> other != node).toList();
        }

        private LeasingNode pick(List<LeasingNode> among) {
            return among.get(random.nextInt(among.size()));
        }
    }

    private static IntStream longestOfEach(boolean leases, boolean losesState) {
        return IntStream.range(0, HISTORIES).map(seed -> new History(seed, leases).run(losesState));
    }

    @Test
    void noConnectionCanPassMoreThanThreeNodes() {
        List<Integer> bySeed = longestOfEach(true, false).boxed().toList();

        assertThat(IntStream.range(0, HISTORIES).filter(seed -> bySeed.get(seed) > 3))
                .as("seeds")
                .isEmpty();
        assertThat(bySeed).contains(3);
    }

    @Test
    void noConnectionCanLoopThoughNodesLoseTheirState() {
        List<Integer> bySeed = longestOfEach(true, true).boxed().toList();

        assertThat(bySeed.indexOf(LOOP)).as("seed").isNegative();
    }

    @Test
    void theSameHistoriesLoopWhereNodesActOnWhatTheyBelieve() {
        assertThat(longestOfEach(false, false).anyMatch(longest -> longest == LOOP))
                .isTrue();
    }

    @Test
    void afterAnyHistoryEveryNodeComesToLeadToAllOwners() {
        for (int seed = 0; seed < HISTORIES / 3; seed++) {
            History history = new History(seed, true);
            history.run(true);

            history.settle(history.nodes);

            List<NodeName> owners = history.nodes.stream()
                    .filter(node -> node.container)
                    .map(node -> node.name)
                    .toList();
            for (LeasingNode node : history.nodes) {
                assertThat(node.loaded.to())
                        .as("seed %d, node %s", seed, node.name)
                        .containsExactlyInAnyOrderElementsOf(node.container ? List.of() : owners);
            }
        }
    }

    @Test
    void aNameMovesTwiceWhileANodeThatLeadsToItsFirstOwnerIsDead() {
        History history = new History(0, true);
        List<LeasingNode> living = history.nodes.subList(0, 3);
        living.getFirst().container = true;
        history.settle(history.nodes);

        for (int owner = 1; owner <= 2; owner++) {
            living.get(owner - 1).container = false;
            living.get(owner).container = true;
            history.settle(living);

            assertThat(living.getFirst().loaded.to()).containsExactly(living.get(owner).name);
            assertThat(history.longest(history.nodes.getLast(), 1)).isEqualTo(3);
        }
        assertThat(living.get(1).loaded.to()).containsExactly(living.get(2).name);
    }
}
