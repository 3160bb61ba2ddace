package org.bolabaden.outrider.core.haproxy.sync;

import java.time.Duration;
import org.bolabaden.outrider.core.haproxy.socket.ServerState;
import org.bolabaden.outrider.core.plan.ServerPlan.Admin;

/**
 * Who has a hand-written server in or out. It shows the commands of an operator that leave no flag in HAProxy, by what
 * changes between two readings of one worker.
 */
sealed interface Standing {

    /** The server is wanted, or is out by a state that we have set. */
    record Plain() implements Standing {}

    /** The plan wants the server out, and the operator has it in maintenance or drained. */
    record KeptOut() implements Standing {}

    /**
     * The operator has set it ready while our checks have it down. A deploy script does that as soon as the server has
     * started, so HAProxy's check decides until ours have had time to pass.
     */
    record SetReady(long nanos) implements Standing {
        private static final long GRACE = Duration.ofSeconds(3).toNanos();
    }

    /** The plan wants it out, and it is down. */
    record Down() implements Standing {}

    /** The operator has set it up. HAProxy's check decides for the rest of that outage. */
    record SetUp() implements Standing {}

    /** Returns true if the operator has brought the server back while the plan wants it out. */
    default boolean isBroughtBack() {
        return this instanceof SetReady || this instanceof SetUp;
    }

    /**
     * Returns the next standing of a server that the plan wants out.
     *
     * @param mayHaveRisen whether HAProxy's own check can have brought it up
     */
    default Standing whileUnwanted(ServerState now, boolean mayHaveRisen, long nanos) {
        if (now.admin() != Admin.READY || now.inMaintenance()) {
            return now.checkEnabled() ? new KeptOut() : new Plain();
        }
        return switch (this) {
            case KeptOut _ -> new SetReady(nanos);
            case SetReady ready when nanos - ready.nanos < SetReady.GRACE -> this;
            case Down _ when now.operational() != 0 -> mayHaveRisen ? new Plain() : new SetUp();
            case SetUp _ when now.operational() != 0 -> this;
            default -> now.operational() == 0 ? new Down() : new Plain();
        };
    }
}
