package org.bolabaden.outrider.core.plan;

import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import org.bolabaden.outrider.core.health.verdicts.HealthVerdictReason;
import org.bolabaden.outrider.support.observe.LowerCaseEnum;

/**
 * The rules that decide a server's state, weight and reason, in their order. Pure.
 *
 * <p>Their names are public: {@code explain} and the API show the last one that acted. architecture.md has them as a
 * table.
 */
@SuppressWarnings("ImmutableEnumChecker") // The functions have no state.
public enum ServerStateRule implements LowerCaseEnum {
    // The first of these that applies gives the server its state.
    PRIMARY(ServerStateRuleInput::hasPrimary, SinglePrimaryPlanner::of),
    FORBIDDEN(ServerStateRuleInput::isForbidden, ServerPlanFactory::block),
    ABSENT(ServerStateRuleInput::isAbsent, ServerPlanFactory::omit),
    DRAIN(ServerStateRuleInput::isDraining, ServerPlanFactory::drain),
    BUSY(server -> server.isUpBy(HealthVerdictReason.BUSY), ServerPlanFactory::serveOnEvidence),
    NEEDED(server -> server.isUpBy(HealthVerdictReason.NEEDED), ServerPlanFactory::serve),
    NEVER_PASSED(server -> server.isUpBy(HealthVerdictReason.NEVER_PASSED), ServerPlanFactory::serveOnEvidence),
    ADOPTED(server -> server.isUpBy(HealthVerdictReason.ADOPTED), ServerPlanFactory::serveOnEvidence),
    ISOLATION(server -> server.isUpBy(HealthVerdictReason.ISOLATION), ServerPlanFactory::serve),
    SPILLOVER(server -> server.isUp() && server.pool().spillsOver(), ServerPlanFactory::serve),
    LOCAL_FIRST(server -> server.isUp() && server.pool().localServes(), ServerPlanFactory::serve),
    HEALTHY(ServerStateRuleInput::isUp, ServerPlanFactory::serve),
    LAST_RESORT(ServerStateRuleInput::isLastResort, ServerPlanFactory::serveAsLastResort),
    PANIC(ServerStateRuleInput::servesInPanic, ServerPlanFactory::serveInPanic),
    UNCHECKED(ServerStateRuleInput::isUnchecked, ServerPlanFactory::takeOut),
    EJECTED(ServerStateRuleInput::isEjected, ServerPlanFactory::takeOut),
    FLAPPING(ServerStateRuleInput::isHeld, ServerPlanFactory::takeOut),
    DOWN(_ -> true, ServerPlanFactory::takeOut),
    // Then each of these adjusts the pool, unless it has a primary.
    WEIGHTS(WeightReductionRules::byController),
    SLOW_START(WeightReductionRules::bySlowStart),
    PRIMARY_READS(ReadFallbackToPrimary::complete),
    TURN(OneAtATimeRule::of);

    private static final List<ServerStateRule> IN_ORDER = List.of(values());

    private final Predicate<ServerStateRuleInput> applies;
    private final Function<ServerPlanFactory, ServerPlan> decides;
    private final BiFunction<PoolAvailability, List<ServerPlan>, List<ServerPlan>> adjusts;

    ServerStateRule(Predicate<ServerStateRuleInput> applies, Function<ServerPlanFactory, ServerPlan> decides) {
        this.applies = applies;
        this.decides = decides;
        this.adjusts = (_, servers) -> servers;
    }

    ServerStateRule(BiFunction<PoolAvailability, List<ServerPlan>, List<ServerPlan>> adjusts) {
        this.applies = _ -> false;
        this.decides = ServerPlanFactory::takeOut;
        this.adjusts = adjusts;
    }

    /** Returns the final plan of each of the pool's servers. */
    static List<ServerPlan> decide(PoolAvailability pool) {
        List<ServerPlan> servers =
                pool.candidates().stream().map(ServerStateRule::state).toList();
        if (pool.service().primary().isPresent()) {
            return servers;
        }
        for (ServerStateRule rule : IN_ORDER) {
            servers = rule.adjusts.apply(pool, servers);
        }
        return WeightReductionRules.inWholeNumbers(pool, servers);
    }

    private static ServerPlan state(ServerStateRuleInput server) {
        ServerStateRule first = IN_ORDER.stream()
                .filter(rule -> rule.applies.test(server))
                .findFirst()
                .orElseThrow();
        return first.decides.apply(new ServerPlanFactory(server, first));
    }
}
