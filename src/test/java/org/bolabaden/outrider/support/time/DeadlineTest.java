package org.bolabaden.outrider.support.time;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class DeadlineTest {
    private static final Duration HOUR = Duration.ofHours(1);

    @Test
    void aDeadlineInTheFutureSaysHowLongIsLeft() {
        Deadline deadline = Deadline.after(HOUR);

        assertThat(deadline.hasPassed()).isFalse();
        assertThat(deadline.remaining()).isBetween(HOUR.minusMinutes(5), HOUR);
    }

    @Test
    void workThatIsDueNowNeedsNoWait() {
        assertThat(Deadline.now().hasPassed()).isTrue();
    }

    @Test
    void aDeadlinePassesWhenItsTimeIsUpAndLeavesNoNegativeRest() throws InterruptedException {
        Deadline deadline = Deadline.after(Duration.ofMillis(5));

        Thread.sleep(10);

        assertThat(deadline.hasPassed()).isTrue();
        assertThat(deadline.remaining()).isZero();
    }

    @Test
    void aLaterDeadlineCountsFromTheEarlierOne() {
        Deadline anHourAgo = Deadline.after(HOUR.negated());

        assertThat(anHourAgo.plus(Duration.ofMinutes(30)).hasPassed()).isTrue();
        assertThat(anHourAgo.plus(Duration.ofHours(2)).remaining()).isBetween(HOUR.minusMinutes(5), HOUR);
    }

    @Test
    void aWaitOfThousandsOfYearsDoesNotOverflow() {
        Duration ages = Duration.ofDays(3_000_000);

        assertThat(Deadline.after(ages).hasPassed()).isFalse();
        assertThat(Deadline.after(ages.negated()).hasPassed()).isTrue();
    }
}
