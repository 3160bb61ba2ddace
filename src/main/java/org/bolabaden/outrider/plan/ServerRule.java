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
    PRIMARY(ServerRuleInput::hasPrimary, PrimaryPlan::of),
    FORBIDDEN(ServerRuleInput::isForbidden, ServerRuleOutcome::block),
    ABSENT(ServerRuleInput::isAbsent, ServerRuleOutcome::omit),
    DRAIN(ServerRuleInput::isDraining, ServerRuleOutcome::drain),
    BUSY(server -> server.isUpBy(DecidingRule.BUSY), ServerRuleOutcome::serveOnEvidence),
    NEEDED(server -> server.isUpBy(DecidingRule.NEEDED), ServerRuleOutcome::serve),
    NEVER_PASSED(server -> server.isUpBy(DecidingRule.NEVER_PASSED), ServerRuleOutcome::serveOnEvidence),
    ADOPTED(server -> server.isUpBy(DecidingRule.ADOPTED), ServerRuleOutcome::serveOnEvidence),
    ISOLATION(server -> server.isUpBy(DecidingRule.ISOLATION), ServerRuleOutcome::serve),
    SPILLOVER(server -> server.isUp() && server.pool().spillsOver(), ServerRuleOutcome::serve),
    LOCAL_FIRST(server -> server.isUp() && server.pool().localServes(), ServerRuleOutcome::serve),
    HEALTHY(ServerRuleInput::isUp, ServerRuleOutcome::serve),
    LAST_RESORT(ServerRuleInput::isLastResort, ServerRuleOutcome::serveAsLastResort),
    PANIC(ServerRuleInput::servesInPanic, ServerRuleOutcome::serveInPanic),
    UNCHECKED(ServerRuleInput::isUnchecked, ServerRuleOutcome::takeOut),
    EJECTED(ServerRuleInput::isEjected, ServerRuleOutcome::takeOut),
    FLAPPING(ServerRuleInput::isHeld, ServerRuleOutcome::takeOut),
    DOWN(_ -> true, ServerRuleOutcome::takeOut),
    // Then each of these adjusts the pool, unless it has a primary.
    WEIGHTS(PoolWeights::byController),
    SLOW_START(PoolWeights::bySlowStart),
    PRIMARY_READS(ReadFallbackToPrimary::complete),
    TURN(ActivePassiveRule::of);

    private static final List<ServerRule> IN_ORDER = List.of(values());

    private final Predicate<ServerRuleInput> applies;
    private final Function<ServerRuleOutcome, ServerPlan> decides;
    private final BiFunction<PoolFacts, List<ServerPlan>, List<ServerPlan>> adjusts;

    ServerRule(Predicate<ServerRuleInput> applies, Function<ServerRuleOutcome, ServerPlan> decides) {
        this.applies = applies;
        this.decides = decides;
        this.adjusts = (_, servers) -> servers;
    }

    ServerRule(BiFunction<PoolFacts, List<ServerPlan>, List<ServerPlan>> adjusts) {
        this.applies = _ -> false;
        this.decides = ServerRuleOutcome::takeOut;
        this.adjusts = adjusts;
    }

    /** Returns the final plan of each of the pool's servers. */
    static List<ServerPlan> decide(PoolFacts pool) {
        List<ServerPlan> servers =
                pool.candidates().stream().map(ServerRule::state).toList();
        if (pool.service().primary().isPresent()) {
            return servers;
        }
        for (ServerRule rule : IN_ORDER) {
            servers = rule.adjusts.apply(pool, servers);
        }
        return PoolWeights.inWholeNumbers(pool, servers);
    }

    private static ServerPlan state(ServerRuleInput server) {
        ServerRule first = IN_ORDER.stream()
                .filter(rule -> rule.applies.test(server))
                .findFirst()
                .orElseThrow();
        return first.decides.apply(new ServerRuleOutcome(server, first));
    }
}
