package org.bolabaden.outrider.plan;

import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import org.bolabaden.outrider.health.verdicts.DecidingRule;
import org.bolabaden.outrider.support.observe.LowerCaseEnum;

/**
 * The rules that decide a server's state, weight and reason, in their order. Pure.
 *
 * <p>Their names are public: {@code explain} and the API show the last one that acted. architecture.md has them as a table.
 */
@SuppressWarnings("ImmutableEnumChecker") // The functions have no state.
public enum ServerRule implements LowerCaseEnum {
    // The first of these that applies gives the server its state.
    PRIMARY(ServerRuleInput::hasPrimary, SinglePrimaryPlanner::of),
    FORBIDDEN(ServerRuleInput::isForbidden, ServerPlanFactory::block),
    ABSENT(ServerRuleInput::isAbsent, ServerPlanFactory::omit),
    DRAIN(ServerRuleInput::isDraining, ServerPlanFactory::drain),
    BUSY(server -> server.isUpBy(DecidingRule.BUSY), ServerPlanFactory::serveOnEvidence),
    NEEDED(server -> server.isUpBy(DecidingRule.NEEDED), ServerPlanFactory::serve),
    NEVER_PASSED(server -> server.isUpBy(DecidingRule.NEVER_PASSED), ServerPlanFactory::serveOnEvidence),
    ADOPTED(server -> server.isUpBy(DecidingRule.ADOPTED), ServerPlanFactory::serveOnEvidence),
    ISOLATION(server -> server.isUpBy(DecidingRule.ISOLATION), ServerPlanFactory::serve),
    SPILLOVER(server -> server.isUp() && server.pool().spillsOver(), ServerPlanFactory::serve),
    LOCAL_FIRST(server -> server.isUp() && server.pool().localServes(), ServerPlanFactory::serve),
    HEALTHY(ServerRuleInput::isUp, ServerPlanFactory::serve),
    LAST_RESORT(ServerRuleInput::isLastResort, ServerPlanFactory::serveAsLastResort),
    PANIC(ServerRuleInput::servesInPanic, ServerPlanFactory::serveInPanic),
    UNCHECKED(ServerRuleInput::isUnchecked, ServerPlanFactory::takeOut),
    EJECTED(ServerRuleInput::isEjected, ServerPlanFactory::takeOut),
    FLAPPING(ServerRuleInput::isHeld, ServerPlanFactory::takeOut),
    DOWN(_ -> true, ServerPlanFactory::takeOut),
    // Then each of these adjusts the pool, unless it has a primary.
    WEIGHTS(WeightReductionRules::byController),
    SLOW_START(WeightReductionRules::bySlowStart),
    PRIMARY_READS(ReadFallbackToPrimary::complete),
    TURN(ActivePassiveRule::of);

    private static final List<ServerRule> IN_ORDER = List.of(values());

    private final Predicate<ServerRuleInput> applies;
    private final Function<ServerPlanFactory, ServerPlan> decides;
    private final BiFunction<PoolRuleContext, List<ServerPlan>, List<ServerPlan>> adjusts;

    ServerRule(Predicate<ServerRuleInput> applies, Function<ServerPlanFactory, ServerPlan> decides) {
        this.applies = applies;
        this.decides = decides;
        this.adjusts = (_, servers) -> servers;
    }

    ServerRule(BiFunction<PoolRuleContext, List<ServerPlan>, List<ServerPlan>> adjusts) {
        this.applies = _ -> false;
        this.decides = ServerPlanFactory::takeOut;
        this.adjusts = adjusts;
    }

    /** Returns the final plan of each of the pool's servers. */
    static List<ServerPlan> decide(PoolRuleContext pool) {
        List<ServerPlan> servers =
                pool.candidates().stream().map(ServerRule::state).toList();
        if (pool.service().primary().isPresent()) {
            return servers;
        }
        for (ServerRule rule : IN_ORDER) {
            servers = rule.adjusts.apply(pool, servers);
        }
        return WeightReductionRules.inWholeNumbers(pool, servers);
    }

    private static ServerPlan state(ServerRuleInput server) {
        ServerRule first = IN_ORDER.stream()
                .filter(rule -> rule.applies.test(server))
                .findFirst()
                .orElseThrow();
        return first.decides.apply(new ServerPlanFactory(server, first));
    }
}
