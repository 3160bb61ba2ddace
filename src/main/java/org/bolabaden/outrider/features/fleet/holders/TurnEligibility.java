package org.bolabaden.outrider.features.fleet.holders;

import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.ownership.ClaimedPlace;
import org.bolabaden.outrider.support.observe.LowerCaseEnum;

/**
 * How fit a node finds one copy to have the turn, from the best to the worst. A copy that is not checked yet has no
 * state.
 */
public enum TurnEligibility implements LowerCaseEnum {
    UP,
    /** The copy answers here, but the same container is down or drained at another of its places. */
    PARTLY_UP,
    /** The copy answers, and a drain or a maintenance window wants it out. */
    DRAINED,
    DOWN;

    /** One node's copy at one place. */
    public record Of(ClaimedPlace place, NodeName node) {}
}
