package org.bolabaden.outrider.features.fleet.peers;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.time.Instant;
import java.util.HashSet;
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
import org.junit.jupiter.api.Test;

class BackendsToRecheckTest {
    private static final Instant NOW = Instant.parse("2026-11-29T10:00:00Z");
    private static final NodeName SELF = new NodeName("node0");
    private static final Backend SITE = TestBackends.peer("site", "10.0.0.9", 8080);
    private static final Set<NodeName> OTHERS = IntStream.range(1, 12)
            .mapToObj(number -> new NodeName("node" + number))
            .collect(Collectors.toSet());
    private static final HealthCheckAssignment DUTIES = HealthCheckAssignment.of(SELF, OTHERS, List.of(SITE), 3);

    private final NodeName observer = DUTIES.observers(SITE.id()).stream()
            .filter(node -> !node.equals(SELF))
            .findFirst()
            .orElseThrow();
    private final NodeName stranger = OTHERS.stream()
            .filter(node -> !DUTIES.observes(node, SITE.id()))
            .findFirst()
            .orElseThrow();

    private static NodeReport view(NodeName node, Map<BackendId, BackendVerdict.Status> notUp) {
        return new NodeReport(node, "1", "abc", NOW, Optional.empty(), 1, notUp, LocalDrains.NONE, Map.of(), Map.of());
    }

    private static Peers fleet(NodeName node, Map<BackendId, BackendVerdict.Status> notUp) {
        Map<NodeName, URI> urls = OTHERS.stream()
                .collect(Collectors.toMap(other -> other, other -> URI.create("http://" + other + ":9180")));
        return Peers.NONE
                .following(urls, Map.of(), true, NOW)
                .heard(Map.of(node, new StoredPeerState.Changed(view(node, notUp))), NOW);
    }

    private static BackendsToRecheck heard(
            NodeName from, BackendVerdict.Status before, BackendVerdict.Status after, BackendVerdict.Status own) {
        return BackendsToRecheck.between(
                fleet(from, as(before)), fleet(from, as(after)), DUTIES, any -> Optional.of(own));
    }

    private static Map<BackendId, BackendVerdict.Status> as(BackendVerdict.Status status) {
        return status == BackendVerdict.Status.UP ? Map.of() : Map.of(SITE.id(), status);
    }

    @Test
    void anObserverThatTakesABackendDownHasItLookedAt() {
        BackendsToRecheck recheck =
                heard(observer, BackendVerdict.Status.UP, BackendVerdict.Status.DOWN, BackendVerdict.Status.UP);

        assertThat(recheck.down()).containsExactly(SITE.id());
        assertThat(recheck.up()).isEmpty();
    }

    @Test
    void anObserverThatBringsABackendUpHasItLookedAt() {
        BackendsToRecheck recheck =
                heard(observer, BackendVerdict.Status.DOWN, BackendVerdict.Status.UP, BackendVerdict.Status.DOWN);

        assertThat(recheck.up()).containsExactly(SITE.id());
        assertThat(recheck.down()).isEmpty();
    }

    @Test
    void aStatusThatThisNodeHasAlreadyCausesNoRecheck() {
        assertThat(heard(observer, BackendVerdict.Status.UP, BackendVerdict.Status.DOWN, BackendVerdict.Status.DOWN)
                        .down())
                .isEmpty();
        assertThat(heard(observer, BackendVerdict.Status.DOWN, BackendVerdict.Status.UP, BackendVerdict.Status.UP)
                        .up())
                .isEmpty();
    }

    @Test
    void anObserverThatHoldsABackendDownHasNotBroughtItUp() {
        BackendsToRecheck recheck =
                heard(observer, BackendVerdict.Status.DOWN, BackendVerdict.Status.HELD, BackendVerdict.Status.DOWN);

        assertThat(recheck.up()).isEmpty();
    }

    @Test
    void whoDoesNotObserveABackendIsNotHeard() {
        assertThat(heard(stranger, BackendVerdict.Status.UP, BackendVerdict.Status.DOWN, BackendVerdict.Status.UP)
                        .down())
                .isEmpty();
    }

    @Test
    void ofABackendThatThisNodeDoesNotHaveNothingIsLookedAt() {
        assertThat(BackendsToRecheck.between(
                                fleet(observer, Map.of()),
                                fleet(observer, as(BackendVerdict.Status.DOWN)),
                                DUTIES,
                                any -> Optional.empty())
                        .down())
                .isEmpty();
    }

    @Test
    void throughAStoreANodeTellsOfWhatItObservesAlone() {
        Set<NodeName> others = new HashSet<>(OTHERS);
        others.add(SELF);
        others.remove(stranger);
        NodeReport all = view(stranger, as(BackendVerdict.Status.DOWN));

        assertThat(all.forStore(HealthCheckAssignment.of(stranger, others, List.of(SITE), 3))
                        .notUp())
                .isEmpty();
        assertThat(all.forStore(HealthCheckAssignment.ALL).notUp()).isEqualTo(all.notUp());
    }
}
