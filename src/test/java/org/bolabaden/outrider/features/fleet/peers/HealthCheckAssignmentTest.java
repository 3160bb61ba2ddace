package org.bolabaden.outrider.features.fleet.peers;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.TestBackends;
import org.bolabaden.outrider.core.config.checks.HealthCheckDefinition;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.junit.jupiter.api.Test;

class HealthCheckAssignmentTest {
    private static final List<Backend> BACKENDS = IntStream.range(0, 200)
            .mapToObj(number -> TestBackends.peer("site", "host" + number, 8080))
            .toList();

    private static NodeName node(int number) {
        return new NodeName("node" + number);
    }

    private static Set<NodeName> nodes(int count) {
        return IntStream.range(0, count)
                .mapToObj(HealthCheckAssignmentTest::node)
                .collect(Collectors.toSet());
    }

    private static HealthCheckAssignment of(NodeName self, Set<NodeName> all, int observers) {
        Set<NodeName> others = new HashSet<>(all);
        others.remove(self);
        return HealthCheckAssignment.of(self, others, BACKENDS, observers);
    }

    @Property(tries = 50)
    void everyBackendHasAsManyObserversAsAskedForAndAllNodesKnowThemAlike(
            @ForAll @IntRange(min = 2, max = 60) int count, @ForAll @IntRange(min = 1, max = 5) int observers) {
        Set<NodeName> all = nodes(count);
        HealthCheckAssignment first = of(node(0), all, observers);
        HealthCheckAssignment last = of(node(count - 1), all, observers);

        for (Backend backend : BACKENDS) {
            long watching = all.stream()
                    .filter(node -> first.observes(node, backend.id()))
                    .count();
            assertThat(watching).isEqualTo(Math.min(observers, count));
            assertThat(last.observers(backend.id())).isEqualTo(first.observers(backend.id()));
        }
    }

    @Property(tries = 50)
    void aNodeThatGoesMovesNoDutyButItsOwn(
            @ForAll @IntRange(min = 5, max = 60) int count, @ForAll @IntRange(min = 1, max = 59) int which) {
        Set<NodeName> all = nodes(count);
        NodeName gone = node(which % count == 0 ? 1 : which % count);
        Set<NodeName> left = new HashSet<>(all);
        left.remove(gone);
        HealthCheckAssignment before = of(node(0), all, 3);
        HealthCheckAssignment after = of(node(0), left, 3);

        for (Backend backend : BACKENDS) {
            Set<NodeName> was = new HashSet<>(before.observers(backend.id()));
            was.remove(gone);
            assertThat(after.observers(backend.id())).containsAll(was).hasSize(3);
        }
    }

    @Test
    void dutiesAreSpreadEvenly() {
        HealthCheckAssignment assignment = of(node(0), nodes(20), 3);
        Map<NodeName, Integer> counts = new HashMap<>();
        BACKENDS.forEach(
                backend -> assignment.observers(backend.id()).forEach(node -> counts.merge(node, 1, Integer::sum)));

        // 30 each on average; by chance, four standard deviations are 20.
        assertThat(counts.values()).hasSize(20).allMatch(count -> count >= 10 && count <= 50);
    }

    @Test
    void theOthersCheckSeldomAndTheMoreSeldomTheMoreTheyAre() {
        assertThat(seldom(3)).as("as many nodes as observers: all check").isEmpty();
        assertThat(seldom(10)).containsOnly(Duration.ofSeconds(10));
        assertThat(seldom(61))
                .containsOnly(Duration.ofSeconds(2).multipliedBy(58).dividedBy(3));
        assertThat(seldom(1_000)).containsOnly(Duration.ofMinutes(5));
    }

    private static List<Duration> seldom(int count) {
        HealthCheckAssignment assignment = of(node(0), nodes(count), 3);
        return BACKENDS.stream()
                .flatMap(backend -> assignment.seldom(backend.id()).stream())
                .toList();
    }

    @Test
    void whatRunsOnThisNodeIsWatchedCloselyWhoeverObservesIt() {
        List<Backend> own = IntStream.range(0, 50)
                .mapToObj(number -> TestBackends.local("site" + number, "node0", 8080))
                .toList();
        HealthCheckAssignment assignment = HealthCheckAssignment.of(node(0), nodes(20), own, 3);

        assertThat(own).allMatch(backend -> assignment.seldom(backend.id()).isEmpty());
        assertThat(own).anyMatch(backend -> !assignment.observes(backend.id()));
    }

    @Test
    void newDutiesAreThoseThatWereSeldomAndAreNoLonger() {
        HealthCheckAssignment ten = of(node(0), nodes(10), 3);
        Set<BackendId> all = HealthCheckAssignment.ALL.newSince(ten);

        assertThat(all)
                .hasSizeBetween(100, 180)
                .allMatch(backend -> ten.seldom(backend).isPresent());
        assertThat(ten.newSince(HealthCheckAssignment.ALL)).isEmpty();
        assertThat(of(node(0), nodes(9), 3).newSince(ten))
                .isNotEmpty()
                .allMatch(backend -> ten.observes(node(9), backend));
    }

    @Test
    void theObserversAreTheSameOnEveryNodeWhateverItsVersion() {
        HealthCheckAssignment assignment = HealthCheckAssignment.of(node(0), nodes(12), BACKENDS.subList(0, 4), 3);

        assertThat(BACKENDS.subList(0, 4))
                .extracting(backend -> assignment.observers(backend.id()))
                .containsExactly(
                        List.of(node(10), node(11), node(0)),
                        List.of(node(11), node(10), node(2)),
                        List.of(node(9), node(8), node(7)),
                        List.of(node(0), node(2), node(9)));
    }

    @Test
    void thisNodesOwnDutiesAreThoseThatAllSeeInIt() {
        HealthCheckAssignment assignment = of(node(0), nodes(12), 3);

        assertThat(assignment.observers()).isNotEmpty();
        assertThat(HealthCheckAssignment.ALL.observers()).isEmpty();
        assertThat(of(node(0), nodes(3), 3).observers()).isEmpty();
        assertThat(BACKENDS).allSatisfy(backend -> {
            boolean observed = assignment.observers(backend.id()).contains(node(0));
            assertThat(assignment.observes(backend.id())).isEqualTo(observed);
            assertThat(assignment.seldom(backend.id()).isEmpty()).isEqualTo(observed);
            assertThat(HealthCheckAssignment.ALL.observes(node(7), backend.id()))
                    .isTrue();
        });
    }

    @Test
    void aBackendThatIsCheckedSeldomAnywayIsNotCheckedMoreOftenThanEveryFiveIntervals() {
        Backend plain = BACKENDS.getFirst();
        Backend slow = new Backend(
                plain.id(),
                plain.node(),
                plain.address(),
                false,
                plain.weight(),
                plain.url(),
                plain.backendTls(),
                new HealthCheckDefinition.Tcp(
                        new HealthCheckDefinition.Schedule(Duration.ofMinutes(2), Duration.ofSeconds(1))));
        Set<NodeName> others = nodes(1000);

        assertThat(IntStream.range(0, 10)
                        .mapToObj(number -> HealthCheckAssignment.of(node(number), others, List.of(slow), 3)
                                .seldom(slow.id()))
                        .flatMap(Optional::stream))
                .isNotEmpty()
                .containsOnly(Duration.ofMinutes(10));
    }
}
