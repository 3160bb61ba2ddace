package org.bolabaden.outrider.core.health.weights;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.TestBackends;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.Percent;
import org.bolabaden.outrider.support.observe.ResponseTimes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class WeightControllerTest {
    private static final BackendId ONE = TestBackends.peer("shop", "one", 80).id();
    private static final BackendId TWO = TestBackends.peer("shop", "two", 80).id();
    private static final BackendId THREE =
            TestBackends.peer("shop", "three", 80).id();

    /** Four servers with pages of 80 ms. The fault lasts from second 10 to 50. */
    private static Farm farm(int workers, int hit, double factor, double failing) {
        return new Farm(4, workers, 60, 0.08, 0.5, 1, false, new Farm.Fault(hit, factor, failing, 10, 50), 120);
    }

    private static double meanWeight(FarmRun run, double from, double until) {
        return run.between(from, until).stream()
                .mapToInt(moment -> moment.weights()[0])
                .average()
                .orElseThrow();
    }

    @ParameterizedTest
    @CsvSource({"6, 0", "30, 0", "1, 0.3"})
    void aSlowOrFailingServerKeepsATrickleAndHasAllAgainWithinHalfAMinute(double factor, double failing) {
        FarmRun run = FarmRun.managed(farm(40, 1, factor, failing), 1);

        assertThat(meanWeight(run, 16, 50)).isBetween(2.0, 15.0);
        assertThat(meanWeight(run, 50, 52)).as("gently").isLessThan(50);
        assertThat(run.between(80, 120)).allMatch(moment -> moment.shares().equals(PoolWeightAdjustments.NONE));
    }

    @Test
    void aSlowServerIsSparedAtTraefiksPaceToo() {
        FarmRun run = new FarmRun(farm(8, 1, 6, 0), Refusals.NONE, false).managedSlowly(1);

        assertThat(meanWeight(run, 35, 50)).isLessThan(25);
        assertThat(meanWeight(run, 80, 120)).isEqualTo(100);
    }

    @Test
    void slowServersKeepTheLoadThatTheOthersCannotTake() {
        Farm farm = farm(2, 2, 2.5, 0);
        FarmRun run = FarmRun.managed(farm, 1);

        assertThat(meanWeight(run, 15, 50)).isBetween(25.0, 55.0);
        assertThat(run.failed()).isZero();
        assertThat(FarmRun.alone(farm, 1).failed()).isPositive();
    }

    @ParameterizedTest
    @CsvSource({"5, 5, 100, 0.065, 11.5, true, 2, 40, 1.0", "2, 1, 1, 0.05, 5, false, 90, 270, 0.7"})
    void pausesInTurnCostNothingAndARequestASecondIsEnoughToGain(
            int servers,
            int hit,
            int rate,
            double page,
            double factor,
            boolean pauses,
            int from,
            int until,
            double goal) {
        Farm farm = new Farm(
                servers, 2, rate, page, 0.5, 1, false, new Farm.Fault(hit, factor, 0, from, until, pauses), until);

        double ratio = IntStream.range(0, 8)
                .mapToDouble(seed -> FarmRun.managed(farm, seed).cost()
                        / FarmRun.alone(farm, seed).cost())
                .average()
                .orElseThrow();

        assertThat(ratio).isLessThan(goal);
    }

    @Test
    void aPoolWhoseServersAllQueueIsCalledOverloadedUntilThatEnds() {
        FarmRun run = FarmRun.managed(farm(4, 4, 3.6, 0), 1);

        assertThat(run.between(35, 50))
                .allMatch(moment -> moment.shares().overloaded().isPresent());
        assertThat(run.between(70, 120)).allMatch(moment -> moment.shares().equals(PoolWeightAdjustments.NONE));
    }

    @ParameterizedTest
    @ValueSource(ints = {20, 41, 400})
    void longPollsAreNoSlownessEvenIfOneServerGetsThemAll(int every) {
        Farm farm = farm(500, 0, 1, 0);
        List<Farm.Request> requests = new ArrayList<>(farm.requests(1));
        for (int at = 0; at < requests.size(); at += 2 * every) {
            requests.set(at, new Farm.Request(requests.get(at).at(), 25, 1, 0));
        }

        assertThat(FarmRun.managed(farm, requests, false).adjustment()).isZero();
    }

    @Test
    void aLocalServerSharesItsClientsOnlyWhileItCannotKeepUp() {
        Farm farm = farm(8, 1, 2.5, 0);
        FarmRun run = FarmRun.managed(farm, farm.requests(1), true);

        assertThat(run.between(0, 10))
                .allMatch(moment -> moment.shares().localShares().isEmpty());
        assertThat(run.between(14, 50))
                .allMatch(moment -> moment.shares().localShares().isPresent());
        assertThat(run.between(100, 120))
                .allMatch(moment -> moment.shares().localShares().isEmpty());
        assertThat(run.failed()).isZero();
    }

    private static ServerTrafficSample hundred(BackendId id, double seconds, int failed, int rejected) {
        return new ServerTrafficSample(
                id,
                100,
                false,
                false,
                Optional.empty(),
                100L - failed,
                failed,
                0,
                0,
                new ResponseTimes(100, rejected, 100 * seconds, 0),
                0);
    }

    private static Map<BackendId, ReducedWeight> afterAMinute(
            WeightController.Rules rules, ServerTrafficSample... eachSecond) {
        WeightController controller = new WeightController();
        return Stream.generate(() -> controller.step(
                        List.of(eachSecond),
                        Set.of(),
                        rules,
                        LocalQueueingEvidence.UNWATCHED,
                        Duration.ofSeconds(1),
                        Duration.ZERO))
                .limit(60)
                .toList()
                .getLast()
                .lowered();
    }

    @Test
    void theFloorHoldsAndTheReasonHasBothTimes() {
        assertThat(afterAMinute(
                        new WeightController.Rules(Optional.of(new Percent(25)), true, false),
                        hundred(ONE, 0.26, 0, 0),
                        hundred(TWO, 0.052, 0, 0),
                        hundred(THREE, 0.052, 0, 0)))
                .extractingFromEntries(
                        Map.Entry::getKey,
                        one -> one.getValue().percent(),
                        one -> one.getValue().why())
                .containsExactly(tuple(ONE, new Percent(25), "slow: 260 ms, the others 52 ms"));
    }

    @Test
    void refusalsThatWereRetriedElsewhereUndoAShiftToo() {
        var rules = new WeightController.Rules(Optional.of(new Percent(2)), true, false);
        var refusing = new ServerTrafficSample(
                TWO, 100, false, false, Optional.empty(), 100, 0, 12, 0, new ResponseTimes(100, 0, 5, 0), 0);
        WeightController controller = new WeightController();
        List<Boolean> shifted = new ArrayList<>(List.of(false));

        for (int second = 0; second < 40; second++) {
            List<ServerTrafficSample> samples = List.of(
                    hundred(ONE, second < 20 ? 0.05 : 0.5, 0, 0),
                    shifted.getLast() ? refusing : hundred(TWO, 0.05, 0, 0));
            shifted.add(controller
                    .step(
                            samples,
                            Set.of(),
                            rules,
                            LocalQueueingEvidence.UNWATCHED,
                            Duration.ofSeconds(1),
                            Duration.ZERO)
                    .lowered()
                    .containsKey(ONE));
        }

        assertThat(shifted).contains(true).endsWith(false, false, false, false, false);
    }

    @Test
    void whatIsSwitchedOffCostsNoWeight() {
        ServerTrafficSample well = hundred(TWO, 0.05, 0, 0);

        assertThat(afterAMinute(
                        new WeightController.Rules(Optional.empty(), true, false),
                        hundred(ONE, 0.5, 0, 0),
                        well,
                        hundred(THREE, 0.05, 0, 0)))
                .isEmpty();
        assertThat(afterAMinute(
                        new WeightController.Rules(Optional.of(new Percent(2)), false, false),
                        hundred(ONE, 0.05, 20, 0),
                        well))
                .isEmpty();
    }

    @Test
    void aServerThatIsQuickBecauseItRefusesEverythingAttractsNoClients() {
        assertThat(afterAMinute(SimulatedBalancer.DEFAULTS, hundred(ONE, 0.2, 0, 0), hundred(TWO, 0.001, 0, 100)))
                .isEmpty();
        assertThat(afterAMinute(SimulatedBalancer.DEFAULTS, hundred(ONE, 0.2, 0, 0), hundred(TWO, 0.001, 100, 0)))
                .containsOnlyKeys(TWO);
    }

    @Test
    void failuresThatAllServersHaveAndMillisecondsThatNoClientFeelsMoveNothing() {
        assertThat(afterAMinute(SimulatedBalancer.DEFAULTS, hundred(ONE, 0.008, 22, 0), hundred(TWO, 0.001, 18, 0)))
                .isEmpty();
    }

    @Test
    void equalServersWithFewAndVeryUnequalRequestsKeepTheirWeights() {
        for (int seed = 0; seed < 30; seed++) {
            Farm farm = new Farm(2 + seed % 10, 10, 4 + seed, 0.2, 1, 1, false, Farm.Fault.NONE, 200);

            assertThat(FarmRun.managed(farm, seed).adjustment())
                    .as("seed %d", seed)
                    .isZero();
        }
    }
}
