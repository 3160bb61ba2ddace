package org.bolabaden.outrider.alone;

import java.util.SplittableRandom;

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
