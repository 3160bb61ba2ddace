package org.bolabaden.outrider.simulation.holders;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Clients write to a database in a simulated fleet, under restarts, renames, moves, partitions, wrong clocks, long
 * nights and lost state.
 *
 * <p>One seed again: {@code -Doutrider.simulation.seed=N}. More seeds: {@code -Doutrider.simulation.schedules=N}.
 */
@Tag("untimed")
class HolderSimulationTest {
    private static final int ENOUGH_TO_FIND = 100;

    @Test
    void everyWriteReachesTheRightDatabaseOrNone() {
        assertNoFailure(WritingClients::failure);
    }

    @Test
    void aContainerThatNeverHadARivalHasClientsWithin45Seconds() {
        assertNoFailure(OnlyCopy::failure);
    }

    @Test
    void withoutALabelEveryWriteReachesTheRightDatabaseOrNone() {
        assertNoFailure((seed, fault) -> WritingClients.failure(seed, fault, Database.UNLABELLED));
    }

    @Test
    void aNameThatNeverHadTwoProjectsAtOnceIsServedWheneverOneRuns() {
        assertNoFailure((seed, fault) ->
                OnlyCopy.failure(seed, fault, List.of(Database.UNLABELLED, Database.UNLABELLED, "single", "pool")));
    }

    @ParameterizedTest
    @EnumSource(names = {"WAITS_WITHOUT_END", "TAKES_A_REMOVAL_FOR_A_CRASH"})
    void aPlantedFaultLeavesTheOnlyCopyWithoutClients(HolderFault fault) {
        assertThat(LongStream.rangeClosed(1, ENOUGH_TO_FIND)
                        .anyMatch(seed -> OnlyCopy.failure(seed, fault)
                                .filter(broken -> broken.startsWith(OnlyCopy.UNSERVED))
                                .isPresent()))
                .isTrue();
    }

    private static void assertNoFailure(BiFunction<Long, HolderFault, Optional<String>> history) {
        Long only = Long.getLong("outrider.simulation.seed");
        LongStream seeds = only != null
                ? LongStream.of(only)
                : LongStream.rangeClosed(1, Long.getLong("outrider.simulation.schedules", 20));

        assertThat(seeds.boxed()
                        .flatMap(seed -> history.apply(seed, HolderFault.NONE).stream())
                        .limit(5))
                .isEmpty();
    }

    /** The search begins at a seed that is known to find the fault, to save time. */
    @ParameterizedTest
    @CsvSource({
        "FORGETS_HOLDERS_AT_A_RESTART, a write reaches, 3",
        "DOES_NOT_REPEAT_THE_PEERS, a write reaches, 5",
        "TAKES_A_CRASH_FOR_A_REMOVAL, a write reaches, 5",
        "BOOTS_WITH_THE_OLD_COPY, a write reaches a second copy, 5",
        "TAKES_A_BOOT_FOR_A_RESTART, a write reaches a second copy, 5",
        "FORGETS_REFUSALS_AT_A_RESTART, a write reaches, 1",
        "IGNORES_THE_TURN, two copies, 13",
        "CUTS_NO_SESSIONS, two copies, 1"
    })
    void aPlantedFaultSendsAWriteAstray(HolderFault fault, String rule, long from) {
        assertThat(LongStream.range(from, from + ENOUGH_TO_FIND)
                        .anyMatch(seed -> WritingClients.failure(seed, fault)
                                .filter(broken -> broken.startsWith(rule))
                                .isPresent()))
                .isTrue();
    }
}
