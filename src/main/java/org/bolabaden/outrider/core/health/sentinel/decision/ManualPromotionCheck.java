package org.bolabaden.outrider.core.health.sentinel.decision;

import java.time.Duration;
import java.util.Optional;
import org.bolabaden.outrider.core.health.sentinel.decision.FailoverInput.Named;
import org.bolabaden.outrider.core.health.sentinel.replies.RedisRole;
import org.bolabaden.outrider.support.names.Endpoint;

/**
 * Decides whether to follow Sentinels that name another primary without a later epoch. Pure.
 *
 * <p>{@code SENTINEL MONITOR} starts the epoch at 0 again, so after a promotion by hand the epoch proves nothing.
 * Sentinels that were restored from old files look the same, but they name a primary that was replaced. So the servers
 * decide: the named one must say master and must not be {@linkplain LastPrimaryDecision#stale() stale}, and the present
 * one must be gone or a replica. A stale one is followed only when the present one replicates from it, because the
 * newer data is lost by then.
 */
record ManualPromotionCheck(FailoverInput input, Named named) {
    // How long all Sentinels must name a manually promoted server before it is accepted. They exchange their
    // configuration every 2 s, so by then one with a later configuration has corrected the others.
    private static final Duration AGREED = Duration.ofSeconds(2);

    /** Returns why the server that the Sentinels name cannot become the primary, or empty if it can. */
    Optional<String> obstacle() {
        Endpoint candidate = named.address();
        Optional<Endpoint> present = input.lastDecision().primary();
        if (!input.saysMaster(candidate)) {
            return Optional.of("it does not have the role master");
        }
        if (input.lastDecision().stale().containsKey(candidate)
                && present.filter(old -> input.saysReplicaOf(old, candidate)).isEmpty()) {
            return Optional.of("it was replaced as the primary and lacks what was written since");
        }
        if (present.isPresent() && !hasGivenWay(present.get())) {
            return Optional.of("the primary " + present.get() + " has neither gone down nor become a replica");
        }
        return agreed() ? Optional.empty() : Optional.of("the sentinels have not agreed on it for long enough");
    }

    private boolean hasGivenWay(Endpoint present) {
        return input.roles().silent(present, RolePrimaryState.SILENT)
                || input.roles().fresh(present).orElse(null) instanceof RedisRole.Replica;
    }

    /** Returns true if the Sentinels have agreed for long enough. The wait is longer while one names another server. */
    private boolean agreed() {
        boolean all = named.by() == input.voters().size();
        return !input.failing() && input.namedFor(all ? AGREED : FailoverInput.OUTLIER);
    }
}
