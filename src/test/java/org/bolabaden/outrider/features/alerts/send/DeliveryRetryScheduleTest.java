package org.bolabaden.outrider.features.alerts.send;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A receiver that does not take messages is not hammered. */
class DeliveryRetryScheduleTest {
    @ParameterizedTest
    @CsvSource({"LIMITED, 10", "REFUSED, 16", "SERVER_ERROR, 65", "NO_ANSWER, 80"})
    void anHourOfAnOutageHasFewAttempts(DeliveryOutcome.Failure failure, int most) {
        DeliveryOutcome.Failed response = new DeliveryOutcome.Failed("", Optional.empty(), failure);
        int attempts = 0;
        for (Instant now = Instant.EPOCH;
                now.getEpochSecond() < 3_600;
                now = new DeliveryRetrySchedule(attempts, response, now).next(true, now)) {
            attempts++;
        }

        assertThat(attempts).isBetween(most / 2, most);
    }

    @ParameterizedTest
    @CsvSource({"1, 3, 3, false", "2, 3, 30, true", "1, 600, 600, true"})
    void aWishForAPauseIsFollowedAndIsAFaultUnlessItIsShortAndSingle(
            int failures, int asked, int pause, boolean fault) {
        DeliveryRetrySchedule retries = new DeliveryRetrySchedule(
                failures,
                new DeliveryOutcome.Failed("", Optional.of(Duration.ofSeconds(asked)), DeliveryOutcome.Failure.LIMITED),
                Instant.EPOCH);

        assertThat(retries.next(true, Instant.EPOCH)).isEqualTo(Instant.ofEpochSecond(pause));
        assertThat(retries.isFault()).isEqualTo(fault);
    }
}
