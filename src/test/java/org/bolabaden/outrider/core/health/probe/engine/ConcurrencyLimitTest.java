package org.bolabaden.outrider.core.health.probe.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.OutboundAddressPolicy;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.health.probe.ProbeSettings;
import org.junit.jupiter.api.Test;

class ConcurrencyLimitTest {
    private static final long LONGEST = Duration.ofSeconds(1).toNanos();
    private static final long PAUSE = Duration.ofMillis(50).toNanos();
    private static final ProbeSettings SETTINGS = new ProbeSettings(
            2, "outrider/test", () -> null, name -> false, new NodeName("here"), OutboundAddressPolicy.ANY);

    private final ConcurrencyLimit limit = new ConcurrencyLimit(2);
    private final ScheduledCheck first = target(1);
    private final ScheduledCheck second = target(2);
    private final ScheduledCheck third = target(3);

    private static ScheduledCheck target(int port) {
        return new ScheduledCheck(PreparedCheck.of(Backends.at(port).build(), SETTINGS), true);
    }

    private void all() {
        limit.add(first);
        limit.add(second);
        limit.add(third);
    }

    @Test
    void onlySoManyAreLetInInTheirOrder() {
        all();
        assertThat(limit.idle(0, LONGEST)).isZero();
        assertThat(limit.next(0)).isSameAs(first);
        assertThat(limit.next(0)).isSameAs(second);
        assertThat(limit.next(0)).isNull();
        assertThat(limit.idle(0, LONGEST)).isEqualTo(LONGEST);

        limit.release(first);
        assertThat(limit.next(0)).isSameAs(third);
    }

    @Test
    void oneThatTheSystemRefusedIsTheFirstAfterAPause() {
        all();
        limit.next(0);
        limit.release(first);
        limit.refused(first, 0);

        assertThat(limit.next(PAUSE - 1)).isNull();
        assertThat(limit.idle(10, LONGEST)).isEqualTo(PAUSE - 10);
        assertThat(limit.next(PAUSE)).isSameAs(first);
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
        limit.remove(first);
        assertThat(limit.next(0)).isSameAs(second);
        limit.clear();
        assertThat(limit.next(0)).isNull();
        assertThat(limit.taken()).isEqualTo(1);
    }
}
