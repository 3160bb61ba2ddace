package org.bolabaden.outrider.report.notify;

import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.report.verdict.RouteHealthObservation;
import org.bolabaden.outrider.support.cause.CauseKind;

/**
 * One problem on its way to a receiver. It stays the same problem through a short recovery. Immutable and pure.
 *
 * @param firstCrash when its container was first seen to have crashed
 * @param awaySince empty while the verdict has it
 */
record DebouncedAlarm(Alarm alarm, Instant since, Optional<Instant> firstCrash, Optional<Instant> awaySince) {
    static DebouncedAlarm begin(Alarm alarm, AlertDelay delay, Instant now) {
        boolean probed = delay.isSet() && alarm.cause().kind() == CauseKind.VISIT;
        return new DebouncedAlarm(
                alarm,
                probed ? now.minus(RouteHealthObservation.CONFIRMATION) : now,
                Optional.empty(),
                Optional.empty());
    }

    DebouncedAlarm present(Alarm latest, boolean crashed, Instant now) {
        return new DebouncedAlarm(
                latest, since, firstCrash.or(() -> Optional.of(now).filter(_ -> crashed)), Optional.empty());
    }

    DebouncedAlarm away(Instant now) {
        return new DebouncedAlarm(alarm, since, firstCrash, Optional.of(awaySince.orElse(now)));
    }

    /** Returns true if the problem has stayed away, or the clock was put back. */
    boolean isOver(AlertDelay delay, Instant now) {
        return since.isAfter(now)
                || awaySince
                        .filter(away -> !now.isBefore(away.plus(delay.untilReset())))
                        .isPresent();
    }

    /** Returns when it has lasted long enough. */
    Instant ready(ActiveAlarms alarms, AlertDelay delay) {
        if (!delay.isSet()) {
            return since.plus(alarms.patience(alarm));
        }
        Instant usual = since.plus(Collections.max(List.of(delay.untilAlert(), alarm.patience())));
        return firstCrash
                .filter(_ -> alarms.isCrash(alarm))
                .map(crash -> crash.plus(AlertDelay.AFTER_CRASH))
                .filter(usual::isAfter)
                .orElse(usual);
    }
}
