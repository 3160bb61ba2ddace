package org.bolabaden.outrider.core.health.outliers;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.SplittableRandom;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.health.outliers.SimulatedCopies.Result;
import org.bolabaden.outrider.core.health.outliers.SimulatedCopies.Setup;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** When a copy with Traefik's labels shares its clients, and what they gain. A load of 1 is what one copy can do. */
@Tag("untimed")
class BusyCopyTest {
    private static final int SEEDS = 4;

    private static Stream<SimulatedCopies> fleets(Setup setup, int nodes) {
        return IntStream.range(0, SEEDS)
                .mapToObj(seed -> new SimulatedCopies(setup, nodes, SimulatedCopies.WORKERS, seed));
    }

    /** Returns the share of the requests that fail in a peak of two minutes. */
    private static double failing(Setup setup, double... loads) {
        return fleets(setup, Math.max(2, loads.length))
                .map(fleet -> fleet.run(120, loads))
                .mapToDouble(result -> (double) result.failed() / result.requests())
                .average()
                .orElseThrow();
    }

    @ParameterizedTest
    @EnumSource(names = {"PROXY", "HEADERS"})
    void aPeakThatTheCopiesCanCarryTogetherCostsFewRequests(Setup setup) {
        assertThat(failing(Setup.WITHOUT_SHARING, 1.3)).isGreaterThan(0.5);
        assertThat(failing(setup, 1.3)).isLessThan(0.02);
        assertThat(failing(setup, 1.3, 0.4)).isLessThan(0.02);
        assertThat(failing(setup, 2.2, 0, 0)).isLessThan(0.05);
    }

    @ParameterizedTest
    @EnumSource(names = {"BEHIND_A_LOGIN", "CACHED_FRONT_PAGE"})
    void aQueueThatTheFrontPageDoesNotShowIsFoundByItsGrowth(Setup setup) {
        assertThat(failing(setup, 1.3)).isLessThan(0.05);
    }

    @ParameterizedTest
    @EnumSource(names = {"PROXY", "HEADERS", "BEHIND_A_LOGIN"})
    void clientsStayAtTheirNodeBeforeAPeakAndAfterIt(Setup setup) {
        fleets(setup, 2).forEach(fleet -> {
            assertThat(fleet.run(120, 0.3).left()).isZero();
            assertThat(fleet.nodes.getFirst().races).isLessThanOrEqualTo(3);
            assertThat(fleet.run(60, 1.3).left()).isPositive();
            fleet.run(60, 0.3);
            assertThat(fleet.run(60, 0.3).left()).isZero();
            assertThat(fleet.nodes.getFirst().rewrites).isLessThanOrEqualTo(4);
        });
    }

    @Test
    void byHeadersSpilloverEndsSoonAfterAShortBurst() {
        fleets(Setup.HEADERS, 2).forEach(fleet -> {
            fleet.run(60, 0.2);
            for (int second = 0; second < 60 && !fleet.nodes.getFirst().shares(); second++) {
                fleet.run(1, 1.3);
            }
            assertThat(fleet.nodes.getFirst().shares()).isTrue();

            fleet.run(16, 0.1);

            assertThat(fleet.nodes.getFirst().shares()).isFalse();
        });
    }

    @Test
    void twoBusyNodesKeepTheirClients() {
        assertThat(failing(Setup.PROXY, 1.3, 1.3)).isLessThan(failing(Setup.WITHOUT_SHARING, 1.3, 1.3) + 0.005);
        assertThat(fleets(Setup.PROXY, 2).map(fleet -> fleet.run(120, 1.3, 1.3)))
                .allMatch(result -> result.left() < result.requests() / 20);
    }

    @Test
    void aHopelessPeakDoesNotDrownTheOtherCopy() {
        assertThat(failing(Setup.PROXY, 3, 0.7)).isLessThan(failing(Setup.WITHOUT_SHARING, 3, 0.7) + 0.03);
    }

    @ParameterizedTest
    @EnumSource(names = {"PROXY", "BEHIND_A_LOGIN"})
    void slowPagesAndLongPollsAreNoQueue(Setup setup) {
        ToDoubleFunction<SplittableRandom> quick = _ -> 0.03;
        ToDoubleFunction<SplittableRandom> slow = _ -> 2;
        ToDoubleFunction<SplittableRandom> polls = random -> random.nextInt(4) == 0 ? 25 : 0.03;
        for (var pages : List.of(List.of(slow, slow), List.of(slow, quick), List.of(polls, quick))) {
            SimulatedCopies fleet = new SimulatedCopies(setup, 2, 1_000, 1);
            fleet.pages(quick, quick).run(30, 1);

            Result result = fleet.pages(pages.getFirst(), pages.getLast()).run(300, 1);

            assertThat(result.left()).isZero();
            assertThat(fleet.nodes.getFirst().races).isLessThan(20);
        }
    }
}
