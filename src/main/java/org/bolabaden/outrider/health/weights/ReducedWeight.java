package org.bolabaden.outrider.health.weights;

import org.bolabaden.outrider.config.registry.values.Percent;

/**
 * The part of its weight that a server keeps.
 *
 * @param why the evidence, such as {@code slow: 260 ms, the others 52 ms}
 */
public record ReducedWeight(Percent percent, String why) {
    static final String RETURNING = "its weight is being restored gradually";

    /** Returns true if the server is no longer slow or failing. */
    public boolean isReturning() {
        return why.equals(RETURNING);
    }
}
