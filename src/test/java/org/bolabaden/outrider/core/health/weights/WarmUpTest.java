package org.bolabaden.outrider.core.health.weights;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.core.config.TestBackends;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.Percent;
import org.bolabaden.outrider.support.observe.ResponseTimes;
import org.junit.jupiter.api.Test;

/** Three servers with pages of 10 ms share 60 requests a second. The first restarts at second 20, and then takes 200 ms. */
class WarmUpTest {
    private static final BackendId ONE = TestBackends.peer("shop", "one", 80).id();
    private static final BackendId TWO = TestBackends.peer("shop", "two", 80).id();
    private static final BackendId THREE =
            TestBackends.peer("shop", "three", 80).id();

    /** Returns the first server's share in each second, if so many requests halve its misses. */
    private static List<Integer> shares(boolean restarts, double halfLife) {
        WeightController controller = new WeightController();
        List<Integer> shares = new ArrayList<>(List.of(100));
        long warmedBy = 0;
        for (int second = 1; second <= 300; second++) {
            long own = Math.max(1, Math.round(60.0 * shares.getLast() / (200 + shares.getLast())));
            warmedBy += second > 20 ? own : 0;
            double time = 0.01 + (second > 20 ? 0.19 * Math.pow(0.5, warmedBy / halfLife) : 0);
            List<ServerTrafficSample> samples = restarts && second == 20
                    ? List.of(sample(TWO, 30, 0.01), sample(THREE, 30, 0.01))
                    : List.of(
                            sample(ONE, own, time), sample(TWO, 30 - own / 2, 0.01), sample(THREE, 30 - own / 2, 0.01));
            ReducedWeight lowered = controller
                    .step(
                            samples,
                            Set.of(),
                            new WeightController.Rules(Optional.of(new Percent(1)), true, false),
                            LocalQueueingEvidence.UNWATCHED,
                            Duration.ofSeconds(1),
                            Duration.ZERO)
                    .lowered()
                    .get(ONE);
            shares.add(lowered == null ? 100 : lowered.percent().points());
        }
        return shares;
    }

    private static ServerTrafficSample sample(BackendId id, long requests, double time) {
        return new ServerTrafficSample(
                id,
                100,
                false,
                false,
                Optional.empty(),
                requests,
                0,
                0,
                0,
                new ResponseTimes(requests, 0, requests * time, 0),
                0);
    }

    @Test
    void aColdCacheIsSparedAtFirstAndThenWarmedUntilItHasItsShare() {
        List<Integer> shares = shares(true, 400);

        assertThat(shares.subList(30, 50)).allMatch(share -> share < 15);
        assertThat(shares.subList(70, 300)).allMatch(share -> share > 60);
        assertThat(shares.getLast()).isEqualTo(100);
    }

    @Test
    void aServerThatGetsNoQuickerIsSparedAgainAfterOneMinute() {
        assertThat(shares(true, Double.POSITIVE_INFINITY).subList(130, 300)).allMatch(share -> share < 15);
    }

    @Test
    void aServerThatHasNotRestartedGetsNoWarmUp() {
        assertThat(shares(false, Double.POSITIVE_INFINITY).subList(30, 300)).allMatch(share -> share < 15);
    }
}
