package org.bolabaden.outrider.support.time;

import java.time.Duration;

/**
 * The pauses between attempts that keep failing: each is twice the one before, up to a limit. The caller counts the
 * failures, and adds jitter if several nodes could retry together. Pure.
 *
 * @param first the pause after the first failure
 * @param max the upper limit of every pause, also of the first
 */
public record Backoff(Duration first, Duration max) {
    /** Checks that the first pause is positive, since no other can grow. */
    public Backoff {
        if (!first.isPositive()) {
            throw new IllegalArgumentException("the first pause is " + first + ", expected more than zero");
        }
    }

    /** Returns the pause after this many failures in a row. A count below one gives the first pause. */
    public Duration after(int failures) {
        Duration pause = first;
        for (int counted = 1; counted < failures && pause.compareTo(max) < 0; counted++) {
            pause = pause.multipliedBy(2);
        }
        return pause.compareTo(max) < 0 ? pause : max;
    }
}
