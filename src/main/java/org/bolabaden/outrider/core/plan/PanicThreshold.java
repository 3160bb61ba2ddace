package org.bolabaden.outrider.core.plan;

import java.util.Collection;
import java.util.Collections;
import java.util.Optional;
import org.bolabaden.outrider.core.config.values.Percent;
import org.bolabaden.outrider.core.health.verdicts.BackendVerdict.Status;

/**
 * The panic threshold: when too few of a service's backends are up, it is likelier that the checks are wrong, or that
 * the load of all would kill the few that are left, than that all the others are dead. Envoy's
 * {@code healthy_panic_threshold}.
 *
 * <p>A backend that has not been checked yet is evidence of nothing: it neither starts a panic nor ends one.
 *
 * @param threshold the share of backends below which verdicts are not believed
 */
record PanicThreshold(Percent threshold) {
    /**
     * Returns the reason for panic mode, in which backends that are down serve too; empty if enough backends are up.
     *
     * @param backends the status of each backend that is not out on purpose
     * @param before whether the last plan was in panic
     */
    Optional<String> over(Collection<Status> backends, boolean before) {
        // A flapping or ejected backend responds, so it counts as up.
        int up = Collections.frequency(backends, Status.UP) + Collections.frequency(backends, Status.HELD);
        int unverified = Collections.frequency(backends, Status.UNVERIFIED);
        int expected = backends.size() - Collections.frequency(backends, Status.ABSENT);
        long counted = before ? up : up + unverified;
        boolean panic = counted * 100 < (long) threshold.points() * expected;
        return panic
                ? Optional.of(up + " of " + expected + " backends are up, fewer than " + threshold)
                : Optional.empty();
    }
}
