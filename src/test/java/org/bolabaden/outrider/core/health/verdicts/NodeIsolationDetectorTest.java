package org.bolabaden.outrider.core.health.verdicts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.core.config.TestBackends.peer;

import java.net.InetAddress;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.health.probe.FailureReason;
import org.bolabaden.outrider.core.health.probe.FailureReason.Kind;
import org.bolabaden.outrider.core.health.probe.ProbeResult;
import org.bolabaden.outrider.core.health.verdicts.BackendHealth.Rules;
import org.junit.jupiter.api.Test;

class NodeIsolationDetectorTest {
    private static final Instant START = Instant.parse("2026-11-22T10:00:00Z");
    private static final Rules WITH_ISOLATION_GUARD =
            new Rules(new RiseFallThresholds(2, 2), Optional.empty(), true, NeverPassedCheckPolicy.FULL);
    private static final BackendId ONE = peer("redis", "node1", 6379).id();
    private static final BackendId OTHER = peer("redis", "node2", 6379).id();

    private final World world = new World();
    private final NodeIsolationDetector detector = new NodeIsolationDetector(world);
    private Collection<String> hosts = List.of("node1", "node2");

    /** Remembers what it is asked and told. */
    private static final class World implements ReachabilityCheck {
        private final List<String> told = new ArrayList<>();
        private List<String> witnesses = List.of();
        private int questions;

        @Override
        public boolean isRemote(Backend backend, Optional<InetAddress> address) {
            return true;
        }

        @Override
        public List<String> witnesses() {
            return witnesses;
        }

        @Override
        public void probe() {
            questions++;
        }

        @Override
        public void isolated(SuspectedPartition isolation) {
            told.add(isolation.reason());
        }

        @Override
        public void ended(SuspectedPartition isolation, String why) {
            told.add("over: " + why);
        }
    }

    private static Instant at(double seconds) {
        return START.plusMillis(Math.round(seconds * 1_000));
    }

    private static ProbeResult result(Kind failure, Instant when) {
        return new ProbeResult(
                when,
                new ProbeResult.Timings(0, 1, 0, 0, 1),
                Optional.ofNullable(failure).map(FailureReason::new),
                Optional.empty(),
                0);
    }

    private static BackendHealth up() {
        return BackendHealth.unverified(START).after(result(null, START), START, WITH_ISOLATION_GUARD);
    }

    private static BackendHealth silent() {
        return up().after(result(Kind.CONNECT_TIMEOUT, START), START, WITH_ISOLATION_GUARD);
    }

    private static BackendHealth suspected() {
        return silent().after(result(Kind.CONNECT_TIMEOUT, START), START, WITH_ISOLATION_GUARD);
    }

    private static ReachabilityEvidence answered(double asked) {
        return new ReachabilityEvidence("node3", at(asked), at(asked));
    }

    private void judged(BackendId backend, BackendHealth health, double seconds) {
        detector.judged(backend, health, at(seconds), () -> hosts);
    }

    private void isolate() {
        judged(ONE, silent(), 0);
        judged(ONE, suspected(), 1);
        assertThat(detector.isolation()).isPresent();
    }

    @Test
    void evidenceIsWaitedForWhileABackendIsSilentAndWhileOthersAreAskedBecauseOfIt() {
        assertThat(detector.waits()).isFalse();

        judged(ONE, silent(), 0);
        assertThat(detector.waits()).isTrue();

        judged(ONE, up(), 1);
        assertThat(detector.unheard()).isEmpty();
        assertThat(detector.waits()).as("the answers are still to come").isTrue();

        detector.onReachable(answered(1), at(1), id -> false);
        assertThat(detector.waits()).isFalse();
    }

    @Test
    void aBackendThatNobodyWasHeardSinceIsWaitedForAlthoughTheNodeIsConnected() {
        judged(ONE, silent(), 0);

        detector.onReachable(answered(1), at(1), id -> true);

        assertThat(detector.unheard()).containsExactly(ONE);
        assertThat(detector.waits()).isTrue();
    }

    @Test
    void whoStaysUnheardHasOthersAskedAgain() {
        judged(ONE, silent(), 0);
        int before = world.questions;

        detector.onReachable(answered(1), at(1), id -> true);
        assertThat(world.questions).isEqualTo(before + 1);

        detector.onReachable(answered(1), at(1), id -> false);
        assertThat(world.questions).as("nobody is waited for").isEqualTo(before + 1);
    }

    @Test
    void beforeItIsIsolatedEverySilentCheckHasOthersAsked() {
        judged(ONE, silent(), 0);
        judged(OTHER, silent(), 0.1);
        judged(OTHER, silent(), 0.2);

        assertThat(world.questions).isEqualTo(3);
    }

    @Test
    void whileItIsIsolatedOthersAreAskedOnceASecond() {
        isolate();
        int before = world.questions;

        judged(ONE, suspected(), 1.999);
        judged(OTHER, suspected(), 1.999);
        assertThat(world.questions).isEqualTo(before);

        judged(ONE, suspected(), 2);
        judged(ONE, suspected(), 2.5);
        assertThat(world.questions).isEqualTo(before + 1);
    }

    @Test
    void anIsolationIsToldOnceAndItsEndWithHowLongItLasted() {
        isolate();
        judged(OTHER, suspected(), 2);
        judged(ONE, suspected(), 3);
        assertThat(world.told).hasSize(1);

        detector.onReachable(answered(5), at(5), id -> false);
        detector.onReachable(answered(6), at(6), id -> false);

        assertThat(world.told).hasSize(2).last().isEqualTo("over: node3 answers, after 5 s");
        assertThat(detector.isolation()).isEmpty();
    }

    @Test
    void anAnswerToWhatWasAskedBeforeTheSilenceEndsNothing() {
        isolate();

        detector.onReachable(answered(-1), at(5), id -> true);

        assertThat(detector.isolation()).isPresent();
    }

    @Test
    void turnedOffNobodyIsWaitedForAnyMore() {
        isolate();

        detector.off(at(2));

        assertThat(detector.unheard()).isEmpty();
        assertThat(detector.waits()).isFalse();
        assertThat(world.told).last().isEqualTo("over: health_checks.isolation was turned off, after 2 s");
    }

    @Test
    void oneOfTheSilentThatIsStillListedKeepsTheIsolationUp() {
        isolate();
        judged(OTHER, suspected(), 1);

        detector.retain(Set.of(OTHER), at(2));
        assertThat(detector.isolation()).isPresent();

        detector.retain(Set.of(), at(3));
        assertThat(detector.isolation()).isEmpty();
    }

    @Test
    void eightHostsAreNamedAndTheRestIsCounted() {
        world.witnesses = IntStream.rangeClosed(1, 8).mapToObj(i -> "w" + i).toList();
        hosts = IntStream.rangeClosed(1, 10).mapToObj(i -> "n" + i).toList();

        isolate();

        assertThat(world.told.getFirst())
                .startsWith("no other host answers (n1, n2, n3, n4, n5, n6, n7, n8 and 2 more), nor any witness"
                        + " (w1, w2, w3, w4, w5, w6, w7, w8): this node");
    }

    @Test
    void theOnlyHostThatIsSilentWithAWitnessThatIsSilentTooIsACutConnection() {
        world.witnesses = List.of("w1");
        hosts = List.of("node1");

        isolate();

        assertThat(world.told.getFirst()).startsWith("no other host answers (node1), nor any witness (w1)");
    }
}
