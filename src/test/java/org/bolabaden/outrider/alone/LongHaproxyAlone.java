package org.bolabaden.outrider.alone;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares 510 drawn backends with HAProxy alone. Every finding counts, so it needs a quiet machine. */
class LongHaproxyAlone {
    private static final long SEED = Long.getLong("outrider.alone.seed", new Random().nextInt(1_000_000));
    private static final int ROUNDS = Integer.getInteger("outrider.alone.rounds", 15);
    private static final int BACKENDS = Integer.getInteger("outrider.alone.backends", 34);
    private static final int AT_ONCE = Integer.getInteger("outrider.alone.parallel", 5);
    private static final String BALANCE = System.getProperty("outrider.alone.balance", "");
    // A backend's number is a part of its addresses.
    private static final int NUMBERS = 250;
    private static final String REPLAY = System.getProperty("outrider.alone.replay", "");

    @Test
    void drawnBackendsFareNoWorseThanWithHaproxyAlone(@TempDir Path directory) {
        Stream<Scenario> scenarios = REPLAY.isEmpty()
                ? LongStream.range(SEED, SEED + ROUNDS).mapToObj(seed -> Scenario.draw(seed, numbers(seed)))
                : Stream.of(REPLAY.split(",")).map(LongHaproxyAlone::replayed);

        assertThat(new Comparison(directory, AT_ONCE).findings(scenarios.toList()))
                .map(Finding::title)
                .isEmpty();
    }

    /** With a {@link #BALANCE}, these are the backends with that algorithm whose weights Outrider may set. */
    private static IntStream numbers(long seed) {
        return Scenario.draw(seed, IntStream.range(0, NUMBERS)).stories().stream()
                .map(Story::backend)
                .filter(backend -> BALANCE.isEmpty()
                        || (backend.canBeWeighted() && backend.balance().equals(BALANCE)))
                .mapToInt(DrawnBackend::number)
                .limit(BACKENDS);
    }

    /** Reads {@code SEED/BACKEND/BACKEND…}, or a seed alone for its whole round. */
    private static Scenario replayed(String round) {
        String[] numbers = round.split("/");
        return Scenario.draw(
                Long.parseLong(numbers[0]),
                numbers.length == 1
                        ? numbers(Long.parseLong(numbers[0]))
                        : Stream.of(numbers).skip(1).mapToInt(Integer::parseInt));
    }
}
