package org.bolabaden.outrider.core.plan;

import java.util.Optional;
import java.util.function.Predicate;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.health.verdicts.BackendVerdict;
import org.bolabaden.outrider.core.health.verdicts.BackendVerdict.Status;
import org.bolabaden.outrider.core.health.verdicts.HealthVerdictReason;
import org.bolabaden.outrider.core.plan.ServerPlan.Role;
import org.bolabaden.outrider.support.names.HostName;

/** A backend in its pool, with the conditions of the {@link ServerStateRule}s. Pure. */
record ServerStateRuleInput(PoolAvailability pool, Backend backend, Status status) {

    boolean hasPrimary() {
        return pool.service().primary().isPresent();
    }

    boolean isForbidden() {
        return is(BackendVerdict::isForbidden);
    }

    boolean isAbsent() {
        return status == Status.ABSENT;
    }

    boolean isDraining() {
        return isAway() && status != Status.DOWN;
    }

    boolean isUp() {
        return status == Status.UP;
    }

    boolean isUpBy(HealthVerdictReason rule) {
        return isUp() && is(verdict -> verdict.rule() == rule);
    }

    /**
     * A flapping or ejected backend is better than none, also as the only fallback of a local backend. So is a backend
     * that is down by a health check that has never passed.
     */
    boolean isLastResort() {
        return isHeld()
                ? pool.heldServe() || (!backend.local() && pool.localServes() && !pool.peerServes())
                : is(BackendVerdict::doubtful)
                        && drain().isEmpty()
                        && backend.weight().value() > 0
                        && !pool.anyIsAble();
    }

    /**
     * A dead local backend stays out while a peer is up: the peers are HAProxy's {@code backup} servers, so it would
     * get everything.
     */
    boolean servesInPanic() {
        return pool.panic().isPresent()
                && !isUnchecked()
                && !PlanInput.isProxyItself(pool.service(), backend)
                && drain().isEmpty()
                && (pool.input().address(backend).isPresent()
                        || HostName.isAddress(backend.address().host()))
                && !(backend.local() && !pool.localServes() && pool.peerServes());
    }

    boolean isUnchecked() {
        return status == Status.UNVERIFIED;
    }

    boolean isEjected() {
        return isHeld() && is(BackendVerdict::up);
    }

    /** Returns true if the backend passes its health checks, but flaps or is ejected. */
    boolean isHeld() {
        return status == Status.HELD;
    }

    /** Returns true if the backend has failed, and its pool allows no early mark-down or shares its fault. */
    boolean isOnlyWatched() {
        return pool.input().leftToHaproxy().contains(pool.service().name())
                && !isUnchecked()
                && !isEjected()
                && !is(BackendVerdict::repeatsHaproxy);
    }

    boolean isLeftToHaproxy() {
        return isOnlyWatched() || is(BackendVerdict::repeatsHaproxy);
    }

    boolean isAway() {
        return pool.drains().isAway(backend);
    }

    /** Describes the drain or window that asks for the backend to be out, whether or not that is granted. */
    Optional<String> drain() {
        return pool.drains().requested(backend);
    }

    boolean is(Predicate<BackendVerdict> test) {
        return pool.input().is(backend, test);
    }

    Role role() {
        boolean waits = backend.isBackup() ? pool.activeServes() : pool.localServes() && !backend.local();
        return waits ? Role.FALLBACK : Role.ACTIVE;
    }

    String word() {
        return isEjected() ? "ejected" : status.word();
    }

    String evidence() {
        if (PlanInput.isProxyItself(pool.service(), backend)) {
            return "HAProxy itself listens at this address, so it would connect to itself";
        }
        return pool.input()
                .ejection(backend)
                .or(() -> pool.input().verdict(backend).map(BackendVerdict::reason))
                .orElse("not checked yet");
    }
}
