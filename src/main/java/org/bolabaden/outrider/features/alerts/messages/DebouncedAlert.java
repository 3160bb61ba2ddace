package org.bolabaden.outrider.features.alerts.messages;

import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.core.report.overview.PathObservation;
import org.bolabaden.outrider.support.events.CauseKind;

/**
 * One fault on its way to a receiver. It stays the same fault through a short recovery. Immutable and pure.
 *
 * @param firstCrash when its container was first seen to have crashed
 * @param awaySince empty while the overview has it
 */
record DebouncedAlert(Alert alert, Instant since, Optional<Instant> firstCrash, Optional<Instant> awaySince) {
    /** The time in which a failed probe or lookup was confirmed is a part of the delay. */
    static DebouncedAlert begin(Alert alert, AlertDelay delay, Instant now) {
        boolean probed = delay.isSet() && (alert.cause().kind() == CauseKind.VISIT || alert.isLostRecord());
        return new DebouncedAlert(
                alert, probed ? now.minus(PathObservation.CONFIRMATION) : now, Optional.empty(), Optional.empty());
    }

    DebouncedAlert present(Alert latest, boolean crashed, Instant now) {
        return new DebouncedAlert(
                latest, since, firstCrash.or(() -> Optional.of(now).filter(_ -> crashed)), Optional.empty());
    }

    DebouncedAlert away(Instant now) {
        return new DebouncedAlert(alert, since, firstCrash, Optional.of(awaySince.orElse(now)));
    }

    /** Returns true if the fault has stayed away, or the clock was put back. */
    boolean isOver(AlertDelay delay, Instant now) {
        return since.isAfter(now)
                || awaySince
                        .filter(away -> !now.isBefore(away.plus(delay.untilReset())))
                        .isPresent();
    }

    /** Returns when it has lasted long enough. */
    Instant ready(FiringAlerts alerts, AlertDelay delay) {
        if (!delay.isSet() || alert.isRefusedCopy()) {
            return since.plus(alerts.minDuration(alert));
        }
        Instant usual = since.plus(Collections.max(List.of(delay.untilAlert(), alert.minDuration())));
        return firstCrash
                .filter(_ -> alerts.isCrash(alert))
                .map(crash -> crash.plus(AlertDelay.AFTER_CRASH))
                .filter(usual::isAfter)
                .orElse(usual);
    }
}
