package org.bolabaden.outrider.support.events;

import java.time.Duration;
import java.util.Optional;

/**
 * Something that a stage finds wrong now. Hand it to {@link Faults} for as long as there is evidence of it.
 *
 * @param event what the log gets at its beginning; its {@link FaultKind} says which event ends it
 * @param cause what the overview lists; empty if the overview finds its own cause, or needs none
 * @param grace how long it must last before it counts
 * @param times how often in a row it must be found before it counts
 * @param retry tries again what could not be done, for a stage that would not come back to it; it may block
 */
public record Fault(Event event, Optional<Cause> cause, Duration grace, int times, Optional<Runnable> retry) {

    public static Fault of(Event event) {
        return new Fault(event, Optional.empty(), Duration.ZERO, 1, Optional.empty());
    }

    /** Returns a fault that has no event of its own. Hand it to {@link Faults#unlogged}. */
    public static Fault of(Cause cause) {
        return of(Event.warn(cause.kind().word()).about(cause.subject())).shownAs(cause);
    }

    /** Returns the fault of a part of Outrider. The event's reason is the evidence. */
    public static Fault ofPart(Event event, String title, String remedy) {
        String part = FaultKind.of(event).map(FaultKind::word).orElse(event.name());
        return of(event)
                .shownAs(Cause.of(CauseKind.PART, part, title, event.reason().orElse(""), remedy));
    }

    public Fault shownAs(Cause shown) {
        return new Fault(event, Optional.of(shown), grace, times, retry);
    }

    public Fault after(Duration wait) {
        return new Fault(event, cause, wait, times, retry);
    }

    public Fault inARow(int count) {
        return new Fault(event, cause, grace, count, retry);
    }

    public Fault retriedBy(Runnable attempt) {
        return new Fault(event, cause, grace, times, Optional.of(attempt));
    }
}
