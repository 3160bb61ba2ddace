package org.bolabaden.outrider.core.health.sentinel.sessions;

import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import org.bolabaden.outrider.support.redis.AccessDenial;
import org.bolabaden.outrider.support.redis.ConnectionError;
import org.bolabaden.outrider.support.redis.ConnectionTarget;
import org.bolabaden.outrider.support.redis.RedisConnector;
import org.bolabaden.outrider.support.redis.RedisErrorReplyException;
import org.bolabaden.outrider.support.time.Deadline;

/**
 * Tries on one Redis server what a failover needs there: a new login, and the right to pause writes. An open connection
 * proves no login, because it outlives a change of the password, and the Sentinels close it when they promote the
 * server. Confined to its event loop.
 */
final class RedisAccessProbe {
    // Redis logs each refusal of its ACL.
    private static final Duration EVERY = Duration.ofSeconds(50);
    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    private Deadline due = Deadline.now();

    /** Makes the next probe due at once. */
    void reset() {
        due = Deadline.now();
    }

    boolean isDue() {
        return due.hasPassed();
    }

    /**
     * Probes the server.
     *
     * @param listener is told why the server denies access, or that it does not; nothing if the server gives no answer
     */
    void run(RedisConnector connector, ConnectionTarget target, Consumer<Optional<String>> listener) {
        due = Deadline.after(EVERY);
        connector
                .connect(target, 0, TIMEOUT)
                // Redis checks the right before the arguments, and this timeout is invalid, so nothing is paused.
                .compose(connection -> connection
                        .ask(TIMEOUT, "CLIENT", "PAUSE", "never", "WRITE")
                        .onComplete(_ -> connection.close()))
                .onFailure(fault -> {
                    Optional<String> denied = Optional.of(ConnectionError.why(fault))
                            .filter(why -> AccessDenial.of(why).isPresent());
                    if (denied.isPresent() || fault instanceof RedisErrorReplyException) {
                        listener.accept(denied);
                    }
                });
    }
}
