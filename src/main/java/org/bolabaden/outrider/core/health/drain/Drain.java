package org.bolabaden.outrider.core.health.drain;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import org.bolabaden.outrider.core.config.values.NodeName;

/**
 * An operator's order that a node, service or backend take no new sessions; its existing sessions go on.
 *
 * @param target what is drained
 * @param reason the operator's reason
 * @param since when it began
 * @param until when it ends by itself; empty if it does not
 * @param forced whether it holds even if no other backend can serve; otherwise its backends serve while no other is up
 * @param by the node on which it was made
 * @param closure what clients get instead, if it closes a site
 */
public record Drain(
        DrainTarget target,
        Optional<String> reason,
        Instant since,
        Optional<Instant> until,
        boolean forced,
        NodeName by,
        Optional<MaintenancePageSettings> closure,
        DrainPurpose purpose) {

    /** Creates a drain that closes no site. */
    public Drain(
            DrainTarget target,
            Optional<String> reason,
            Instant since,
            Optional<Instant> until,
            boolean forced,
            NodeName by) {
        this(target, reason, since, until, forced, by, Optional.empty(), DrainPurpose.NONE);
    }

    /** Returns this drain for a site that is closed, and so stays drained whatever its backends do. */
    Drain closing(MaintenancePageSettings site) {
        return new Drain(target, reason, since, until, true, by, Optional.of(site), purpose);
    }

    public DrainId id() {
        return new DrainId(target, by, since);
    }

    /** Returns this drain with its end shifted. An end that would overflow, which only a broken peer sends, is kept. */
    Drain later(Duration by) {
        try {
            return new Drain(target, reason, since, until.map(end -> end.plus(by)), forced, this.by, closure, purpose);
        } catch (DateTimeException | ArithmeticException beyondTime) {
            return this;
        }
    }

    /** Returns true if the drain has expired at that instant. */
    boolean isOver(Instant now) {
        return until.filter(end -> !now.isBefore(end)).isPresent();
    }

    /** Describes the drain's start, reason and end for operators. The target is left out, since the reader knows it. */
    @Override
    public String toString() {
        return "drained since " + seconds(since)
                + reason.map(why -> ": " + why).orElse("")
                + until.map(end -> ", until " + seconds(end)).orElse("");
    }

    private static Instant seconds(Instant instant) {
        return instant.truncatedTo(ChronoUnit.SECONDS);
    }
}
