package org.bolabaden.outrider.core.plan;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.Percent;
import org.bolabaden.outrider.core.config.values.Weight;
import org.bolabaden.outrider.core.health.verdicts.HealthVerdictReason;
import org.bolabaden.outrider.core.health.weights.PoolWeightAdjustments;
import org.bolabaden.outrider.core.health.weights.ReducedWeight;

/**
 * The rules that lower a weight. A server has one share: the controller's, or that of its slow start if that is
 * smaller. Pure.
 */
final class WeightReductionRules {
    private WeightReductionRules() {}

    static List<ServerPlan> byController(PoolAvailability pool, List<ServerPlan> servers) {
        Map<BackendId, ReducedWeight> lowered =
                pool.input().shares(pool.service()).lowered();
        if (lowered.isEmpty() || servers.stream().filter(ServerPlan::hasWeight).count() < 2) {
            return servers;
        }
        return limited(
                servers,
                ServerStateRule.WEIGHTS,
                server -> Optional.ofNullable(lowered.get(server.backend().id())));
    }

    static List<ServerPlan> bySlowStart(PoolAvailability pool, List<ServerPlan> servers) {
        return pool.input()
                .rules()
                .slowStart()
                .map(SlowStart::new)
                .map(ramp -> limited(
                        servers,
                        ServerStateRule.SLOW_START,
                        server -> rampStart(pool, server, servers)
                                .map(since -> ramp.share(since, pool.input().now()))
                                .filter(share -> !share.equals(Percent.FULL))
                                .map(share -> new ReducedWeight(share, "slow start: " + share + " of its weight"))))
                .orElse(servers);
    }

    /** Returns when a weight could change without anything else changing; empty: never. */
    static Optional<Instant> nextStep(PoolAvailability pool, List<ServerPlan> servers) {
        return pool.input()
                .rules()
                .slowStart()
                .map(SlowStart::new)
                .flatMap(ramp -> servers.stream()
                        .filter(server -> server.share().isPresent())
                        .flatMap(server -> rampStart(pool, server, servers).stream())
                        .flatMap(since -> ramp.nextStep(since, pool.input().now()).stream())
                        .min(Comparator.naturalOrder()));
    }

    /**
     * Returns when the server came back after being down or drained. Empty if it serves alone, or its pool needs every
     * server.
     */
    private static Optional<Instant> rampStart(PoolAvailability pool, ServerPlan server, List<ServerPlan> servers) {
        PlanInput input = pool.input();
        Backend backend = server.backend();
        boolean needed = input.shares(pool.service()).overloaded().isPresent()
                || input.is(backend, verdict -> verdict.rule() == HealthVerdictReason.NEEDED)
                || servers.stream()
                        .noneMatch(other -> other.hasWeight()
                                && other.role() == server.role()
                                && !other.backend().equals(backend));
        return needed
                ? Optional.empty()
                : Stream.of(
                                input.health(backend).flatMap(BackendHealthForPlanning::recovered),
                                undrained(pool, backend.id()))
                        .flatMap(Optional::stream)
                        .max(Comparator.naturalOrder());
    }

    /** Returns when the backend's drain ended, for as long as slow start needs that. */
    static Optional<Instant> undrained(PoolAvailability pool, BackendId id) {
        PlannerCarryOverState before = pool.input().before();
        Instant now = pool.input().now();
        Instant since = before.drained().contains(id) ? now : before.undrained().get(id);
        return since == null || pool.drains().drained().contains(id)
                ? Optional.empty()
                : pool.input()
                        .rules()
                        .slowStart()
                        .filter(time -> now.isBefore(since.plus(time)))
                        .map(_ -> since);
    }

    private static List<ServerPlan> limited(
            List<ServerPlan> servers, ServerStateRule rule, Function<ServerPlan, Optional<ReducedWeight>> share) {
        return servers.stream()
                .map(server -> share.apply(server)
                        .filter(_ -> server.hasWeight())
                        .map(part -> server.limited(rule, part))
                        .orElse(server))
                .toList();
    }

    /** Turns the shares into weights. All are raised by one factor where they are too small to be lowered. */
    static List<ServerPlan> inWholeNumbers(PoolAvailability pool, List<ServerPlan> servers) {
        int scale = servers.stream().allMatch(server -> server.share().isEmpty())
                ? 1
                : Weight.scaleFor(servers.stream()
                        .mapToInt(server -> server.weight().value())
                        .max()
                        .orElseThrow());
        PoolWeightAdjustments shares = pool.input().shares(pool.service());
        return servers.stream()
                .map(server -> server.hasWeight() ? weighed(server, scale, shares) : server)
                .toList();
    }

    private static ServerPlan weighed(ServerPlan server, int scale, PoolWeightAdjustments shares) {
        Weight full = new Weight(scale * server.weight().value());
        ServerPlan weighed = server.share()
                .map(part -> server.weighing(part.percent().of(full), server.share())
                        .because(part.why() + (server.isResting() ? "; it is resting" : "")))
                .orElseGet(() -> scale == 1 ? server : server.weighing(full, Optional.empty()));
        ServerPlan explained = Optional.ofNullable(
                        shares.kept().get(server.backend().id()))
                .map(weighed::because)
                .orElse(weighed);
        return shares.overloaded()
                .map(why -> explained.because("the pool is overloaded: " + why))
                .orElse(explained);
    }
}
