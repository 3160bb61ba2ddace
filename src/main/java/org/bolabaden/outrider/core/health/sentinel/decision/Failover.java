package org.bolabaden.outrider.core.health.sentinel.decision;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.health.sentinel.replies.Epoch;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.observe.LowerCaseEnum;

/**
 * The timeline of one change of a primary, from the first sign to the last session that was cut.
 *
 * @param from the previous primary; empty if none was known
 * @param to the new primary; empty if it is not chosen yet
 * @param epoch the failover's epoch; empty if it is unknown
 * @param steps the steps in the order in which they were seen, each kind once
 */
public record Failover(
        ServiceName service, Optional<Endpoint> from, Optional<Endpoint> to, Optional<Epoch> epoch, List<Step> steps) {
    public Failover {
        steps = List.copyOf(steps);
    }

    /** The kinds of step in a failover. */
    public enum Kind implements LowerCaseEnum {
        /** One Sentinel considers the primary down. */
        SDOWN,
        /** A quorum of Sentinels considers the primary down. */
        ODOWN,
        /** A Sentinel became the leader of the failover, by votes or by a command. */
        ELECTED,
        /** The leading Sentinel chose a replica to promote. */
        SELECTED,
        /** The replica answers ROLE with master. */
        PROMOTED,
        /** The new primary is proven, and a plan offers it. */
        OFFERED,
        /** A reading of HAProxy showed that new sessions go to the new primary. */
        APPLIED,
        /** No session to the old primary is left, not even in HAProxy's old workers. */
        SESSIONS_CUT,
        /** A majority of the Sentinels names the new primary. */
        CONFIRMED,
        /** The new primary lacks writes that the old one had. */
        WRITES_LOST,
        /** The failover was given up. */
        ABANDONED
    }

    /**
     * One step of a failover.
     *
     * @param detail a note for operators, such as the Sentinel or the number of sessions; may be empty
     */
    public record Step(Kind kind, Instant at, String detail) {}

    /** Returns when the step of this kind was seen, or empty if it was not. */
    public Optional<Instant> at(Kind kind) {
        // Each observation asks several times, so this uses no stream.
        for (Step step : steps) {
            if (step.kind() == kind) {
                return Optional.of(step.at());
            }
        }
        return Optional.empty();
    }

    /** Returns this failover with one more step. A kind of step that is already recorded keeps its first time. */
    public Failover with(Kind kind, Instant at, String detail) {
        if (at(kind).isPresent()) {
            return this;
        }
        List<Step> more = new ArrayList<>(steps);
        more.add(new Step(kind, at, detail));
        return new Failover(service, from, to, epoch, more);
    }
}
