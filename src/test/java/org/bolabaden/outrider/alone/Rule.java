package org.bolabaden.outrider.alone;

import java.util.Optional;
import java.util.function.Function;

/** What must hold for every backend. */
enum Rule {
    NO_INTERNAL_ERROR(StatusRules::internalError),
    NO_MORE_FAILURES(history -> ClientRules.worse(history, Outcome.FAILED)),
    NO_MORE_SLOW_RESPONSES(history -> ClientRules.worse(history, Outcome.SLOW)),
    FALL_HOLDS(StateRules::outBeforeFall),
    RISE_HOLDS(StateRules::inBeforeRise),
    HEALTHY_SERVER_SERVES(StateRules::healthyButOut),
    OPERATORS_STATE_STAYS(StateRules::operatorOverruled),
    OPERATORS_WEIGHT_STAYS(WeightRules::operatorOverruled),
    HEALTHY_SERVER_KEEPS_ITS_SHARE(WeightRules::healthyButStarved),
    SLOW_SERVER_LOSES_WEIGHT(history -> WeightRules.keepsItsLoad(history, Behaviour.SLOW, Outcome.SLOW)),
    FAILING_SERVER_LOSES_WEIGHT(history -> WeightRules.keepsItsLoad(history, Behaviour.FAILS_PAGES, Outcome.FAILED)),
    OBSERVING_CHANGES_NOTHING(WeightRules::changedByObserver),
    SAME_ONCE_HEALTHY(history -> StateRules.neverSame(history, history.round.calmAt, history.round.stoppedAt)),
    SAME_AFTER_STOP(history -> StateRules.neverSame(history, history.round.stoppedAt, Double.POSITIVE_INFINITY)),
    STATUS_SHOWS_OUTAGE(StatusRules::missedOutage),
    STATUS_INVENTS_NO_OUTAGE(StatusRules::inventedOutage),
    STATUS_RECOVERS(StatusRules::lastingFault);

    private final Function<History, Optional<String>> evidence;

    Rule(Function<History, Optional<String>> evidence) {
        this.evidence = evidence;
    }

    Optional<Finding> judge(History history) {
        return evidence.apply(history).map(found -> new Finding(this, history, found));
    }

    /** Whether a program that gets no CPU for some seconds can break the rule. */
    boolean dependsOnTiming() {
        return this != NO_INTERNAL_ERROR;
    }
}
