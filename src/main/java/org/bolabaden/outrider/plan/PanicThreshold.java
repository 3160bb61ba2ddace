package org.bolabaden.outrider.plan;

import java.util.Collection;
import java.util.Optional;
import org.bolabaden.outrider.config.registry.values.Percent;
import org.bolabaden.outrider.health.verdicts.BackendVerdict;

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
     * @param backends the status of each backend that should be serving
     * @param before whether the last plan was in panic
     */
    Optional<String> over(Collection<BackendVerdict.Status> backends, boolean before) {
        long up = backends.stream()
                .filter(status -> status == BackendVerdict.Status.UP)
                .count();
        long unverified = backends.stream()
                .filter(status -> status == BackendVerdict.Status.UNVERIFIED)
                .count();
        long counted = before ? up : up + unverified;
        boolean panic = counted * 100 < (long) threshold.points() * backends.size();
        return panic
                ? Optional.of(up + " of " + backends.size() + " backends are up, fewer than " + threshold)
                : Optional.empty();
    }
}
