package org.bolabaden.outrider.support.observe;

import java.time.Duration;

/**
 * Says how much longer than usual a worker may pause, after a time in which nothing has changed. Pure.
 *
 * <p>A grace period, a retry or a memory begins with a change. The rest is at most a tenth of the time since the last
 * change, so each of them ends at most a tenth late, and those under 20 s end on time. No stage has to list them.
 */
final class IdleBackoff {
    // The iteration after this rest finds the changes that nothing publishes, such as an edit of a proxy's file.
    static final Duration MAX_REST = Duration.ofSeconds(4);
    private static final int SHARE = 10;

    private IdleBackoff() {}

    /** Returns whole seconds, which keep the worker in the {@link TimerCoalescer}. */
    static Duration after(Duration unchanged) {
        return Duration.ofSeconds(Math.clamp(unchanged.toSeconds() / SHARE - 1, 0, MAX_REST.toSeconds()));
    }
}
