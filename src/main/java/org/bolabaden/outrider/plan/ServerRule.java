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
    PRIMARY(Candidate::hasPrimary, PrimaryPlan::of),
    FORBIDDEN(Candidate::isForbidden, Decision::block),
    ABSENT(Candidate::isAbsent, Decision::omit),
    DRAIN(Candidate::isDraining, Decision::drain),
    BUSY(server -> server.isUpBy(DecidingRule.BUSY), Decision::serveOnEvidence),
    NEEDED(server -> server.isUpBy(DecidingRule.NEEDED), Decision::serve),
    NEVER_PASSED(server -> server.isUpBy(DecidingRule.NEVER_PASSED), Decision::serveOnEvidence),
    ADOPTED(server -> server.isUpBy(DecidingRule.ADOPTED), Decision::serveOnEvidence),
    ISOLATION(server -> server.isUpBy(DecidingRule.ISOLATION), Decision::serve),
    SPILLOVER(server -> server.isUp() && server.pool().spillsOver(), Decision::serve),
    LOCAL_FIRST(server -> server.isUp() && server.pool().localServes(), Decision::serve),
    HEALTHY(Candidate::isUp, Decision::serve),
    LAST_RESORT(Candidate::isLastResort, Decision::serveAsLastResort),
    PANIC(Candidate::servesInPanic, Decision::serveInPanic),
    UNCHECKED(Candidate::isUnchecked, Decision::takeOut),
    EJECTED(Candidate::isEjected, Decision::takeOut),
    FLAPPING(Candidate::isHeld, Decision::takeOut),
    DOWN(_ -> true, Decision::takeOut),
    // Then each of these adjusts the pool, unless it has a primary.
    WEIGHTS(PoolWeights::byController),
    SLOW_START(PoolWeights::bySlowStart),
    PRIMARY_READS(ReadFallbackToPrimary::complete),
    TURN(ActivePassiveRule::of);

    private static final List<ServerRule> IN_ORDER = List.of(values());

    private final Predicate<Candidate> applies;
    private final Function<Decision, ServerPlan> decides;
    private final BiFunction<PoolFacts, List<ServerPlan>, List<ServerPlan>> adjusts;

    ServerRule(Predicate<Candidate> applies, Function<Decision, ServerPlan> decides) {
        this.applies = applies;
        this.decides = decides;
        this.adjusts = (_, servers) -> servers;
    }

    ServerRule(BiFunction<PoolFacts, List<ServerPlan>, List<ServerPlan>> adjusts) {
        this.applies = _ -> false;
        this.decides = Decision::takeOut;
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

    private static ServerPlan state(Candidate server) {
        ServerRule first = IN_ORDER.stream()
                .filter(rule -> rule.applies.test(server))
                .findFirst()
                .orElseThrow();
        return first.decides.apply(new Decision(server, first));
    }
}
