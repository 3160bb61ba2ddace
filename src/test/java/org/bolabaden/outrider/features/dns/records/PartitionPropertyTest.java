package org.bolabaden.outrider.features.dns.records;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.health.drain.LocalDrains;
import org.bolabaden.outrider.core.health.verdicts.AllBackendsHealthSummary;
import org.bolabaden.outrider.features.dns.records.Fleet.Member;
import org.bolabaden.outrider.features.fleet.peers.NodeReport;
import org.bolabaden.outrider.features.fleet.peers.Peers;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Nodes lose each other and their power, while all that run still reach the zone. The product's own majority says who
 * is dead. The zone takes changes without conditions, as Cloudflare's does, and a call ends before the nodes poll each
 * other again.
 */
@Tag("untimed")
class PartitionPropertyTest {
    private static final int SEEDS = Integer.getInteger("outrider.partitions", 100);
    private static final Duration POLL = Duration.ofSeconds(20);
    private static final Duration DEAD_AFTER = Duration.ofMinutes(1);
    private static final int ROUNDS_TO_REST = 10;

    private static final class World {
        private final long seed;
        private final Random random;
        private final SharedZone zone = new SharedZone();
        private final Fleet fleet = new Fleet(zone);
        private final Map<Member, Peers> peers = new HashMap<>();
        private final Set<List<Member>> cut = new HashSet<>();
        private final Set<Member> off = new HashSet<>();
        private Instant now = Instant.EPOCH;

        World(long seed, int size) {
            this.seed = seed;
            random = new Random(seed);
            for (int number = 1; number <= size; number++) {
                fleet.join("node" + number, number, false);
            }
            fleet.members().forEach(this::boot);
            assertThat(fleet.settle()).isTrue();
        }

        private static NodeName name(Member member) {
            return new NodeName(member.name);
        }

        private List<Member> others(Member member) {
            return fleet.members().stream()
                    .filter(other -> !other.equals(member))
                    .toList();
        }

        private List<Member> running() {
            return fleet.members().stream()
                    .filter(member -> !off.contains(member))
                    .toList();
        }

        private Member any() {
            return fleet.members().get(random.nextInt(fleet.members().size()));
        }

        void boot(Member member) {
            off.remove(member);
            member.dead = Set.of();
            peers.put(
                    member,
                    Peers.NONE.following(
                            others(member).stream()
                                    .collect(
                                            Collectors.toMap(World::name, other -> URI.create("http://" + other.name))),
                            Map.of(),
                            false,
                            now));
        }

        void change() {
            switch (random.nextInt(7)) {
                case 0 -> split();
                case 1, 2 -> cut.add(List.of(any(), any()));
                case 3 -> cut.clear();
                case 4 -> off.add(any());
                case 5 -> boot(any());
                default -> any().withdrawn = random.nextBoolean();
            }
        }

        private void split() {
            Map<Member, Integer> sides = new HashMap<>();
            fleet.members().forEach(member -> sides.put(member, random.nextInt(3)));
            cut.clear();
            sides.forEach((one, side) -> sides.forEach((other, otherSide) -> {
                if (!side.equals(otherSide)) {
                    cut.add(List.of(one, other));
                }
            }));
        }

        /** The nodes poll each other, and then work on the zone in any order. */
        void round() {
            now = now.plus(POLL);
            running().forEach(this::poll);
            for (int step = 0; step < 30; step++) {
                Member member = any();
                if (!off.contains(member)) {
                    fleet.step(member);
                    assertARecord();
                }
            }
            for (Member member : running()) {
                fleet.finish(member);
                assertARecord();
            }
        }

        private void assertARecord() {
            assertThat(zone.records())
                    .as("records with seed %d at %s", seed, now)
                    .isNotEmpty();
        }

        private void poll(Member member) {
            for (Member other : others(member)) {
                boolean silent = off.contains(other) || cut.contains(List.of(member, other));
                Optional<NodeReport> report = Optional.of(report(other));
                peers.computeIfPresent(
                        member,
                        (_, known) -> silent
                                ? known.failed(name(other), "timeout", now)
                                : known.answered(name(other), report, now));
            }
            member.dead = peers.getOrDefault(member, Peers.NONE).lost(name(member)).entrySet().stream()
                    .filter(lost -> !lost.getValue().plus(DEAD_AFTER).isAfter(now))
                    .map(lost -> lost.getKey().value())
                    .collect(Collectors.toSet());
        }

        private NodeReport report(Member member) {
            return NodeReport.of(
                    name(member),
                    "1",
                    Registry.EMPTY,
                    Instant.EPOCH,
                    Optional.empty(),
                    new AllBackendsHealthSummary(0, Map.of()),
                    LocalDrains.NONE,
                    Map.of(),
                    peers.getOrDefault(member, Peers.NONE));
        }

        void rest() {
            for (int round = 0; round < ROUNDS_TO_REST; round++) {
                round();
            }
        }

        List<String> inZone() {
            return zone.records().stream()
                    .flatMap(record -> record.mark().node().stream())
                    .sorted()
                    .toList();
        }
    }

    @Test
    void noPartitionRemovesTheLastRecordAndEveryNodeIsBackWhenAllIsMended() {
        for (int seed = 0; seed < SEEDS; seed++) {
            World world = new World(seed, 2 + seed % 4);
            for (int change = 0; change < 15; change++) {
                world.change();
                for (int rounds = world.random.nextInt(9); rounds > 0; rounds--) {
                    world.round();
                }
            }
            world.cut.clear();
            new ArrayList<>(world.off).forEach(world::boot);
            world.fleet.members().forEach(member -> member.withdrawn = false);
            world.rest();

            assertThat(world.inZone()).as("seed %d", seed).hasSameSizeAs(world.fleet.members());
        }
    }

    @Test
    void twoNodesThatShareAThirdOnesVoteDoNotRemoveEachOther() {
        for (int seed = 0; seed < SEEDS; seed++) {
            World world = new World(seed, 3);
            List<Member> nodes = world.fleet.members();
            nodes.getLast().withdrawn = true;
            for (Member unheard : nodes.subList(0, 2)) {
                nodes.forEach(asking -> world.cut.add(List.of(asking, unheard)));
            }
            world.rest();

            assertThat(world.inZone()).as("seed %d", seed).containsExactly("node1", "node2");
        }
    }

    @Test
    void aMajorityRemovesADeadNodeEvenIfItIsDrainedItself() {
        World world = new World(1, 3);
        world.fleet.members().subList(0, 2).forEach(member -> member.withdrawn = true);
        world.rest();
        assertThat(world.inZone()).containsExactly("node3");

        world.off.add(world.fleet.members().getLast());
        world.rest();

        assertThat(world.inZone()).singleElement().isIn("node1", "node2");
    }

    @Test
    void oneOfTwoNodesIsNoMajority() {
        World world = new World(1, 2);
        world.off.add(world.fleet.members().getLast());
        world.rest();

        assertThat(world.inZone()).containsExactly("node1", "node2");
    }
}
