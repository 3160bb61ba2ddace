package org.bolabaden.outrider.apply.haproxy.sync;

import java.time.Duration;
import java.util.Optional;
import org.bolabaden.outrider.apply.haproxy.socket.RuntimeApiCommand;
import org.bolabaden.outrider.apply.haproxy.socket.ServerState;

/**
 * Gives a server its small share under {@code leastconn}, where an idle server gets its turn at any weight above 0: it
 * rests most of the time, and takes clients in short trials. Pure.
 *
 * <p>A rest is {@code health stopping}, which HAProxy's next passed check ends, so none outlasts a killed Outrider. A
 * weight of 0 would before HAProxy 3.2, and would hide the same weight of an operator's. That command and
 * {@code health up} also reset the count of failed checks, so they wait for a check that has passed.
 */
final class Rests {
    /** How often the backend of a resting server is read. */
    static final long GLANCE = Duration.ofMillis(50).toNanos();

    // A little more than HAProxy's default interval, so that its check usually begins the trial.
    private static final long MAX_REST = Duration.ofSeconds(3).toNanos();

    private Rests() {}

    static Standing next(Standing standing, ServerEvent.Glanced glance) {
        ServerState now = glance.now();
        long nanos = glance.nanos();
        if (!now.serving() || (now.stopping() && !now.resting())) {
            return new Standing.Plain();
        }
        if (!glance.anotherServes()) {
            return new Standing.Trying(nanos);
        }
        boolean passed = now.lastCheck() == ServerState.LastCheck.PASSED;
        long until = switch (standing) {
            case Standing.Resting rest -> endOfTrial(rest, glance);
            case Standing.Trying trial -> trial.until();
            default -> nanos;
        };
        if (standing instanceof Standing.Resting rest
                && now.resting()
                && !(passed && nanos - rest.nanos() >= MAX_REST)) {
            return rest;
        }
        return passed && nanos - until >= 0 ? new Standing.Resting(nanos) : new Standing.Trying(until);
    }

    /**
     * The server joins the idle ones as the last, so a trial lasts for one turn of each at least. On average it is seen half
     * a glance after its beginning, and is ended as late.
     */
    private static long endOfTrial(Standing.Resting rest, ServerEvent.Glanced glance) {
        int share = glance.share().percent().points();
        long byShare = Math.min(glance.nanos() - rest.nanos(), MAX_REST) * share / (100 - share);
        long turns = glance.share().spared().orElse(Duration.ZERO).toNanos();
        return glance.nanos() + Math.clamp(turns, byShare, Math.max(byShare, MAX_REST)) - GLANCE;
    }

    /** Returns the command that makes the server what its standing says. */
    static Optional<RuntimeApiCommand> command(Standing standing, ServerState now) {
        return switch (standing) {
            case Standing.Resting _ when !now.resting() -> Optional.of(new RuntimeApiCommand.HealthStopping(now.ref()));
            case Standing.Trying _ when now.resting() -> Optional.of(new RuntimeApiCommand.HealthUp(now.ref()));
            default -> Optional.empty();
        };
    }
}
