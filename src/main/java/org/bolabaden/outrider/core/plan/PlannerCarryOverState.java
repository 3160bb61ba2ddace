package org.bolabaden.outrider.core.plan;

import java.time.Instant;
import java.util.Map;
import java.util.Set;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.ServiceName;

/**
 * The state that one plan leaves for the next, so that decisions have inertia.
 *
 * @param panic the services whose verdicts are not believed
 * @param drained the backends that took no new sessions because of a drain
 * @param undrained the backends whose drain has ended, and when
 */
public record PlannerCarryOverState(Set<ServiceName> panic, Set<BackendId> drained, Map<BackendId, Instant> undrained) {
    /** The state before the first plan. */
    public static final PlannerCarryOverState NONE = new PlannerCarryOverState(Set.of(), Set.of(), Map.of());

    public PlannerCarryOverState {

        panic = Set.copyOf(panic);
        drained = Set.copyOf(drained);
        undrained = Map.copyOf(undrained);
    }
}
