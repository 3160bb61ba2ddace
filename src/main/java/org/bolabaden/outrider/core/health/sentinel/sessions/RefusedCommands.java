package org.bolabaden.outrider.core.health.sentinel.sessions;

import io.vertx.core.AsyncResult;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.bolabaden.outrider.support.redis.AccessDenial;
import org.bolabaden.outrider.support.redis.ConnectionError;
import org.bolabaden.outrider.support.time.Deadline;

/** The commands that one Sentinel denies to Outrider's user. Confined to its event loop. */
final class RefusedCommands {
    // Sentinel logs each refusal of its ACL.
    private static final Duration RETRY = Duration.ofSeconds(45);

    private record Refusal(String why, Deadline retry) {}

    private final Map<String, Refusal> byCommand = new TreeMap<>();

    /** Records the outcome of a command. Returns true if it was denied and no longer is, or the reverse. */
    boolean note(String command, AsyncResult<?> outcome) {
        if (outcome.succeeded()) {
            return byCommand.remove(command) != null;
        }
        String why = ConnectionError.why(outcome.cause());
        return AccessDenial.of(why).isPresent()
                && byCommand.put(command, new Refusal(why, Deadline.after(RETRY))) == null;
    }

    boolean includes(String command) {
        return byCommand.containsKey(command);
    }

    /** Returns true if the command was denied so long ago that the right may have been granted since. */
    boolean isWorthRetrying(String command) {
        Refusal refusal = byCommand.get(command);
        return refusal != null && refusal.retry().hasPassed();
    }

    /** Returns the words of one refusal. */
    Optional<String> first() {
        return byCommand.values().stream().map(Refusal::why).findFirst();
    }

    void clear() {
        byCommand.clear();
    }
}
