package org.bolabaden.outrider.cli.demo;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.bolabaden.outrider.support.time.Deadline;

/** Waits for what a step of the tour expects. */
final class TourConditionWaiter {
    /** A busy machine needs a minute to start the JVMs, and a Sentinel that was kept waiting pauses for 30 s. */
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    private static final Duration PAUSE = Duration.ofMillis(200);

    private final Deadline endOfDemo;

    /** What a step expected did not happen. */
    static final class MissedException extends Exception {
        private static final long serialVersionUID = 1L;

        MissedException(String message) {
            super(message);
        }
    }

    TourConditionWaiter(Deadline endOfDemo) {
        this.endOfDemo = endOfDemo;
    }

    /** Polls until there is a value, and returns it. {@code expected} completes the words "waited for". */
    <T> T forValue(String expected, Supplier<Optional<T>> poll) throws MissedException {
        Deadline deadline = Deadline.after(TIMEOUT);
        while (!endOfDemo.hasPassed()) {
            Optional<T> seen = poll.get();
            if (seen.isPresent()) {
                return seen.get();
            }
            if (deadline.hasPassed()) {
                throw new MissedException(
                        "FAILED: the demo waited " + TIMEOUT.toMinutes() + " minutes for " + expected + ".");
            }
            LockSupport.parkNanos(PAUSE.toNanos());
        }
        throw new MissedException("Not finished: --seconds ran out while the demo waited for " + expected + ".");
    }

    void until(String expected, BooleanSupplier holds) throws MissedException {
        forValue(expected, () -> holds.getAsBoolean() ? Optional.of(true) : Optional.empty());
    }
}
