package org.bolabaden.outrider.core.health.weights;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.TestBackends;
import org.bolabaden.outrider.support.observe.ResponseTimes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which servers the controller lets rest under {@code leastconn}. */
@Tag("untimed")
class WhoRestsTest {
    @ParameterizedTest
    @CsvSource(textBlock = """
        # servers, hit, times slower, failing, rests
        3, 1, 6,   0,   true
        3, 1, 1,   0.3, true
        4, 2, 6,   0,   true
        3, 1, 2.5, 0,   false
        2, 1, 6,   0,   false
        2, 1, 1,   1,   false
        """)
    void onlyOneThatFailsOrIsSeveralTimesSlowerBesideTwoOthers(
            int servers, int hit, double factor, double failing, boolean rests) {
        Farm farm = new Farm(servers, 40, 60, 0.08, 0.3, 1, true, new Farm.Fault(hit, factor, failing, 10, 60), 60);

        FarmRun run = FarmRun.managed(farm, 1);

        assertThat(run.adjustment()).isPositive();
        assertThat(run.hasRests()).isEqualTo(rests);
    }

    @Test
    void notOneOnTrialForRequestsThatOnlyWait() {
        WeightController controller = new WeightController();
        List<ServerTrafficSample> samples = IntStream.range(0, 3)
                .mapToObj(server -> new ServerTrafficSample(
                        TestBackends.peer("shop", "node" + server, 80).id(),
                        100,
                        false,
                        false,
                        Optional.of("3 of 10 requests got no answer").filter(_ -> server == 0),
                        10,
                        0,
                        0,
                        0,
                        new ResponseTimes(10, 0, 0.5, 0),
                        3))
                .toList();

        assertThat(Stream.generate(() -> controller.step(
                                samples,
                                Set.of(),
                                SimulatedBalancer.DEFAULTS,
                                LocalQueueingEvidence.UNWATCHED,
                                Duration.ofSeconds(1),
                                Duration.ZERO))
                        .limit(30)
                        .flatMap(shares -> shares.lowered().values().stream()))
                .isNotEmpty()
                .allMatch(share -> share.rest().isEmpty());
    }

    @Test
    void noneOfEqualServersWithLongPolls() {
        assertThat(LongStream.range(0, Integer.getInteger("outrider.farms", 60))
                        .filter(seed -> withLongPolls(seed).hasRests()))
                .isEmpty();
    }

    @Test
    void aFewLongPollsHideNoSlowServer() {
        Farm farm = new Farm(3, 1_000, 60, 0.08, 0.5, 1, false, new Farm.Fault(1, 6, 0, 40, 90), 90);
        List<Farm.Request> requests = farm.requests(1).stream()
                .map(request -> request.luck() < 0.02 ? new Farm.Request(request.at(), 25, 1, 0) : request)
                .toList();

        assertThat(FarmRun.managed(farm, requests, false).between(60, 90))
                .allMatch(moment -> moment.weights()[0] < 100);
    }

    private static FarmRun withLongPolls(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        double rate = random.nextDouble(3, 60);
        double page = random.nextDouble(0.005, 0.2);
        Farm farm = new Farm(random.nextInt(3, 7), 1_000, rate, page, 0.5, 1, true, Farm.Fault.NONE, 120);
        double polls = random.nextDouble(0.01, 0.5);
        double timeout = Math.exp(random.nextDouble(0, 3.5));
        List<Farm.Request> requests = farm.requests(seed).stream()
                .map(request -> random.nextDouble() < polls
                        ? new Farm.Request(request.at(), timeout * Math.min(1, random.nextDouble(2)), 1, 0)
                        : request)
                .toList();
        return FarmRun.managed(farm, requests, false);
    }
}
