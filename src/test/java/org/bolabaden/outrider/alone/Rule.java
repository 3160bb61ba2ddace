package org.bolabaden.outrider.alone;

import java.util.Optional;
import java.util.function.Function;

/** What must hold for every backend. */
enum Rule {
    HAPROXY_LIVES(StateRules::crash),
    NO_INTERNAL_ERROR(StatusRules::internalError),
    NO_MORE_FAILURES(history -> ClientRules.worse(history, Outcome.FAILED)),
    NO_MORE_SLOW_RESPONSES(history -> ClientRules.worse(history, Outcome.SLOW)),
    SESSIONS_STAY(SessionRules::lostSession),
    WRITER_STAYS(SessionRules::changedWriter),
    OWN_CHECK_DECIDES(StateRules::takenOutByWatcher),
    FALL_HOLDS(StateRules::outBeforeFall),
    RISE_HOLDS(StateRules::inBeforeRise),
    HEALTHY_SERVER_SERVES(StateRules::healthyButOut),
    OPERATORS_STATE_STAYS(OperatorRules::stateOverruled),
    OPERATORS_DOWN_STAYS(OperatorRules::downOverruled),
    DISABLED_CHECK_TAKES_NONE_OUT(OperatorRules::disabledCheckOverruled),
    OPERATORS_WEIGHT_STAYS(WeightRules::operatorOverruled),
    HEALTHY_SERVER_KEEPS_ITS_SHARE(WeightRules::healthyButStarved),
    SLOW_SERVER_LOSES_WEIGHT(history -> WeightRules.keepsItsLoad(history, Behaviour.SLOW, Outcome.SLOW)),
    FAILING_SERVER_LOSES_WEIGHT(history -> WeightRules.keepsItsLoad(history, Behaviour.FAILS_PAGES, Outcome.FAILED)),
    NO_REST_WITH_SLOWSTART(RestRules::withSlowstart),
    NO_REST_AMONG_EQUALS(RestRules::ofHealthyServer),
    NO_REST_WITHOUT_TWO_OTHERS(RestRules::withoutTwoOthers),
    FOREIGN_WEIGHTS_STAY(WeightRules::changedAgainstTheFile),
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

    /** A round that a crash has cut short breaks no other rule. */
    Optional<Finding> judge(History history) {
        return history.round.crashedAt.isPresent() && this != HAPROXY_LIVES
                ? Optional.empty()
                : evidence.apply(history).map(found -> new Finding(this, history, found));
    }

    /** Whether clients fared worse, lost a server that worked, or were sent to one that the operator had taken out. */
    boolean harmsClients() {
        return switch (this) {
            case HAPROXY_LIVES,
                    NO_MORE_FAILURES,
                    NO_MORE_SLOW_RESPONSES,
                    SESSIONS_STAY,
                    WRITER_STAYS,
                    HEALTHY_SERVER_SERVES,
                    OPERATORS_STATE_STAYS,
                    OPERATORS_DOWN_STAYS,
                    DISABLED_CHECK_TAKES_NONE_OUT -> true;
            default -> false;
        };
    }

    /** Whether a program that gets no CPU for some seconds can break the rule. */
    boolean dependsOnTiming() {
        return this != NO_INTERNAL_ERROR && this != HAPROXY_LIVES;
    }
}
