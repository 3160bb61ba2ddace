package org.bolabaden.outrider.core.report.api.json;

import java.util.Optional;

/** The backends that a service's JSON lists. Its counts always cover all of them. */
public enum ListedBackends {
    ALL,
    /** Leaves out those that are healthy and have their whole share of the clients, which are costly by thousands. */
    NOTABLE;

    boolean includes(boolean isUpWithWholeShare, Optional<String> failing) {
        return this == ALL || !isUpWithWholeShare || failing.isPresent();
    }
}
