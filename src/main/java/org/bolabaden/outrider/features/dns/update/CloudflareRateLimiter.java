package org.bolabaden.outrider.features.dns.update;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Limits the requests in any window of time; a further request waits. Cloudflare allows a user 1,200 in five minutes,
 * across all nodes and tools. One node uses at most a quarter of that, and all idle nodes together at most half.
 */
final class CloudflareRateLimiter {
    static final int CLOUDFLARE_MAX = 300;
    static final Duration CLOUDFLARE_WINDOW = Duration.ofMinutes(5);

    private static final int FLEET_MAX = 600;

    private final int max;
    private final long window;
    private final Deque<Long> requestTimes = new ArrayDeque<>();

    CloudflareRateLimiter(int max, Duration window) {
        this.max = max;
        this.window = window.toNanos();
    }

    /** Returns the time over which the whole fleet must spread this many requests. */
    static Duration shared(long requests) {
        return CLOUDFLARE_WINDOW.multipliedBy(requests).dividedBy(FLEET_MAX);
    }

    /** Waits until a request may be made, and counts it. */
    void take() throws InterruptedException {
        for (long wait = reserve(System.nanoTime()); wait > 0; wait = reserve(System.nanoTime())) {
            Thread.sleep(Duration.ofNanos(wait));
        }
    }

    /**
     * Counts a request and returns 0 if it may be made at the given {@link System#nanoTime}. Otherwise returns the
     * nanoseconds to wait.
     */
    long reserve(long now) {
        while (!requestTimes.isEmpty() && now - requestTimes.peekFirst() >= window) {
            requestTimes.removeFirst();
        }
        if (requestTimes.size() < max) {
            requestTimes.addLast(now);
            return 0;
        }
        return window - (now - requestTimes.peekFirst());
    }
}
