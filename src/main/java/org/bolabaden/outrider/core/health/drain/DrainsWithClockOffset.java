package org.bolabaden.outrider.core.health.drain;

import java.time.Duration;

/**
 * This node's drains, with the clock offset to which their ends refer.
 *
 * @param clockOffset how far the clock had been set when the ends were computed
 */
record DrainsWithClockOffset(LocalDrains own, Duration clockOffset) {
    /** Shifts the drains' ends after the clock was set, so that each drain lasts as long as was asked for. */
    DrainsWithClockOffset after(Duration offset) {
        Duration step = offset.minus(clockOffset);
        return DrainExpiryClock.isNegligible(step)
                ? this
                : new DrainsWithClockOffset(
                        own.with(own.drains().later(Duration.ofSeconds(Math.round(step.toMillis() / 1e3)))), offset);
    }
}
