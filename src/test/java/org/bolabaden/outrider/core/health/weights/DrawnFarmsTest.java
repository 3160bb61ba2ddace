package org.bolabaden.outrider.core.health.weights;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.DoubleStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Drawn farms, each once with the controller and once without it. {@code -Doutrider.farms} draws more, from
 * {@code -Doutrider.farms.seed} on.
 */
@Tag("untimed")
class DrawnFarmsTest {
    private static final long FIRST = Long.getLong("outrider.farms.seed", 0);
    private static final List<Result> RESULTS = LongStream.range(
                    FIRST, FIRST + Integer.getInteger("outrider.farms", 150))
            .mapToObj(Result::of)
            .toList();

    private record Result(long seed, Farm farm, double ratio, double unrest, double adjustment) {
        static Result of(long seed) {
            Farm farm = Farm.drawn(seed);
            FarmRun managed = FarmRun.managed(farm, seed);
            return new Result(
                    seed,
                    farm,
                    managed.cost() / FarmRun.alone(farm, seed).cost(),
                    managed.unrest(),
                    managed.adjustment());
        }
    }

    @Test
    void managedIsNeverClearlyWorseAndOnTheWholeMuchBetter() {
        double mean = Math.exp(RESULTS.stream()
                .mapToDouble(result -> Math.log(result.ratio()))
                .average()
                .orElseThrow());
        List<Result> worse =
                RESULTS.stream().filter(result -> result.ratio() > 1.1).toList();
        System.out.printf(
                "%d farms: steered costs %.2f times unsteered; over 1.1 times in %d, and %.2f times at worst%n",
                RESULTS.size(),
                mean,
                worse.size(),
                RESULTS.stream().mapToDouble(Result::ratio).max().orElseThrow());

        assertThat(worse).hasSizeLessThanOrEqualTo(RESULTS.size() / 50).noneMatch(result -> result.ratio() > 1.25);
        assertThat(mean).isLessThan(0.8);
    }

    /**
     * The same farms for five minutes or more, with limits that leave their servers up to half as much again as their
     * usual load.
     */
    @Test
    @Tag("long")
    void serversWithLimitsRefuseHardlyMoreThanWithoutAdjustment() {
        double[] added = RESULTS.stream()
                .filter(result ->
                        result.farm().fault().servers() > 0 && result.farm().rate() < 200)
                .mapToDouble(result -> addedLoss(result.farm().lasting(300), result.seed()))
                .sorted()
                .toArray();
        long overOnePercent =
                DoubleStream.of(added).filter(share -> share > 0.01).count();
        System.out.printf(
                "%d farms with limits: steering loses over 1%% more requests in %d, and %.1f%% more at worst%n",
                added.length, overOnePercent, 100 * added[added.length - 1]);

        assertThat(overOnePercent).isLessThanOrEqualTo(added.length / 10);
        assertThat(added[added.length - 1]).isLessThan(0.06);
    }

    /**
     * Returns how much more of its requests the farm loses when its weights are adjusted. A small rise can hide in a
     * large background of 404.
     */
    private static double addedLoss(Farm farm, long seed) {
        Refusals refusals = Refusals.drawn(farm, seed);
        return new FarmRun(farm, refusals, false).managed(seed).failedShare()
                - new FarmRun(farm, refusals, false).alone(seed).failedShare();
    }

    @Test
    void theWeightsSettle() {
        assertThat(RESULTS)
                .filteredOn(result -> result.unrest() > 0.15)
                .hasSizeLessThanOrEqualTo(RESULTS.size() / 50)
                .noneMatch(result -> result.unrest() > 0.25);
    }

    /** With one or two workers, a long request makes a real queue now and then. */
    @Test
    void aFarmWithoutAFaultAndWithWorkersToSpareKeepsItsWeights() {
        assertThat(RESULTS)
                .filteredOn(result -> result.farm().fault().servers() == 0
                        && result.farm().workers() >= 4
                        && result.farm().load() < 0.6)
                .isNotEmpty()
                .allMatch(result -> result.adjustment() == 0);
    }

    @Test
    void aFewClientsAMinuteMoveNothing() {
        assertThat(RESULTS)
                .filteredOn(result -> result.farm().rate() < 0.1)
                .isNotEmpty()
                .allMatch(result -> result.adjustment() == 0);
    }
}
