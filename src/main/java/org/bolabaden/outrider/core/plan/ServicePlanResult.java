package org.bolabaden.outrider.core.plan;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.health.sentinel.decision.Primary;

/**
 * The plan of a service, and what the next plan needs of it. Pure.
 *
 * @param again when a weight could change without anything else changing
 * @param drained the backends that take no new sessions because of a drain
 * @param undrained the backends in slow start after a drain, and when that ended
 */
record ServicePlanResult(
        ServicePlan plan, Optional<Instant> again, Set<BackendId> drained, Map<BackendId, Instant> undrained) {

    ServicePlanResult {
        // Nearly all of these are empty, and thousands are kept.

        drained = Set.copyOf(drained);
        undrained = Map.copyOf(undrained);
    }

    static ServicePlanResult of(Service listed, PlanInput input, Map<BackendId, String> muted) {
        Service service = listed.firstListed().isPresent() && input.primary(listed.name()) instanceof Primary.Pooled
                ? listed.withPrimary(Optional.empty())
                : listed;
        PoolAvailability pool = PoolAvailability.of(service, input);
        List<ServerPlan> servers = ServerStateRule.decide(pool);
        Map<BackendId, Instant> back = new HashMap<>();
        for (Backend backend : service.backends()) {
            WeightReductionRules.undrained(pool, backend.id()).ifPresent(since -> back.put(backend.id(), since));
        }
        return new ServicePlanResult(
                new ServicePlan(
                        service, servers, pool.panic(), muted, service.hasSingleActiveBackend(), PoolOptions.of(pool)),
                WeightReductionRules.nextStep(pool, servers),
                pool.drains().drained(),
                back);
    }

    /**
     * Returns all that the service's plan rests on besides the rules, so that the plan is made again only if that has
     * changed. Empty if it also rests on the time, a primary or another service.
     */
    static Optional<List<Object>> inputs(Service service, PlanInput input) {
        if (service.primary().isPresent()
                || service.readsOf().isPresent()
                || !service.dependsOn().isEmpty()
                || !service.maintenance().isEmpty()) {
            return Optional.empty();
        }
        List<Object> inputs = new ArrayList<>(7 + 4 * service.backends().size());
        inputs.add(service);
        inputs.add(input.shares(service));
        inputs.add(input.outliers().sharedLately().contains(service.name()));
        inputs.add(input.outliers().byLoad().contains(service.name()));
        inputs.add(input.outliers().countedApart().contains(service.name()));
        inputs.add(input.leftToHaproxy().contains(service.name()));
        inputs.add(input.before().panic().contains(service.name()));
        for (Backend backend : service.backends()) {
            Optional<BackendHealthForPlanning> health = input.health(backend);
            if (health.isEmpty() || changesWithTime(backend, health.get(), input)) {
                return Optional.empty();
            }
            inputs.add(health.get().verdict());
            inputs.add(health.get().httpStatus());
            inputs.add(input.ejection(backend));
            inputs.add(input.drain(service, backend));
        }
        return Optional.of(inputs);
    }

    private static boolean changesWithTime(Backend backend, BackendHealthForPlanning health, PlanInput input) {
        Optional<Duration> slowStart = input.rules().slowStart();
        return !MaintenanceWindowLookup.ofNode(input.registry(), backend).isEmpty()
                || input.before().drained().contains(backend.id())
                || input.before().undrained().containsKey(backend.id())
                || (slowStart.isPresent()
                        && health.recovered().isPresent()
                        && input.now().isBefore(health.recovered().get().plus(slowStart.get())));
    }
}
