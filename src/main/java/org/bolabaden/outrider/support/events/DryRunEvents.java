package org.bolabaden.outrider.support.events;

import java.util.Optional;
import java.util.Set;

/** Keeps the events of a dry run from telling a withheld change as a fact. Pure. */
public final class DryRunEvents {
    private static final String REMARK = "dry run, not applied to HAProxy";
    // These announce nothing but a change in HAProxy. In a dry run, haproxy_change_withheld takes their place.
    private static final Set<String> CHANGES = Set.of("backend_ejected", "backend_readmitted", "weight_changed");
    // These announce a decision, from which a reader would conclude that clients have moved.
    private static final Set<String> DECISIONS = Set.of(
            "backend_held",
            "backend_released",
            "drain_started",
            "drain_ended",
            "haproxy_backend_actions",
            "panic",
            "panic_ended",
            "primary_offered",
            "primary_withheld",
            "spillover_started",
            "spillover_ended");

    private DryRunEvents() {}

    /** Returns the event as a dry run reports it; empty if it reports none. */
    public static Optional<Event> of(Event event) {
        if (DECISIONS.contains(event.name())) {
            String reason = event.reason().orElse("");
            // The reason of a muted event is documented to begin with that word.
            return Optional.of(event.reason(event.isMuted() ? reason + "; " + REMARK : REMARK + ": " + reason));
        }
        return CHANGES.contains(event.name()) ? Optional.empty() : Optional.of(event);
    }
}
