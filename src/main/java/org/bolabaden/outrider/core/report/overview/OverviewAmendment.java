package org.bolabaden.outrider.core.report.overview;

import java.time.Instant;
import java.util.Set;

/** What a feature changes in each overview. The calls for one overview come in this order, and never overlap. */
public interface OverviewAmendment {
    /** Returns the names whose failure would now be a part of their update. */
    default Set<String> excused(NodeState state) {
        return Set.of();
    }

    /** Takes the overview before crash loops are looked for, and returns it in the feature's words. */
    default Overview judged(Overview overview, Instant now) {
        return overview;
    }

    /** Returns the finished overview with the remedies that only the feature knows. */
    default Overview withRemedies(Overview overview) {
        return overview;
    }
}
