package org.bolabaden.outrider.core.haproxy.socket;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/**
 * Counts the responses that HAProxy still owes this process, whose exit waits for them: an exit would hang up on them.
 */
public final class OpenResponses {
    // A stop has 8 s in all. The way in which StateTableSizes asks makes an exit during a longer stall safe.
    private static final Duration MAX_WAIT = Duration.ofSeconds(5);
    private static final long STEP_NANOS = 2_000_000;

    private static final AtomicInteger COUNT = new AtomicInteger();
    private static final AtomicBoolean HOOKED = new AtomicBoolean();

    private OpenResponses() {}

    static void begin() {
        COUNT.incrementAndGet();
        if (!HOOKED.getAndSet(true)) {
            try {
                Runtime.getRuntime().addShutdownHook(new Thread(OpenResponses::await, "haproxy-answers"));
            } catch (IllegalStateException ignored) {
                // The process is ending already.
            }
        }
    }

    static void end() {
        COUNT.decrementAndGet();
    }

    /**
     * Waits a few seconds at most until no response is open. Only an exit that runs no shutdown hooks has to call this.
     */
    public static void await() {
        long began = System.nanoTime();
        while (COUNT.get() > 0 && System.nanoTime() - began < MAX_WAIT.toNanos()) {
            LockSupport.parkNanos(STEP_NANOS);
        }
    }
}
