package org.bolabaden.outrider.core.health.drain;

import java.time.Duration;
import java.util.Collections;
import java.util.List;

/**
 * How fast held requests go on, so that the rate limit of their site passes them.
 *
 * @param gap the time between two requests of one client, once its burst is used up
 * @param shared true if all clients count as one
 */
public record ReleasePace(Duration gap, long burst, boolean shared) {

    /** Returns the pace that passes both limits. */
    public ReleasePace and(ReleasePace other) {
        return new ReleasePace(
                Collections.max(List.of(gap, other.gap)), Math.min(burst, other.burst), shared || other.shared);
    }
}
