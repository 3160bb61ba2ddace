package org.bolabaden.outrider.core.health.probe.engine;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.bolabaden.outrider.core.health.probe.CheckThrottlePolicy;
import org.bolabaden.outrider.core.health.probe.ProbeListener;
import org.bolabaden.outrider.core.health.probe.ProbeResult;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.EventSink;

/**
 * Hands check results to the listener and to callers that wait for them, and survives a listener that throws. Confined
 * to the loop's thread.
 */
final class ResultDispatcher {
    // The least delay between checks, so that a listener that asks for none cannot flood a backend.
    private static final long MIN_DELAY = TimeUnit.MILLISECONDS.toNanos(10);

    private final ProbeListener listener;
    private final FaultLogThrottle faultLog;

    ResultDispatcher(ProbeListener listener, EventSink events) {
        this.listener = listener;
        this.faultLog = new FaultLogThrottle(events);
    }

    void started(ScheduledCheck scheduled, long lateNanos) {
        if (scheduled.regular) {
            try {
                listener.onStart(scheduled.prepared.backend, lateNanos);
            } catch (RuntimeException e) {
                reportFailure(e);
            }
        }
    }

    /** Reports the result; returns the delay from the start of this check to the next in nanoseconds. */
    long finished(ScheduledCheck scheduled, ProbeResult result) {
        completeWaiters(scheduled, result);
        if (!scheduled.regular && scheduled.extraOf == null) {
            return MIN_DELAY;
        }
        try {
            Duration delay = listener.onResult(scheduled.prepared.backend, result);
            return Math.max(MIN_DELAY, delay.toNanos());
        } catch (RuntimeException e) {
            reportFailure(e);
            return scheduled.prepared.intervalNanos;
        }
    }

    Optional<Duration> skip(ScheduledCheck scheduled) {
        if (!scheduled.waiters.isEmpty()) {
            return Optional.empty();
        }
        try {
            return listener.skip(scheduled.prepared.backend, scheduled.doubted || scheduled.extraOf != null);
        } catch (RuntimeException e) {
            reportFailure(e);
            return Optional.empty();
        }
    }

    Optional<CheckThrottlePolicy> charge(ScheduledCheck scheduled) {
        try {
            return listener.charge(scheduled.prepared.backend, scheduled.doubted || scheduled.extraOf != null);
        } catch (RuntimeException e) {
            reportFailure(e);
            return Optional.empty();
        }
    }

    Optional<Duration> extraCheck(ScheduledCheck scheduled, ProbeResult result) {
        if (result.passed() || !scheduled.extras.isEmpty() || runsCommand(scheduled.prepared)) {
            return Optional.empty();
        }
        try {
            return listener.extraCheck(scheduled.prepared.backend, result);
        } catch (RuntimeException e) {
            reportFailure(e);
            return Optional.empty();
        }
    }

    /** Returns true if the check runs a command. Such checks never overlap, since a user's script may hold a lock. */
    private static boolean runsCommand(PreparedCheck prepared) {
        return prepared.runsCommand() || prepared.parts.stream().anyMatch(ResultDispatcher::runsCommand);
    }

    private static void completeWaiters(ScheduledCheck scheduled, ProbeResult result) {
        if (scheduled.waiters.isEmpty()) {
            return;
        }
        List<CompletableFuture<ProbeResult>> waiters = List.copyOf(scheduled.waiters);
        scheduled.waiters.clear();
        // The futures are completed on another thread, so that their callbacks do not run on the loop.
        Thread.startVirtualThread(() -> waiters.forEach(waiter -> waiter.complete(result)));
    }

    private void reportFailure(RuntimeException failure) {
        faultLog.seen(Event.error("probe_listener_failed").reason(failure.toString()), System.nanoTime());
    }
}
