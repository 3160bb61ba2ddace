package org.bolabaden.outrider.core.health.sentinel.decision;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.support.names.Endpoint;

/** Finds a service's primary through Sentinels, by {@code ROLE}, or from the registry. Immutable and pure. */
public sealed interface PrimaryState
        permits SentinelPrimaryState, RolePrimaryState, StaticPrimaryState, FirstListedState {
    /** Returns the state after one more observation. */
    default PrimaryState next(SentinelObservation observation) {
        return this;
    }

    /** Returns the service's primary; at most one backend is offered. */
    Primary primary();

    /** Returns the address of the offered primary. */
    default Optional<Endpoint> offeredAt() {
        return primary()
                .offered()
                .flatMap(backend -> tracked().listed().entrySet().stream()
                        .filter(entry -> entry.getValue().equals(backend))
                        .map(Map.Entry::getKey)
                        .findFirst());
    }

    /** Returns true if the primary may change soon, so that the servers must be asked more often. */
    default boolean urgent() {
        return false;
    }

    /** Returns true if the offered primary must be asked five times a second. */
    default boolean needsCloseWatch() {
        return true;
    }

    /** Returns the decision that must survive a restart. */
    default LastPrimaryDecision lastDecision() {
        return LastPrimaryDecision.NONE;
    }

    /** Returns the history of the service's failovers. */
    default FailoverHistory history() {
        return FailoverHistory.NONE;
    }

    /** Returns the service that is tracked, with its listed backends. */
    TrackedService tracked();

    /** Returns a copy that knows which backends HAProxy has ready. They matter only until the first decision. */
    default PrimaryState adopting(Set<BackendId> ready) {
        return this;
    }

    /** Returns a copy without the earlier decisions. The backend that serves goes on until a primary is proven. */
    default PrimaryState forgetting() {
        return this;
    }

    /** Returns the conflict that keeps the primary from changing, such as two servers that say master, if any. */
    default Optional<String> contested() {
        return Optional.empty();
    }
}
