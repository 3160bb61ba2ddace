package org.bolabaden.outrider.features.fleet.traffic;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import org.bolabaden.outrider.support.observe.RequestCounts;

/**
 * Takes Outrider's checks out of the requests that Traefik has counted for one container. Pure; not thread-safe.
 *
 * <p>A peer tells of its check some seconds after Traefik has counted it, and a counter must not fall. So the newest
 * few requests are held back for that time, and a check cancels one of them. All others count at once, which keeps the
 * rate of a busy site exact. A check that finds no request cancels one of Traefik's next reading, and no later one.
 */
final class ContainerProbeCountSubtractor {
    // A peer tells of a check with its next request, within two seconds, and that may wait two more for its response.
    private static final long HOLD = Duration.ofSeconds(6).toNanos();

    private final boolean failed;
    private final Deque<Batch> held = new ArrayDeque<>();
    private long count;
    private long owed;
    private double seconds;

    private record Batch(long at, long requests) {}

    /** Creates an empty hold for the requests that were answered with 5xx, or for the others. */
    ContainerProbeCountSubtractor(boolean failed) {
        this.failed = failed;
    }

    /** Takes the timed requests of a new reading, which may have none. */
    void read(RequestCounts grown, long now) {
        long requests = grown.timed() - owed;
        owed = 0;
        seconds += grown.seconds();
        if (requests > 0) {
            held.add(new Batch(now, requests));
            count += requests;
        }
        seconds = count == 0 ? 0 : seconds;
    }

    /** Cancels as many of the newest requests as there were checks. */
    void cancel(RequestCounts checks) {
        long left = checks.requests();
        while (left > 0 && !held.isEmpty()) {
            Batch newest = held.removeLast();
            long cancelled = Math.min(left, newest.requests());
            if (cancelled < newest.requests()) {
                held.add(new Batch(newest.at(), newest.requests() - cancelled));
            }
            left -= cancelled;
            count -= cancelled;
        }
        owed += left;
        seconds -= checks.seconds();
    }

    /**
     * Returns the requests that count from now on: all that have waited long enough, and all but the newest
     * {@code max}.
     */
    RequestCounts release(long now, int max) {
        long released = 0;
        while (!held.isEmpty() && (now - held.getFirst().at() >= HOLD || count - released > max)) {
            Batch oldest = held.removeFirst();
            long free =
                    now - oldest.at() >= HOLD ? oldest.requests() : Math.min(oldest.requests(), count - released - max);
            if (free < oldest.requests()) {
                held.addFirst(new Batch(oldest.at(), oldest.requests() - free));
            }
            released += free;
        }
        if (released == 0) {
            return RequestCounts.NONE;
        }
        double share = seconds * released / count;
        seconds -= share;
        count -= released;
        return RequestCounts.timed(released, Math.max(0, share), failed);
    }

    boolean isEmpty() {
        return count == 0 && owed == 0;
    }
}
