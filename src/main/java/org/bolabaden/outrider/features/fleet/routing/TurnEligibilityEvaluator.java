package org.bolabaden.outrider.features.fleet.routing;

import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.health.drain.Drains;
import org.bolabaden.outrider.core.health.verdicts.BackendVerdict;
import org.bolabaden.outrider.core.plan.MaintenanceWindowLookup;
import org.bolabaden.outrider.features.fleet.holders.TurnEligibility;
import org.bolabaden.outrider.features.fleet.ownership.ClaimedPlace;
import org.bolabaden.outrider.features.fleet.routing.services.PassthroughService;

/** Tells the routing what this node's checks, drains and windows say of the copies that take turns. Pure. */
public final class TurnEligibilityEvaluator {
    private TurnEligibilityEvaluator() {}

    /**
     * Returns the state of each copy of that decision which has been checked. One that is held for flapping answers,
     * and so is up.
     */
    public static Map<TurnEligibility.Of, TurnEligibility> of(
            RoutingDecision decision,
            Function<BackendId, Optional<BackendVerdict>> verdicts,
            Drains drains,
            Instant now) {
        Registry registry = decision.running().registry();
        Map<TurnEligibility.Of, TurnEligibility> states = new HashMap<>();
        registry.services().values().stream()
                .filter(service -> service.copyPolicy().standsIn())
                .forEach(service -> {
                    for (Backend backend : service.backends()) {
                        boolean drained = drains.covering(service, backend).isPresent()
                                || MaintenanceWindowLookup.draining(registry, backend, service.maintenance(), now)
                                        .isPresent();
                        verdicts.apply(backend.id())
                                .flatMap(verdict -> state(verdict.status(), drained))
                                .ifPresent(state -> states.merge(
                                        new TurnEligibility.Of(ClaimedPlace.of(service), backend.node()),
                                        state,
                                        BinaryOperator.minBy(Comparator.naturalOrder())));
                    }
                });
        decision.planned().passthrough().stream()
                .map(PassthroughService::copies)
                .filter(copies -> copies.copyPolicy().standsIn())
                .forEach(copies -> copies.all()
                        .forEach(copy -> state(copy.status(), copy.drained())
                                .ifPresent(state -> states.put(
                                        new TurnEligibility.Of(
                                                ClaimedPlace.passthrough(
                                                        copies.name().host(),
                                                        copies.name().port()),
                                                copy.node()),
                                        state))));
        return states;
    }

    private static Optional<TurnEligibility> state(BackendVerdict.Status status, boolean drained) {
        return switch (status) {
            case UP, HELD -> Optional.of(drained ? TurnEligibility.DRAINED : TurnEligibility.UP);
            case DOWN, ABSENT -> Optional.of(TurnEligibility.DOWN);
            case UNVERIFIED -> Optional.empty();
        };
    }
}
