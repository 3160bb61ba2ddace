package org.bolabaden.outrider.core.health.probe.engine;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.bolabaden.outrider.core.health.probe.CheckThrottlePolicy;
import org.bolabaden.outrider.core.health.ratelimit.TraefikProbeRateLimiter;

/**
 * Keeps a {@link ThrottledCheckQueue} for each edge that has checks waiting or under way. Confined to the loop's
 * thread.
 */
final class ThrottledCheckQueues {
    private final Map<TraefikProbeRateLimiter, ThrottledCheckQueue> queues = new HashMap<>();

    /** Queues a due check at its edge. */
    void add(ScheduledCheck scheduled, CheckThrottlePolicy throttle, long now) {
        ThrottledCheckQueue queue = queues.computeIfAbsent(
                throttle.rateLimiter(), rateLimiter -> new ThrottledCheckQueue(rateLimiter, now));
        if (!queue.equals(scheduled.edge)) {
            remove(scheduled);
        }
        scheduled.edge = queue;
        queue.add(scheduled, throttle.urgency());
    }

    /** Takes a check out of its edge's queue, and frees its place there. */
    void remove(ScheduledCheck scheduled) {
        ThrottledCheckQueue queue = scheduled.edge;
        scheduled.edge = null;
        if (queue != null) {
            queue.remove(scheduled);
        }
    }

    /** Starts the checks whose turn has come. */
    void admit(long now, Consumer<ScheduledCheck> start) {
        if (queues.isEmpty()) {
            return;
        }
        for (ThrottledCheckQueue queue : queues.values()) {
            for (ScheduledCheck next = queue.next(now); next != null; next = queue.next(now)) {
                start.accept(next);
            }
        }
        queues.values().removeIf(queue -> queue.isUnused(now));
    }

    /** Returns the nanoseconds until a check's turn comes; at most {@code max}. */
    long idle(long now, long max) {
        long idle = max;
        for (ThrottledCheckQueue queue : queues.values()) {
            idle = queue.idle(now, idle);
        }
        return idle;
    }
}
