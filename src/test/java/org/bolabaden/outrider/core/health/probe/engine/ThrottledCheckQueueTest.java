package org.bolabaden.outrider.core.health.probe.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.OutboundAddressPolicy;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.health.probe.CheckThrottlePolicy.Urgency;
import org.bolabaden.outrider.core.health.probe.ProbeSettings;
import org.bolabaden.outrider.core.health.ratelimit.TraefikProbeRateLimiter;
import org.junit.jupiter.api.Test;

/** Which of an edge's due checks start, on a clock that the test moves. */
class ThrottledCheckQueueTest {
    private static final long SECOND = Duration.ofSeconds(1).toNanos();
    private static final ProbeSettings SETTINGS = new ProbeSettings(
            16, "outrider/test", () -> null, _ -> false, new NodeName("here"), OutboundAddressPolicy.ANY);

    private long now;
    private final TraefikProbeRateLimiter rateLimiter = new TraefikProbeRateLimiter(() -> now);
    private final ThrottledCheckQueue queue = new ThrottledCheckQueue(rateLimiter, now);

    private List<ScheduledCheck> due(int count, Urgency urgency) {
        List<ScheduledCheck> checks = IntStream.range(0, count)
                .mapToObj(_ ->
                        new ScheduledCheck(PreparedCheck.of(Backends.at(443).build(), SETTINGS), true))
                .toList();
        checks.forEach(check -> queue.add(check, urgency));
        return checks;
    }

    private List<ScheduledCheck> started() {
        return Stream.generate(() -> queue.next(now))
                .takeWhile(Objects::nonNull)
                .toList();
    }

    @Test
    void fortyDueChecksMakeTwoHandshakesAtATime() {
        List<ScheduledCheck> checks = due(40, Urgency.FIRST);
        assertThat(started()).isEqualTo(checks.subList(0, 2));
        assertThat(queue.idle(now, SECOND)).isEqualTo(SECOND);

        queue.remove(checks.getFirst());

        assertThat(started()).containsExactly(checks.get(2));
    }

    @Test
    void aBusyEdgeGetsOneCheckInEachTurn() {
        rateLimiter.answered(SECOND / 4);
        List<ScheduledCheck> routine = due(5, Urgency.ROUTINE);
        assertThat(started()).containsExactly(routine.getFirst());
        queue.remove(routine.getFirst());
        assertThat(started()).isEmpty();

        now += queue.idle(now, SECOND);

        assertThat(now).isEqualTo(SECOND / 2);
        assertThat(started()).containsExactly(routine.get(1));
    }

    @Test
    void aBusyEdgeGetsTheFirstChecksOfItsNamesOneAfterTheOtherAndBeforeTheRest() {
        rateLimiter.answered(SECOND / 4);
        due(5, Urgency.ROUTINE);

        for (ScheduledCheck first : due(40, Urgency.FIRST)) {
            assertThat(started()).containsExactly(first);
            queue.remove(first);
        }

        assertThat(started()).isEmpty();
    }

    @Test
    void theChecksThatConfirmAFaultWaitForNoTurnAndAreFew() {
        List<ScheduledCheck> routine = due(40, Urgency.ROUTINE);
        assertThat(started()).hasSize(2);
        rateLimiter.answered(SECOND);

        List<ScheduledCheck> urgent = due(40, Urgency.URGENT);

        assertThat(started()).isEqualTo(urgent.subList(0, 3));
        Stream.concat(routine.stream(), urgent.stream()).forEach(queue::connected);
        now += SECOND;
        assertThat(started()).isEmpty();
    }

    @Test
    void urgentChecksDoNotWaitForTheTimeoutsOfADeadNode() {
        due(30, Urgency.URGENT);
        assertThat(started()).hasSize(5);

        now += queue.idle(now, SECOND);

        assertThat(Duration.ofNanos(now)).hasMillis(20);
        assertThat(started()).hasSize(25);
    }

    @Test
    void allChecksOfAnEdgeThatTakesNoConnectionStartAtOnce() {
        rateLimiter.timedOut(SECOND);
        rateLimiter.missed();

        assertThat(due(40, Urgency.ROUTINE)).isEqualTo(started());
    }

    @Test
    void aWaitingCheckThatBecomesUrgentStartsOnce() {
        List<ScheduledCheck> checks = due(3, Urgency.ROUTINE);

        queue.add(checks.getLast(), Urgency.URGENT);

        assertThat(started()).containsExactly(checks.getLast(), checks.getFirst());
        checks.forEach(queue::remove);
        assertThat(queue.isUnused(now)).isTrue();
    }
}
