package org.bolabaden.outrider.alone;

import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Seeded draws. Neighbouring seeds give unrelated draws. */
final class Dice {
    private final SplittableRandom random;

    Dice(long seed) {
        random = new SplittableRandom(seed);
    }

    @SafeVarargs
    final <T> T oneOf(T... choices) {
        return choices[below(choices.length)];
    }

    /** Repeats a draw until its result fits. */
    <T> T until(Predicate<T> fits, Supplier<T> draw) {
        return Stream.generate(draw).filter(fits).findFirst().orElseThrow();
    }

    int below(int bound) {
        return random.nextInt(bound);
    }

    boolean percent(int chance) {
        return below(100) < chance;
    }

    double between(double from, double to) {
        return random.nextDouble(from, to);
    }
}
