package org.bolabaden.outrider.core.health.probe.engine;

import java.time.Duration;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.Set;
import org.bolabaden.outrider.core.health.probe.CheckThrottlePolicy.Urgency;
import org.bolabaden.outrider.core.health.ratelimit.TraefikProbeRateLimiter;
import org.jspecify.annotations.Nullable;

/**
 * The checks that wait for one edge's rate limit, and those that hold a place in it. A check holds its place until its
 * handshake has ended, so a slow page delays no other check. Each check waits here once at the most, which bounds the
 * queue. Confined to the loop's thread.
 */
final class ThrottledCheckQueue {
    // With the default threshold, all checks that take one backend out can run beside the others.
    private static final int URGENT_PLACES = 3;
    // A connect that takes this much longer than two round trips suggests a dead node, which no check can burden.
    private static final long OVERDUE_CONNECT = Duration.ofMillis(20).toNanos();

    final TraefikProbeRateLimiter rateLimiter;
    private final Map<Urgency, SequencedSet<ScheduledCheck>> waiting = new EnumMap<>(Urgency.class);
    private final Set<ScheduledCheck> underWay = new HashSet<>();
    /** When each check under way began that has not connected yet. */
    private final SequencedMap<ScheduledCheck, Long> connecting = new LinkedHashMap<>();

    private long nextSlot;

    ThrottledCheckQueue(TraefikProbeRateLimiter rateLimiter, long now) {
        this.rateLimiter = rateLimiter;
        this.nextSlot = now;
    }

    /** Queues a due check. One that waits already with this urgency keeps its position. */
    void add(ScheduledCheck scheduled, Urgency urgency) {
        if (waiting.computeIfAbsent(urgency, _ -> new LinkedHashSet<>()).add(scheduled)) {
            waiting.forEach((other, checks) -> {
                if (other != urgency) {
                    checks.remove(scheduled);
                }
            });
        }
    }

    /** Takes a check out of the queue, and frees its place. */
    void remove(ScheduledCheck scheduled) {
        underWay.remove(scheduled);
        connecting.remove(scheduled);
        waiting.values().forEach(checks -> checks.remove(scheduled));
    }

    /** Records that the edge has taken the connection of a check under way. */
    void connected(ScheduledCheck scheduled) {
        connecting.remove(scheduled);
    }

    /** Returns the next check that may start, and gives it a place; null if there is none. */
    @Nullable
    ScheduledCheck next(long now) {
        for (Map.Entry<Urgency, SequencedSet<ScheduledCheck>> entry : waiting.entrySet()) {
            if (!entry.getValue().isEmpty() && wait(entry.getKey(), now) == 0) {
                ScheduledCheck scheduled = entry.getValue().removeFirst();
                underWay.add(scheduled);
                connecting.put(scheduled, now);
                long pause = rateLimiter
                        .spend(TraefikProbeRateLimiter.Cost.HANDSHAKE)
                        .toNanos();
                nextSlot = nextSlot - now > 0 ? nextSlot : now + pause;
                return scheduled;
            }
        }
        return null;
    }

    /** Returns the nanoseconds until a waiting check may start without a place being freed; at most {@code max}. */
    long idle(long now, long max) {
        long idle = max;
        for (Map.Entry<Urgency, SequencedSet<ScheduledCheck>> entry : waiting.entrySet()) {
            if (!entry.getValue().isEmpty()) {
                idle = Math.min(idle, wait(entry.getKey(), now));
            }
        }
        return idle;
    }

    private long wait(Urgency urgency, long now) {
        if (rateLimiter.isUnreachable()) {
            return 0;
        }
        return switch (urgency) {
            case AT_ONCE -> 0;
            case URGENT -> underWay.size() < rateLimiter.window() + URGENT_PLACES ? 0 : untilOverdue(now);
            case FIRST -> underWay.isEmpty() ? 0 : untilSlot(now);
            case ROUTINE -> untilSlot(now);
        };
    }

    private long untilSlot(long now) {
        return underWay.size() < rateLimiter.window() ? Math.max(0, nextSlot - now) : Long.MAX_VALUE;
    }

    private long untilOverdue(long now) {
        Map.Entry<ScheduledCheck, Long> oldest = connecting.firstEntry();
        return oldest == null
                ? Long.MAX_VALUE
                : Math.max(0, oldest.getValue() + 2 * rateLimiter.roundTrip() + OVERDUE_CONNECT - now);
    }

    /** Returns true if no check waits or holds a place, and the next one could start at once. */
    boolean isUnused(long now) {
        return underWay.isEmpty()
                && nextSlot - now <= 0
                && waiting.values().stream().allMatch(Set::isEmpty);
    }
}
