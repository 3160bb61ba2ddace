package org.bolabaden.outrider.health.probe.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bolabaden.outrider.config.registry.OutboundAddressPolicy;
import org.bolabaden.outrider.config.registry.values.NodeName;
import org.bolabaden.outrider.health.probe.ProbeSettings;
import org.junit.jupiter.api.Test;

class ConcurrencyLimitTest {
    private static final long LONGEST = Duration.ofSeconds(1).toNanos();
    private static final long PAUSE = Duration.ofMillis(50).toNanos();
    private static final ProbeSettings SETTINGS = new ProbeSettings(
            2, "outrider/test", () -> null, name -> false, new NodeName("here"), OutboundAddressPolicy.ANY);

    private final ConcurrencyLimit admission = new ConcurrencyLimit(2);
    private final ScheduledCheck first = target(1);
    private final ScheduledCheck second = target(2);
    private final ScheduledCheck third = target(3);

    private static ScheduledCheck target(int port) {
        return new ScheduledCheck(PreparedCheck.of(Backends.at(port).build(), SETTINGS), true);
    }

    private void all() {
        admission.add(first);
        admission.add(second);
        admission.add(third);
    }

    @Test
    void onlySoManyAreLetInInTheirOrder() {
        all();
        assertThat(admission.idle(0, LONGEST)).isZero();
        assertThat(admission.next(0)).isSameAs(first);
        assertThat(admission.next(0)).isSameAs(second);
        assertThat(admission.next(0)).isNull();
        assertThat(admission.idle(0, LONGEST)).isEqualTo(LONGEST);

        admission.release(first);
        assertThat(admission.next(0)).isSameAs(third);
    }

    @Test
    void oneThatTheSystemRefusedIsTheFirstAfterAPause() {
        all();
        admission.next(0);
        admission.release(first);
        admission.refused(first, 0);

        assertThat(admission.next(PAUSE - 1)).isNull();
        assertThat(admission.idle(10, LONGEST)).isEqualTo(PAUSE - 10);
        assertThat(admission.next(PAUSE)).isSameAs(first);
    }

    @Test
    void silentBackendsLeaveAPlaceForOneThatAnswersUntilItIsSilentToo() {
        ConcurrencyLimit sixteen = new ConcurrencyLimit(16);
        IntStream.range(10, 40).forEach(port -> sixteen.add(target(port)));
        assertThat(Stream.generate(() -> sixteen.next(0)).takeWhile(Objects::nonNull))
                .hasSize(15);
        first.ended(false);

        for (int timeouts = 0; timeouts < 3; timeouts++) {
            sixteen.add(first);
            assertThat(sixteen.next(0)).isSameAs(first);
            sixteen.release(first);
            first.ended(true);
        }

        sixteen.add(first);
        assertThat(sixteen.next(0)).isNull();
    }

    @Test
    void oneThatIsNoLongerWantedIsNotLetIn() {
        all();
        admission.remove(first);
        assertThat(admission.next(0)).isSameAs(second);
        admission.clear();
        assertThat(admission.next(0)).isNull();
        assertThat(admission.taken()).isEqualTo(1);
    }
}
