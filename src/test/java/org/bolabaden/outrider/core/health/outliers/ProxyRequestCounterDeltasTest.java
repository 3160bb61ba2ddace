package org.bolabaden.outrider.core.health.outliers;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.support.observe.ResponseCounts;
import org.junit.jupiter.api.Test;

class ProxyRequestCounterDeltasTest {
    private final ProxyRequestCounterDeltas<String> growth = new ProxyRequestCounterDeltas<>();
    private Instant now = Instant.EPOCH;

    private RequestOutcomes aSecondLater(long answered, long failed, long waiting) {
        now = now.plusSeconds(1);
        return growth.next(Optional.of(Map.of("server", new ResponseCounts(answered, failed, 0, waiting))), now)
                .getOrDefault("server", RequestOutcomes.NONE);
    }

    @Test
    void whatAProxyCountedBeforeTheFirstReadingIsNoChange() {
        assertThat(aSecondLater(100, 900, 7)).isEqualTo(RequestOutcomes.NONE);
        assertThat(aSecondLater(105, 901, 7)).isEqualTo(new RequestOutcomes(5, 1, 0));
    }

    @Test
    void theCountersOfANewWorkerCountFromZero() {
        aSecondLater(100, 9, 0);

        assertThat(aSecondLater(3, 1, 0)).isEqualTo(new RequestOutcomes(3, 1, 0));
    }

    @Test
    void requestsAreUnansweredAfterTwoSecondsAndUntilTheirAnswersCome() {
        aSecondLater(0, 0, 0);

        assertThat(aSecondLater(0, 0, 4)).isEqualTo(RequestOutcomes.NONE);
        assertThat(aSecondLater(0, 0, 4)).isEqualTo(RequestOutcomes.NONE);
        RequestOutcomes overdue = aSecondLater(0, 0, 4);

        assertThat(overdue).hasToString("4 of 4 requests got no answer");
        assertThat(overdue.plus(aSecondLater(4, 0, 0))).isEqualTo(new RequestOutcomes(4, 0, 0));
    }

    @Test
    void aQueueThatMovesLeavesNoRequestUnanswered() {
        for (int second = 0; second < 10; second++) {
            assertThat(aSecondLater(20L * second, 0, 4L * second).unanswered()).isZero();
        }
    }
}
