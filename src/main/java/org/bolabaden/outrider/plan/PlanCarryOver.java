package org.bolabaden.outrider.plan;

import java.time.Instant;
import java.util.Map;
import java.util.Set;
import org.bolabaden.outrider.config.registry.BackendId;
import org.bolabaden.outrider.config.registry.Percent;
import org.bolabaden.outrider.config.registry.ServiceName;

/**
 * The state that one plan leaves for the next, so that decisions have inertia.
 *
 * @param latency the share of its weight that each backend was given for its latency
 * @param panic the services whose verdicts are not believed
 * @param drained the backends that took no new sessions because of a drain
 * @param undrained the backends whose drain has ended, and when
 */
public record PlanCarryOver(
        Map<BackendId, Applied> latency,
        Set<ServiceName> panic,
        Set<BackendId> drained,
        Map<BackendId, Instant> undrained) {
    /** The state before the first plan. */
    public static final PlanCarryOver NONE = new PlanCarryOver(Map.of(), Set.of(), Set.of(), Map.of());

    public PlanCarryOver {
        latency = Map.copyOf(latency);
        panic = Set.copyOf(panic);
        drained = Set.copyOf(drained);
        undrained = Map.copyOf(undrained);
    }

    /**
     * The share of its weight that a backend currently gets for its latency.
     *
     * @param since when the share last changed
     * @param evidence the latencies behind it, for operators
     */
    public record Applied(Percent share, Instant since, String evidence) {}
}
