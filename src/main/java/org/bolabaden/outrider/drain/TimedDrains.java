package org.bolabaden.outrider.drain;

import java.time.Duration;

/**
 * This node's drains.
 *
 * @param steps how far the clock had been set when their ends were right
 */
record TimedDrains(LocalDrains own, Duration steps) {
    /** The same after the clock was set: the ends move with it, so that each drain lasts as long as it was asked to. */
    TimedDrains after(Duration now) {
        Duration step = now.minus(steps);
        return DrainClock.isNegligible(step)
                ? this
                : new TimedDrains(
                        own.with(own.drains().later(Duration.ofSeconds(Math.round(step.toMillis() / 1e3)))), now);
    }
}
