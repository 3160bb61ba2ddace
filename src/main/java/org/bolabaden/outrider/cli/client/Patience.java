package org.bolabaden.outrider.cli.client;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * How long a command waits for the sidecar.
 *
 * @param usual after this time the command says that it waits
 * @param limit after this time it fails; zero for no limit
 */
record Patience(Duration usual, Duration limit) {
    static final Patience READ = new Patience(Duration.ofSeconds(2), Duration.ofSeconds(30));

    /** For a response for which the sidecar first asks another program. */
    static final Patience RELAYED = new Patience(Duration.ofSeconds(8), Duration.ofSeconds(30));

    /** For a change, which the sidecar plans and saves before it answers. */
    static final Patience CHANGE = new Patience(Duration.ofSeconds(8), Duration.ofMinutes(1));

    /** For a job such as a reload, whose command shows the progress itself. */
    static final Patience JOB = new Patience(Duration.ofMinutes(1), Duration.ofMinutes(1));

    /** For a stream of events. */
    static final Patience ENDLESS = new Patience(Duration.ZERO, Duration.ZERO);

    Patience atMost(Duration time) {
        return time.compareTo(limit) < 0 ? new Patience(usual, time) : this;
    }

    int millis() {
        return Math.toIntExact(limit.toMillis());
    }

    /** Runs the action after the usual time, unless that is the limit or the result is cancelled before. */
    CompletableFuture<Boolean> whenLate(Runnable action) {
        CompletableFuture<Boolean> late = new CompletableFuture<>();
        if (usual.compareTo(limit) < 0) {
            var _ = late.completeOnTimeout(true, usual.toMillis(), TimeUnit.MILLISECONDS)
                    .thenRun(action);
        }
        return late;
    }
}
