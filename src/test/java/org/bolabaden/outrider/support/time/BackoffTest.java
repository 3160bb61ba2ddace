package org.bolabaden.outrider.support.time;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BackoffTest {
    private final Backoff backoff = new Backoff(Duration.ofSeconds(2), Duration.ofMinutes(1));

    @Test
    void thePauseDoublesUpToTheLongest() {
        assertThat(IntStream.rangeClosed(1, 7)
                        .mapToObj(failures -> backoff.after(failures).toSeconds()))
                .containsExactly(2L, 4L, 8L, 16L, 32L, 60L, 60L);
    }

    @Test
    void noCountOfFailuresOverflows() {
        assertThat(backoff.after(65)).hasMinutes(1);
        assertThat(backoff.after(Integer.MAX_VALUE)).hasMinutes(1);
    }

    @Test
    void aCountBelowOneGivesTheFirstPause() {
        assertThat(backoff.after(0)).hasSeconds(2);
        assertThat(backoff.after(-3)).hasSeconds(2);
    }

    @Test
    void theLimitHoldsForTheFirstPauseToo() {
        assertThat(new Backoff(Duration.ofSeconds(2), Duration.ofSeconds(1)).after(1))
                .hasSeconds(1);
    }

    @Test
    void aFirstPauseOfZeroIsRefused() {
        assertThatIllegalArgumentException().isThrownBy(() -> new Backoff(Duration.ZERO, Duration.ofSeconds(1)));
    }
}
