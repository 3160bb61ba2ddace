package org.bolabaden.outrider.core.health.weights;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.IntStream;
import org.bolabaden.outrider.core.config.TestBackends;
import org.bolabaden.outrider.core.health.weights.Refusals.Limit;
import org.bolabaden.outrider.support.observe.ResponseTimes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Three servers get 90 requests a second for ten minutes. The first is slow or fails from second 30 on. */
@Tag("untimed")
class RefusalGuardTest {
    private static final int END = 600;
    private static final Farm SLOW = farm(5, 0);

    private static Farm farm(double factor, double failing) {
        return new Farm(3, 40, 90, 0.08, 0.5, 1, false, new Farm.Fault(1, factor, failing, 30, END), END);
    }

    private static Refusals limited(Limit limit, int servers, int status) {
        return new Refusals(limit, servers, 1.15, status, _ -> 0);
    }

    private static double aloneShare(Farm farm, Refusals refusals) {
        return new FarmRun(farm, refusals, false).alone(1).failedShare();
    }

    /** Returns the part of the time in which the first server had less than half of its weight. */
    private static double relieved(FarmRun run, double from) {
        return run.between(from, END).stream()
                .mapToInt(moment -> moment.weights()[0] < 50 ? 1 : 0)
                .average()
                .orElseThrow();
    }

    private static List<String> undoReasons(FarmRun run) {
        List<List<String>> reasons = run.between(0, END).stream()
                .map(moment -> List.copyOf(moment.shares().kept().values()))
                .toList();
        return IntStream.range(1, reasons.size())
                .filter(at -> reasons.get(at - 1).isEmpty() && !reasons.get(at).isEmpty())
                .mapToObj(at -> reasons.get(at).getFirst())
                .toList();
    }

    @ParameterizedTest
    @CsvSource({
        "TOKEN_BUCKET, 2, 429, 5, 0",
        "TOKEN_BUCKET, 2, 503, 5, 0",
        "TOKEN_BUCKET, 1, 403, 5, 0",
        "TOKEN_BUCKET, 1, 503, 5, 0",
        "EACH_SECOND, 3, 429, 5, 0",
        "CONCURRENCY, 2, 429, 5, 0",
        "CONCURRENCY, 2, 503, 5, 0",
        "TOKEN_BUCKET, 2, 429, 1, 0.15",
        "TOKEN_BUCKET, 2, 503, 1, 0.15"
    })
    void clientsGetHardlyMoreRefusalsThanWithoutAdjustment(
            Limit limit, int servers, int status, double factor, double failing) {
        Farm farm = farm(factor, failing);
        Refusals refusals = limited(limit, servers, status);

        assertThat(new FarmRun(farm, refusals, false).managed(1).failedShare())
                .isLessThan(aloneShare(farm, refusals) + 0.01);
    }

    @Test
    void aLimitThatCountsByTenSecondsMakesEachTryCostTheRestOfThem() {
        FarmRun run = new FarmRun(SLOW, limited(Limit.EACH_TEN_SECONDS, 3, 429), false).managed(1);

        assertThat(run.failedShare()).isLessThan(0.02);
    }

    @Test
    void aShiftIsUndoneAtTraefiksPaceToo() {
        Refusals refusals = limited(Limit.TOKEN_BUCKET, 2, 429);

        assertThat(new FarmRun(SLOW, refusals, false).managedSlowly(1).failedShare())
                .isLessThan(aloneShare(SLOW, refusals) + 0.01);
    }

    @Test
    void eachVainTryDoublesTheWaitAndTheReasonTellsIt() {
        List<String> reasons = undoReasons(new FarmRun(SLOW, limited(Limit.TOKEN_BUCKET, 2, 429), false).managed(1));

        assertThat(reasons)
                .allMatch(reason -> reason.matches(".*the other servers answered \\d+% of their requests with 4xx.*"))
                .map(reason -> reason.replaceAll(".* up to (\\d+) s.*", "$1"))
                .containsExactly("60", "120", "240", "480");
    }

    @ParameterizedTest
    @CsvSource({"1, 1", "1, 0.9", "8, 0"})
    void aShiftStaysIfItsRefusalsReplaceMoreErrors(double factor, double failing) {
        Farm farm = farm(factor, failing);
        Refusals refusals = new Refusals(Limit.CONCURRENCY, 3, 2, 429, _ -> 0);
        FarmRun run = new FarmRun(farm, refusals, false).managed(1);

        assertThat(run.failedShare()).isLessThan(aloneShare(farm, refusals) / 2);
    }

    @ParameterizedTest
    @ValueSource(doubles = {0.002, 0.02, 0.1, 0.4})
    void aSteadyBackgroundOf404LeavesTheShiftInForce(double share) {
        for (int seed = 0; seed < 3; seed++) {
            assertThat(relieved(new FarmRun(SLOW, Refusals.onlyNotFound(_ -> share), false).managed(seed), 40))
                    .isGreaterThan(0.9);
        }
    }

    @ParameterizedTest
    @CsvSource({"600, 3, 0.85", "600, 60, 0.95", "60, 10, 0.7", "20, 3, 0.3"})
    void aScannersBurstsOnlyInterruptTheShift(int every, int lasting, double inForce) {
        DoubleUnaryOperator bursts = time -> time > 100 && (time - 100) % every < lasting ? 0.4 : 0;

        assertThat(relieved(new FarmRun(SLOW, Refusals.onlyNotFound(bursts), false).managed(1), 40))
                .isGreaterThan(inForce);
    }

    @Test
    void aBurstAtTheStartOfTheShiftDoesNotHideItsRefusalsForGood() {
        Refusals refusals = new Refusals(Limit.TOKEN_BUCKET, 2, 1.15, 429, time -> time < 40 ? 0.4 : 0);

        assertThat(relieved(new FarmRun(SLOW, refusals, false).managed(1), 120)).isLessThan(0.05);
    }

    @Test
    void refusalsDuringAServersOutageAreNotTakenForTheBackground() {
        RefusalGuard guard = new RefusalGuard(RefusalGuard.Counted.ALL);
        LoadShift none = new LoadShift(Set.of(), false, 0.1);
        LoadShift offTheFirst = new LoadShift(Set.of(second("a", 0, 0).id()), false, 0.1);
        IntStream.range(0, 18).forEach(_ -> guard.step(List.of(second("a", 6, 1), second("b", 6, 1)), none, 1));
        IntStream.range(0, 18).forEach(_ -> guard.step(List.of(second("b", 12, 5)), none, 1));
        IntStream.range(0, 2).forEach(_ -> guard.step(List.of(second("a", 6, 1), second("b", 6, 1)), none, 1));

        long secondsOfTheShift = IntStream.range(0, 60)
                .takeWhile(_ -> guard.step(List.of(second("a", 1, 0), second("b", 11, 5)), offTheFirst, 1)
                        .isEmpty())
                .count();

        assertThat(secondsOfTheShift).isLessThan(4);
    }

    @Test
    void aServerThatRestartsDuringItsWaitStillKeepsItsLoad() {
        RefusalGuard guard = new RefusalGuard(RefusalGuard.Counted.ALL);
        LoadShift none = new LoadShift(Set.of(), false, 0.1);
        LoadShift offTheFirst = new LoadShift(Set.of(second("a", 0, 0).id()), false, 0.1);
        IntStream.range(0, 18).forEach(_ -> guard.step(List.of(second("a", 6, 0), second("b", 6, 0)), none, 1));
        IntStream.range(0, 2).forEach(_ -> guard.step(List.of(second("a", 1, 0), second("b", 11, 5)), offTheFirst, 1));

        IntStream.range(0, 3).forEach(_ -> guard.step(List.of(second("b", 12, 0)), none, 1));

        assertThat(guard.isWaiting()).isTrue();
        assertThat(guard.step(List.of(second("a", 6, 0), second("b", 6, 0)), none, 1))
                .containsOnlyKeys(second("a", 0, 0).id());
    }

    @Test
    void oneSecondOfServerErrorsUndoesAShiftInAPoolThatHadNone() {
        assertThat(undoesAtOnce(0, 3)).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"0, 2", "1, 3"})
    void oneSecondOfFewOrUsualServerErrorsUndoesNoShift(int usual, int now) {
        assertThat(undoesAtOnce(usual, now)).isFalse();
    }

    private static boolean undoesAtOnce(int errorsBefore, int errorsAfter) {
        RefusalGuard guard = new RefusalGuard(RefusalGuard.Counted.SERVER_ERRORS);
        LoadShift none = new LoadShift(Set.of(), false, 0.1);
        LoadShift offTheFirst = new LoadShift(Set.of(second("a", 0, 0).id()), false, 0.1);
        IntStream.range(0, 18)
                .forEach(_ ->
                        guard.step(List.of(second("a", 6, 0, errorsBefore), second("b", 6, 0, errorsBefore)), none, 1));
        return !guard.step(List.of(second("a", 1, 0), second("b", 8, 0, errorsAfter)), offTheFirst, 1)
                .isEmpty();
    }

    /** Returns one second of a server's responses, of which some are 4xx. */
    private static ServerTrafficSample second(String server, int responses, int refused) {
        return second(server, responses, refused, 0);
    }

    private static ServerTrafficSample second(String server, int responses, int refused, int errors) {
        return new ServerTrafficSample(
                TestBackends.peer("site", server, 80).id(),
                1,
                false,
                false,
                Optional.empty(),
                responses,
                errors,
                0,
                0,
                new ResponseTimes(responses, refused, 0.03 * responses, 0),
                0);
    }

    @ParameterizedTest
    @ValueSource(ints = {429, 503})
    void spilloverEndsIfTheOthersRefuseIt(int status) {
        Farm queueing = new Farm(3, 36, 90, 0.08, 0.5, 1, false, new Farm.Fault(1, 4.5, 0, 30, END), END);
        FarmRun run = new FarmRun(queueing, new Refusals(Limit.TOKEN_BUCKET, 2, 0.3, status, _ -> 0), true).managed(1);

        assertThat(undoReasons(run)).isNotEmpty();
        assertThat(run.failedShare()).isLessThan(0.02);
    }
}
