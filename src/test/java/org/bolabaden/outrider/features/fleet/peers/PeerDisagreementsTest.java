package org.bolabaden.outrider.features.fleet.peers;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.TestBackends;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.health.drain.LocalDrains;
import org.bolabaden.outrider.core.health.verdicts.BackendVerdict;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.Faults;
import org.junit.jupiter.api.Test;

class PeerDisagreementsTest {
    private static final NodeName ONE = new NodeName("node1");
    private static final NodeName TWO = new NodeName("node2");
    private static final Backend SITE = TestBackends.peer("site", "node3", 80);
    private static final Backend SHOP = TestBackends.peer("shop", "node3", 81);
    private static final Map<BackendId, BackendVerdict.Status> ALL_UP = Map.of();
    private static final Map<BackendId, BackendVerdict.Status> BOTH_DOWN =
            Map.of(SITE.id(), BackendVerdict.Status.DOWN, SHOP.id(), BackendVerdict.Status.DOWN);

    private final List<Event> events = new ArrayList<>();
    private final Faults discord = new Faults(events::add);
    private Instant now = Instant.parse("2026-11-28T10:00:00Z");

    private static NodeReport view(
            NodeName node, String registry, boolean isolated, Map<BackendId, BackendVerdict.Status> notUp) {
        return new NodeReport(
                node,
                "1",
                registry,
                Instant.EPOCH,
                isolated ? Optional.of("nobody answers") : Optional.empty(),
                2,
                notUp,
                LocalDrains.NONE,
                Map.of(),
                Map.of());
    }

    private static NodeReport one(Map<BackendId, BackendVerdict.Status> notUp) {
        return view(ONE, "abc", false, notUp);
    }

    private static NodeReport two(Map<BackendId, BackendVerdict.Status> notUp) {
        return view(TWO, "abc", false, notUp);
    }

    private void compare(NodeReport own, NodeReport peer, Duration later) {
        now = now.plus(later);
        Peers peers = Peers.NONE
                .following(Map.of(TWO, URI.create("http://node2:9180")), Map.of(), false, now)
                .answered(TWO, Optional.of(peer), now);
        discord.set(
                new PeerDisagreements(own, List.of(SITE, SHOP), HealthCheckAssignment.ALL, false)
                        .with(peers.of(TWO).orElseThrow()),
                now);
    }

    private List<String> told() {
        return events.stream().map(Event::name).toList();
    }

    @Test
    void whatOneSeesDownAndTheOtherUpForTenSecondsIsToldOnceAndSoIsItsEnd() {
        compare(one(ALL_UP), two(BOTH_DOWN), Duration.ZERO);
        compare(one(ALL_UP), two(BOTH_DOWN), Duration.ofSeconds(9));
        assertThat(told()).isEmpty();

        compare(one(ALL_UP), two(BOTH_DOWN), Duration.ofSeconds(1));
        compare(one(ALL_UP), two(BOTH_DOWN), Duration.ofSeconds(60));
        assertThat(told()).containsExactly("peers_disagree");
        assertThat(events.getFirst().reason().orElseThrow())
                .contains(
                        "node2 sees backends on node3 as down, but this node sees them as up: shop/node3:81, site/node3:80");

        compare(one(ALL_UP), two(ALL_UP), Duration.ofSeconds(2));
        assertThat(told()).containsExactly("peers_disagree", "peers_agree");
    }

    @Test
    void theOtherWayRoundTooAndOneBackendMoreIsNotReported() {
        Map<BackendId, BackendVerdict.Status> siteDown = Map.of(SITE.id(), BackendVerdict.Status.DOWN);
        compare(one(siteDown), two(ALL_UP), Duration.ZERO);
        compare(one(BOTH_DOWN), two(ALL_UP), Duration.ofSeconds(10));
        compare(one(siteDown), two(ALL_UP), Duration.ofSeconds(10));

        assertThat(told()).containsExactly("peers_disagree");
        assertThat(events.getFirst().reason().orElseThrow()).contains("node2 sees backends on node3 as up");
    }

    @Test
    void whatIsNotJudgedYetOrHeldIsNoDifference() {
        compare(
                one(ALL_UP),
                two(Map.of(SITE.id(), BackendVerdict.Status.UNVERIFIED, SHOP.id(), BackendVerdict.Status.HELD)),
                Duration.ZERO);

        assertThat(discord.isEmpty()).isTrue();
    }

    @Test
    void whoIsCutOffSeesEverythingDownAndIsNotArguedWith() {
        compare(one(ALL_UP), view(TWO, "abc", true, BOTH_DOWN), Duration.ZERO);
        assertThat(discord.isEmpty()).isTrue();

        compare(view(ONE, "abc", true, BOTH_DOWN), two(ALL_UP), Duration.ZERO);

        assertThat(discord.isEmpty()).isTrue();
    }

    @Test
    void anotherRegistryIsToldWhenItLastsAndVerdictsAreNotComparedThen() {
        NodeReport other = view(TWO, "def", false, BOTH_DOWN);
        compare(one(ALL_UP), other, Duration.ZERO);
        compare(one(ALL_UP), other, Duration.ofSeconds(89));
        assertThat(told()).isEmpty();

        compare(one(ALL_UP), other, Duration.ofSeconds(1));
        compare(one(ALL_UP), two(ALL_UP), Duration.ofSeconds(1));

        assertThat(told()).containsExactly("registry_skew", "registry_in_step");
        assertThat(events.getFirst().reason().orElseThrow()).contains("abc", "node2 has used version def");
    }

    @Test
    void ofManyBackendsTheFirstFiveAreNamed() {
        List<Backend> many = IntStream.range(0, 7)
                .mapToObj(i -> TestBackends.peer("s" + i, "node3", 80))
                .toList();
        Map<BackendId, BackendVerdict.Status> down =
                many.stream().collect(Collectors.toMap(Backend::id, backend -> BackendVerdict.Status.DOWN));

        assertThat(words(many, down, HealthCheckAssignment.ALL))
                .containsExactly("s0/node3:80, s1/node3:80, s2/node3:80, s3/node3:80, s4/node3:80 and 2 more");
        assertThat(words(many.subList(0, 5), down, HealthCheckAssignment.ALL))
                .containsExactly("s0/node3:80, s1/node3:80, s2/node3:80, s3/node3:80, s4/node3:80");
    }

    private List<String> words(
            List<Backend> backends, Map<BackendId, BackendVerdict.Status> down, HealthCheckAssignment assignment) {
        return new PeerDisagreements(one(ALL_UP), backends, assignment, false)
                .with(fleet(two(down)).of(TWO).orElseThrow()).stream()
                        .map(fault -> fault.event().reason().orElseThrow().split(": ", 2)[1])
                        .toList();
    }

    private Peers fleet(NodeReport peer) {
        return Peers.NONE
                .following(Map.of(TWO, URI.create("http://node2:9180")), Map.of(), false, now)
                .answered(TWO, Optional.of(peer), now);
    }

    @Test
    void ofAPeerThatDoesNotObserveABackendNothingIsBelieved() {
        Set<NodeName> others =
                IntStream.range(2, 12).mapToObj(i -> new NodeName("node" + i)).collect(Collectors.toSet());
        List<Backend> many = IntStream.range(0, 40)
                .mapToObj(i -> TestBackends.peer("s" + i, "node99", 80))
                .toList();
        HealthCheckAssignment assignment = HealthCheckAssignment.of(ONE, others, many, 3);
        Backend observed = many.stream()
                .filter(backend -> assignment.observes(TWO, backend.id()))
                .findFirst()
                .orElseThrow();
        Backend other = many.stream()
                .filter(backend -> !assignment.observes(TWO, backend.id()))
                .findFirst()
                .orElseThrow();
        Map<BackendId, BackendVerdict.Status> down =
                Map.of(observed.id(), BackendVerdict.Status.DOWN, other.id(), BackendVerdict.Status.DOWN);

        assertThat(words(many, down, assignment)).containsExactly(observed.id().toString());
    }

    @Test
    void aPeerThatDoesNotAnswerDiffersInNothingAndTheEndSaysHowLongItLasted() {
        compare(one(ALL_UP), two(BOTH_DOWN), Duration.ZERO);
        compare(one(ALL_UP), two(BOTH_DOWN), Duration.ofSeconds(10));
        now = now.plusSeconds(20);
        Peers silent = fleet(two(BOTH_DOWN));
        for (int i = 0; i < 3; i++) {
            silent = silent.failed(TWO, "no answer", now);
        }
        discord.set(
                new PeerDisagreements(one(ALL_UP), List.of(SITE, SHOP), HealthCheckAssignment.ALL, false)
                        .with(silent.of(TWO).orElseThrow()),
                now);

        assertThat(events).last().satisfies(event -> {
            assertThat(event.name()).isEqualTo("peers_agree");
            assertThat(event.reason().orElseThrow()).startsWith("node2 saw backends on node3 as down: the nodes agree");
            assertThat(event.duration()).contains(Duration.ofSeconds(30));
        });
    }

    @Test
    void whatWasNeverToldEndsWithoutAWord() {
        compare(one(ALL_UP), two(BOTH_DOWN), Duration.ZERO);
        compare(one(ALL_UP), two(ALL_UP), Duration.ofSeconds(60));

        assertThat(told()).isEmpty();
    }

    @Test
    void whatBothSeeDownIsNoDifference() {
        compare(one(BOTH_DOWN), two(BOTH_DOWN), Duration.ZERO);

        assertThat(discord.isEmpty()).isTrue();
    }
}
