package org.bolabaden.outrider.core.report.overview;

import java.util.List;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.CauseKind;

/**
 * Words a dry run's overview, in which no change of Outrider's is a fact. Incidents and alerts take their words from
 * there. Pure.
 */
public final class DryRunWording {
    private DryRunWording() {}

    /** Returns true if these causes are those of a dry run. */
    static boolean appliesTo(List<Cause> causes) {
        return causes.stream().anyMatch(cause -> cause.kind() == CauseKind.OBSERVING);
    }

    /** Returns the overview with a headline that names the dry run, if there is one. */
    public static Overview inHeadline(Overview overview) {
        return appliesTo(overview.causes())
                ? overview.headed(overview.headline() + " (dry run: Outrider changes nothing in HAProxy)")
                : overview;
    }

    /** Returns the cause without what only a change in HAProxy would bring about. */
    static Cause of(Cause cause) {
        return switch (cause.kind()) {
            case OUTLIER ->
                cause.worded(
                        cause.title(),
                        "in this dry run it keeps its traffic",
                        cause.why(),
                        "Look at that backend's log, at what it depends on, and at the network to it."
                                + " 'outrider observed' says what Outrider would have done.");
            case PANIC ->
                cause.worded(
                        cause.subject() + " would be in panic mode",
                        "Outrider would take none of its backends out",
                        cause.why(),
                        cause.next());
            default -> cause;
        };
    }
}
