package org.bolabaden.outrider.cli.change;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

/** How long redeploy waits for a new container. */
class ReadinessDeadlineTest {
    @Test
    void aContainerWithAHealthIntervalOfMinutesStillHasItsMinuteAfterwards() {
        ReadinessDeadline healthy = ReadinessDeadline.USUAL.after(Duration.ofMinutes(5), true);

        assertThat(healthy.after(Duration.ofSeconds(59), false).isOver()).isFalse();
        assertThat(healthy.after(Duration.ofSeconds(60), false).isOver()).isTrue();
    }

    @Test
    void aContainerThatNeverStopsStartingIsGivenUp() {
        assertThat(ReadinessDeadline.USUAL.after(Duration.ofMinutes(15), true).isOver())
                .isTrue();
    }

    @Test
    void aTimeoutThatWasAskedForHoldsWhateverDockerSays() {
        assertThat(ReadinessDeadline.of(Duration.ofSeconds(5))
                        .after(Duration.ofSeconds(5), true)
                        .isOver())
                .isTrue();
    }
}
