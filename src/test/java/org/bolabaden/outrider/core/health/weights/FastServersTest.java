package org.bolabaden.outrider.core.health.weights;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.core.config.TestBackends;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.support.observe.ResponseTimes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A server is not the better one because it is fast: it may be broken, or a canary. */
class FastServersTest {
    private final WeightController controller = new WeightController();

    @ParameterizedTest
    @CsvSource({"2, 5, 0.01", "2, 100, 0.01", "2, 30, 0.4", "3, 15, 0.01", "3, 100, 0.3", "5, 100, 0.01"})
    void aServerThatBecomesFasterCostsTheOthersNoWeight(int servers, int rate, double factor) {
        Farm farm = new Farm(servers, 50, rate, 0.15, 0.5, 1, false, new Farm.Fault(1, factor, 0, 30, 900), 900);

        assertThat(FarmRun.managed(farm, 1).adjustment()).isZero();
    }

    @ParameterizedTest
    @CsvSource({
        "2, 1, 15, 0.15, 0.001, false",
        "2, 1, 15, 0.15, 0.001, true",
        "2, 1, 1, 0.15, 0.001, false",
        "2, 1, 200, 0.15, 0.3, false",
        "2, 1, 15, 2, 0.001, false",
        "2, 1, 100, 1.2, 0.001, false",
        "4, 2, 40, 0.15, 0.001, false"
    })
    void norDoHalfOfTheServersThatWereFasterFromTheStart(
            int servers, int quick, int rate, double page, double factor, boolean leastconn) {
        Farm farm =
                new Farm(servers, 500, rate, page, 0.5, 1, leastconn, new Farm.Fault(quick, factor, 0, 0, 300), 300);

        for (int seed = 0; seed < 3; seed++) {
            assertThat(FarmRun.managed(farm, seed).adjustment())
                    .as("seed %d", seed)
                    .isZero();
        }
    }

    @Test
    void theFirstOfABrokenPairThatComesBackMendedKeepsItsWeight() {
        aMinuteOf(server("a", 1, 1), server("b", 1, 1));
        aMinuteOf(server("b", 1, 1));

        assertThat(aMinuteOf(server("a", 1, 200), server("b", 1, 1))).isEmpty();
    }

    @Test
    void aServerIsNoLongerSlowOnceOnlyOneOtherSaysSo() {
        assertThat(aMinuteOf(server("a", 1, 200), server("b", 1, 1), server("c", 1, 1)))
                .containsOnlyKeys(id("a"));

        assertThat(aMinuteOf(server("a", 1, 200), server("b", 1, 1))).isEmpty();
    }

    @Test
    void inAPairAServerThatHasBecomeSlowerStaysSlow() {
        aMinuteOf(server("a", 1, 50), server("b", 1, 50));

        for (int minute = 0; minute < 30; minute++) {
            assertThat(aMinuteOf(server("a", 1, 250), server("b", 1, 50))).containsOnlyKeys(id("a"));
        }
    }

    @Test
    void norDoesOneThatComesBackFasterFromADeploy() {
        aMinuteOf(server("a", 1, 200), server("b", 1, 200));
        aMinuteOf(server("a", 1, 200));

        assertThat(aMinuteOf(server("a", 1, 200), server("b", 1, 1))).isEmpty();
        assertThat(aMinuteOf(server("a", 1, 600), server("b", 1, 1))).isEmpty();
    }

    @Test
    void norDoesOneOfThreeThatWasAlwaysFaster() {
        assertThat(aMinuteOf(server("a", 1, 200), server("b", 1, 200), server("c", 1, 1)))
                .isEmpty();
    }

    @Test
    void onceAllAreFasterTheOldLatencyIsSlow() {
        aMinuteOf(server("a", 1, 200), server("b", 1, 200));
        aMinuteOf(server("a", 1, 20), server("b", 1, 20));

        assertThat(aMinuteOf(server("a", 1, 200), server("b", 1, 20))).containsOnlyKeys(id("a"));
    }

    @Test
    void aCanaryIsComparedWithTheOthersButNotTheyWithIt() {
        assertThat(aMinuteOf(server("old", 95, 150), server("new", 5, 40))).isEmpty();
        assertThat(aMinuteOf(server("old", 95, 150), server("new", 5, 600))).containsOnlyKeys(id("new"));
    }

    @Test
    void aCanaryGetsLessThanTwiceItsShareWhileTheOthersFail() {
        ServerTrafficSample failing = new ServerTrafficSample(
                id("old"), 95, false, false, Optional.empty(), 50, 50, 0, 0, ResponseTimes.NONE, 0);

        double left = 0.95
                * aMinuteOf(failing, server("new", 5, 40))
                        .get(id("old"))
                        .percent()
                        .points();

        assertThat(5 / (5 + left)).isBetween(0.06, 0.1);
    }

    private static BackendId id(String name) {
        return TestBackends.peer("shop", name, 80).id();
    }

    private static ServerTrafficSample server(String name, int weight, int millis) {
        return new ServerTrafficSample(
                id(name),
                weight,
                false,
                false,
                Optional.empty(),
                100,
                0,
                0,
                0,
                new ResponseTimes(100, 0, millis / 10.0, 0),
                0);
    }

    private Map<BackendId, ReducedWeight> aMinuteOf(ServerTrafficSample... eachSecond) {
        PoolWeightAdjustments last = PoolWeightAdjustments.NONE;
        for (int second = 0; second < 60; second++) {
            last = controller.step(
                    List.of(eachSecond),
                    Set.of(),
                    SimulatedBalancer.DEFAULTS,
                    LocalQueueingEvidence.UNWATCHED,
                    Duration.ofSeconds(1),
                    Duration.ZERO);
        }
        return last.lowered();
    }
}
