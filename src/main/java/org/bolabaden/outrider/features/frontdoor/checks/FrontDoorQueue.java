package org.bolabaden.outrider.features.frontdoor.checks;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.bolabaden.outrider.core.health.ratelimit.TraefikProbeRateLimiter;
import org.bolabaden.outrider.core.report.overview.OverviewInput;
import org.bolabaden.outrider.support.time.Deadline;
import org.jspecify.annotations.Nullable;

/**
 * Sends the requests that are due, a few at a time and within the edge's rate limit. Its threads end when none waits.
 * Thread-safe.
 */
final class FrontDoorQueue {

    private static final int AT_ONCE = 3;
    // Applications that hang must not keep the others from being asked.
    private static final int MAX_SENDERS = 48;
    private static final Duration HELD_UP = Duration.ofMillis(900);
    // An edge that is behind is slow for every request, so it takes longer to tell that an application hangs.
    private static final Duration HELD_UP_WHILE_BEHIND = Duration.ofSeconds(3);
    // Thousands of new names thus cost the proxy some dozen handshakes a second.
    private static final Duration APART = Duration.ofMillis(50);

    private final TraefikProbeRateLimiter rateLimiter;
    private final Consumer<Sent> answered;
    private final Runnable wake;
    private final Duration timeoutWhileBehind;
    // The next four fields are guarded by this object's lock.
    private final Deque<Waiting> waiting = new ArrayDeque<>();
    private int senders;
    private Deadline heldUp = Deadline.now();
    private Deadline heldUpWhileBehind = Deadline.now();
    private volatile Set<String> preferred = Set.of();

    private record Waiting(RequestPath path, FrontDoorProbe probe) {}

    record Sent(RequestPath path, FrontDoorProbe probe, FrontDoorResult result, Duration took) {}

    /**
     * Creates the queue, which calls both listeners on its own threads.
     *
     * @param wake is run when no request waits any more, or a preferred one has its response
     */
    FrontDoorQueue(TraefikProbeRateLimiter rateLimiter, Consumer<Sent> answered, Runnable wake) {
        this(rateLimiter, answered, wake, HELD_UP_WHILE_BEHIND);
    }

    FrontDoorQueue(
            TraefikProbeRateLimiter rateLimiter, Consumer<Sent> answered, Runnable wake, Duration timeoutWhileBehind) {
        this.rateLimiter = rateLimiter;
        this.answered = answered;
        this.wake = wake;
        this.timeoutWhileBehind = timeoutWhileBehind;
    }

    synchronized void add(RequestPath path, FrontDoorProbe probe) {
        Waiting request = new Waiting(path, probe);
        if (isPreferred(request)) {
            waiting.addFirst(request);
        } else {
            waiting.addLast(request);
        }
        if (senders < (rateLimiter.isBehind() ? 1 : AT_ONCE)) {
            addSender();
        }
    }

    /**
     * Names the services and hosts that an operator waits for. Their requests go first and without a pause, because
     * after a start thousands may wait before them.
     */
    synchronized void prefer(Set<String> names) {
        preferred = Set.copyOf(names);
        if (!names.isEmpty()) {
            List<Waiting> first = waiting.stream().filter(this::isPreferred).toList();
            waiting.removeIf(this::isPreferred);
            first.reversed().forEach(waiting::addFirst);
        }
    }

    private boolean isPreferred(Waiting request) {
        return preferred.contains(request.path().known().name());
    }

    /**
     * Adds senders if the present ones all wait for responses. An edge that is behind gets one more at a time, up to
     * the usual few.
     */
    synchronized void relieve() {
        if (rateLimiter.isBehind()) {
            if (heldUpWhileBehind.hasPassed() && !waiting.isEmpty() && senders < AT_ONCE) {
                addSender();
            }
        } else if (heldUp.hasPassed()) {
            for (int more = Math.min(waiting.size(), AT_ONCE); more > 0 && senders < MAX_SENDERS; more--) {
                addSender();
            }
        }
    }

    private void addSender() {
        Thread.ofPlatform().name("front-door-visit").daemon().start(this::sendAll);
        senders++;
        advanced(Duration.ZERO);
    }

    /**
     * Notes that a sender has got on. Its wait for a turn is the rate limiter's doing, and calls for no other sender.
     */
    private synchronized void advanced(Duration wait) {
        heldUp = Deadline.after(HELD_UP);
        heldUpWhileBehind = Deadline.after(wait.plus(timeoutWhileBehind));
    }

    /**
     * Returns null if the sender is to end. While the edge is behind, one that was held up leaves the rest to the
     * others.
     */
    private synchronized @Nullable Waiting poll(Duration lastTook) {
        boolean relieved = senders > 1 && rateLimiter.isBehind() && lastTook.compareTo(timeoutWhileBehind) >= 0;
        if (waiting.isEmpty() || relieved) {
            senders--;
            return null;
        }
        advanced(Duration.ZERO);
        return waiting.poll();
    }

    private void sendAll() {
        Waiting next = poll(Duration.ZERO);
        while (next != null) {
            Duration wait = next.path().proxy().equals(OverviewInput.TRAEFIK)
                            && !next.probe().isDirect()
                    ? rateLimiter.spend(TraefikProbeRateLimiter.Cost.HANDSHAKE)
                    : Duration.ZERO;
            advanced(wait);
            LockSupport.parkNanos(Math.max(wait.toNanos(), isPreferred(next) ? 0 : APART.toNanos()));
            long began = System.nanoTime();
            FrontDoorResult result = FrontDoorClient.send(next.probe());
            Duration took = Duration.ofNanos(System.nanoTime() - began);
            answered.accept(new Sent(next.path(), next.probe(), result, took));
            if (isPreferred(next)) {
                wake.run();
            }
            next = poll(took);
        }
        wake.run();
    }
}
