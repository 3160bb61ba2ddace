package org.bolabaden.outrider.health.drain;

import java.time.Duration;

/**
 * This node's drains, with the clock offset to which their ends refer.
 *
 * @param steps how far the clock had been set when the ends were computed
 */
record DrainsWithClockOffset(LocalDrains own, Duration steps) {
    /** Shifts the drains' ends after the clock was set, so that each drain lasts as long as was asked for. */
    DrainsWithClockOffset after(Duration now) {
        Duration step = now.minus(steps);
        return DrainExpiryClock.isNegligible(step)
                ? this
                : new DrainsWithClockOffset(
                        own.with(own.drains().later(Duration.ofSeconds(Math.round(step.toMillis() / 1e3)))), now);
    }
}
