package org.bolabaden.outrider.core.haproxy.traffic;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.support.time.Backoff;

/**
 * Limits how often signs in HAProxy's counters trigger a check. A backend's first sign always does. A backend that
 * keeps giving signs while it stays in rotation (long polls look like stalls, a client may provoke errors) is checked
 * ever more rarely, finally at most every ten seconds. Its record is cleared after half a minute without a sign, or
 * when it leaves rotation. Pure: the time is an argument.
 */
final class TriggeredHealthCheckRateLimiter {
    private static final Backoff PAUSES = new Backoff(Duration.ofMillis(500), Duration.ofSeconds(10));
    private static final long FORGOTTEN = Duration.ofSeconds(30).toNanos();

    private final Map<BackendId, History> histories = new HashMap<>();

    private record History(long admittedAt, long seenAt, int admitted) {}

    /**
     * Compares two readings of a backend's counters in HAProxy, and returns the sign of a fault if it should trigger a
     * health check now.
     */
    Optional<PassiveCheckSignal> worthACheck(BackendId backend, ServerCounters before, ServerCounters after, long now) {
        if (before.inRotation() && !after.inRotation()) {
            // The backend has left rotation. Reset its rate limit on extra health checks, so that its next fault is
            // checked at once.
            histories.remove(backend);
            return Optional.empty();
        }
        Optional<PassiveCheckSignal> signal = PassiveCheckSignal.between(before, after);
        return signal.isPresent() && admits(backend, now) ? signal : Optional.empty();
    }

    /**
     * Records a sign of a fault in the backend's counters. Returns true if enough time has passed for it to trigger
     * another health check.
     */
    boolean admits(BackendId backend, long now) {
        History known = histories.get(backend);
        if (known == null || now - known.seenAt > FORGOTTEN) {
            histories.put(backend, new History(now, now, 1));
            return true;
        }
        if (now - known.admittedAt < PAUSES.after(known.admitted).toNanos()) {
            histories.put(backend, new History(known.admittedAt, now, known.admitted));
            return false;
        }
        histories.put(backend, new History(now, now, known.admitted + 1));
        return true;
    }

    /** Drops the records of backends without a recent sign, so that removed backends cost no memory. */
    void forget(long now) {
        histories.values().removeIf(history -> now - history.seenAt > FORGOTTEN);
    }
}
