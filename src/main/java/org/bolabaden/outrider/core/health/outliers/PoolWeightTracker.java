package org.bolabaden.outrider.core.health.outliers;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.routes.HopRouterSettings;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.health.weights.LocalQueueingEvidence;
import org.bolabaden.outrider.core.health.weights.LocalQueueingEvidence.Spread;
import org.bolabaden.outrider.core.health.weights.PoolBalancingConfig;
import org.bolabaden.outrider.core.health.weights.PoolWeightAdjustments;
import org.bolabaden.outrider.core.health.weights.ServerTrafficSample;
import org.bolabaden.outrider.core.health.weights.WeightController;
import org.bolabaden.outrider.support.observe.ResponseCounts;
import org.bolabaden.outrider.support.observe.ResponseTimes;

/** Collects one service's outcomes for its {@link WeightController}. Time is an argument, and nothing here does I/O. */
final class PoolWeightTracker {
    // With fewer requests a second, a step each second is enough.
    private static final double LIVELY = 5;
    private static final Duration FORGOTTEN = Duration.ofMinutes(1);
    private static final Duration MAX_WAIT = Duration.ofSeconds(20);
    // Traefik's counters are read, and its file is written, no more often than this.
    private static final Duration TRAEFIKS_DELAY = Duration.ofSeconds(2);
    // Traefik times a pool as a whole. Its servers are counted apart once this many requests have been slow enough to
    // hide a slow server.
    private static final int POOLED_RESPONSES = 50;
    private static final double POOLED_SECONDS = 0.025;
    private static final Duration COUNTED_APART = Duration.ofMinutes(10);
    // HAProxy keeps its backend for a busy copy this long, since adding it and removing it each take a reload.
    private static final Duration READY_TO_SHARE = Duration.ofHours(6);

    private final WeightController controller = new WeightController();
    private final Map<BackendId, RequestOutcomes> pending = new HashMap<>();
    private final Map<Set<BackendId>, RequestOutcomes> pendingInTraefik = new HashMap<>();
    private final RequestQueueDetector queue;
    private ResponseTimes pooled = ResponseTimes.NONE;
    private Instant pooledSince;
    private Instant steppedAt;
    private Instant neededAt;
    private Instant apartUntil = Instant.MIN;
    private Instant inTraefikUntil = Instant.MIN;
    private Instant ownByHopUntil = Instant.MIN;
    private Instant sharedLatelyUntil = Instant.MIN;
    private Instant byLoadUntil = Instant.MIN;
    private boolean goesByLoad;
    private boolean behindTraefik;
    private boolean wantsRace;
    private boolean fillsUp;
    private boolean several;
    private boolean allBusy;
    private PoolWeightAdjustments shares = PoolWeightAdjustments.NONE;

    /**
     * What is known of a pool beside its outcomes.
     *
     * @param haproxy HAProxy's latest counters
     * @param canShare true if the pool's container with Traefik's labels on this node can share its clients
     * @param copiesFillUp true if the nodes of all other copies report that theirs fills up
     */
    record Input(
            HealthyUndrainedBackends healthy,
            Map<BackendId, OutlierState> suspicions,
            Set<BackendId> busy,
            Map<BackendId, ResponseCounts> haproxy,
            WeightController.Rules rules,
            boolean localFirst,
            boolean canShare,
            boolean copiesFillUp,
            PoolBalancingConfig balancing) {
        boolean hasLabels() {
            return healthy.service().route().isPresent();
        }

        boolean isEjected(BackendId backend) {
            return suspicions.get(backend) instanceof OutlierState.Ejection;
        }

        boolean prefers(Backend backend) {
            return backend.local() && (localFirst || hasLabels());
        }
    }

    PoolWeightTracker(Instant since) {
        steppedAt = since;
        neededAt = since;
        pooledSince = since;
        queue = new RequestQueueDetector(since.minusSeconds(1));
    }

    void countInHaproxy(BackendId backend, RequestOutcomes outcomes) {
        pending.merge(backend, outcomes, RequestOutcomes::plus);
    }

    void countInTraefik(Set<BackendId> backends, RequestOutcomes outcomes, Instant now) {
        neededAt = now;
        pendingInTraefik.merge(backends, outcomes, RequestOutcomes::plus);
        if (backends.size() > 1 || isCountedApart(now)) {
            pooled = pooled.plus(outcomes.times());
        }
    }

    void step(Input input, Instant now) {
        List<Backend> weighed = weighable(input).toList();
        LocalQueueingEvidence evidence = watchQueue(input, weighed, takeFromTraefik(input, now), now);
        List<ServerTrafficSample> samples =
                weighed.stream().map(backend -> sample(backend, input)).toList();
        shares = controller.step(
                samples,
                input.healthy().ids().stream().filter(input::isEjected).collect(Collectors.toSet()),
                input.rules(),
                evidence,
                Duration.between(steppedAt, now),
                now.isBefore(inTraefikUntil) ? TRAEFIKS_DELAY : Duration.ZERO);
        goesByLoad = isShared() && evidence.spread() != Spread.BY_WEIGHT;
        if (goesByLoad) {
            byLoadUntil = now.plus(TRAEFIKS_DELAY.multipliedBy(5));
        }
        if (input.hasLabels() && isShared()) {
            sharedLatelyUntil = now.plus(READY_TO_SHARE);
        } else if (input.hasLabels() && weighed.stream().anyMatch(Backend::local)) {
            // The label's router has all clients again, whatever the weights are.
            shares = new PoolWeightAdjustments(Map.of(), Optional.empty(), shares.overloaded(), shares.kept());
        }
        several = samples.size() > 1;
        allBusy =
                shares.overloaded().isPresent() && (allBusy || samples.stream().allMatch(ServerTrafficSample::busy));
        neededAt =
                pending.isEmpty() && isCalm() && samples.stream().noneMatch(ServerTrafficSample::busy) ? neededAt : now;
        steppedAt = now;
        pending.clear();
        considerCountingApart(input, now);
    }

    /**
     * Adds Traefik's counts to the pending ones, and returns those of the local backends. A client who comes back to
     * this node's container by a hop is counted twice, and only the hop's count is taken.
     */
    private RequestOutcomes takeFromTraefik(Input input, Instant now) {
        Set<BackendId> locals = input.healthy().service().backends().stream()
                .filter(Backend::local)
                .map(Backend::id)
                .collect(Collectors.toSet());
        Predicate<Set<BackendId>> mixed = some -> !Collections.disjoint(locals, some) && !locals.containsAll(some);
        if (input.hasLabels()
                && (!Collections.disjoint(locals, pending.keySet())
                        || pendingInTraefik.keySet().stream().anyMatch(mixed))) {
            ownByHopUntil = now.plus(TRAEFIKS_DELAY.multipliedBy(2));
        }
        RequestOutcomes own = RequestOutcomes.NONE;
        for (var counted : pendingInTraefik.entrySet()) {
            Set<BackendId> backends = counted.getKey();
            boolean local = locals.containsAll(backends);
            if (local && now.isBefore(ownByHopUntil)) {
                continue;
            }
            inTraefikUntil = now.plus(TRAEFIKS_DELAY.multipliedBy(5));
            behindTraefik |= local;
            own = local ? own.plus(counted.getValue()) : own;
            if (backends.size() == 1 || (mixed.test(backends) && spread(input, now) == Spread.BY_LOAD_TOGETHER)) {
                Iterator<RequestOutcomes> parts =
                        counted.getValue().split(backends.size()).iterator();
                backends.forEach(backend -> pending.merge(backend, parts.next(), RequestOutcomes::plus));
            }
        }
        pendingInTraefik.clear();
        return own;
    }

    /** Returns how the proxies are to spread the clients of a local backend that shares them. */
    private Spread spread(Input input, Instant now) {
        Service service = input.healthy().service();
        if (input.hasLabels()) {
            return service.route().orElseThrow().routers().getFirst().hopKind() == HopRouterSettings.HopKind.HEADERS
                    ? Spread.BY_LOAD_TOGETHER
                    : Spread.BY_LOAD;
        }
        boolean alike = service.backends().stream()
                .allMatch(backend -> backend.url().isEmpty()
                        && backend.weight().equals(service.backends().getFirst().weight()));
        boolean apart = isCountedApart(now) || input.healthy().ids().stream().anyMatch(input.suspicions()::containsKey);
        return behindTraefik
                        && input.rules().slowFloor().isPresent()
                        && alike
                        && !apart
                        && !service.site().sticky()
                ? Spread.BY_LOAD_TOGETHER
                : Spread.BY_WEIGHT;
    }

    private LocalQueueingEvidence watchQueue(Input input, List<Backend> weighed, RequestOutcomes own, Instant now) {
        wantsRace = false;
        fillsUp = false;
        if (!behindTraefik || input.rules().slowFloor().isEmpty()) {
            return LocalQueueingEvidence.UNWATCHED.with(spread(input, now));
        }
        boolean hasChoice =
                weighed.stream().anyMatch(input::prefers) && !weighed.stream().allMatch(Backend::local);
        if (isShared() || !hasChoice) {
            queue.interrupt(now);
        } else {
            queue.count(own, now);
        }
        fillsUp = queue.fillsUp(now);
        if (input.copiesFillUp()) {
            return new LocalQueueingEvidence(LocalQueueingEvidence.Status.NO_ROOM, "", spread(input, now));
        }
        wantsRace = queue.wantsRace(now) && ComparedLatency.canTell(input.healthy());
        return queue.evidence(now).with(spread(input, now));
    }

    /** Returns true if the last step asks for a {@link ComparedLatency}. */
    boolean wantsRace() {
        return wantsRace && !isShared();
    }

    /** Returns true if this node's copy has no room for another node's clients. */
    boolean fillsUp() {
        return fillsUp || isShared();
    }

    void take(ComparedLatency race, Instant now) {
        queue.take(race, now);
    }

    private boolean isShared() {
        return shares.localShares().isPresent();
    }

    /**
     * Weights have no say among copies that take turns, nor beside a container with Traefik's labels that cannot share
     * its clients. A server that passes its checks, and that HAProxy has down for its errors, would return with them.
     */
    private Stream<Backend> weighable(Input input) {
        Service service = input.healthy().service();
        List<Backend> up = input.healthy().up().stream()
                .filter(backend -> !input.isEjected(backend.id()))
                .filter(backend ->
                        !input.balancing().down().contains(backend.id()) || controller.hasFailedLately(backend.id()))
                .toList();
        boolean fixed = service.copyPolicy().takesTurns()
                || (input.hasLabels() && !input.canShare() && up.stream().anyMatch(Backend::local));
        return fixed && up.size() > 1 ? Stream.empty() : up.stream();
    }

    private ServerTrafficSample sample(Backend backend, Input input) {
        BackendId id = backend.id();
        RequestOutcomes outcomes = pending.getOrDefault(id, RequestOutcomes.NONE);
        boolean busy = input.busy().contains(id);
        boolean leftToChecks = !busy && input.healthy().doubted().contains(id);
        return new ServerTrafficSample(
                id,
                input.balancing().weights().getOrDefault(id, backend.weight().value()),
                input.prefers(backend),
                busy,
                Optional.ofNullable(input.suspicions().get(id))
                        .filter(_ -> input.rules().errors())
                        .map(OutlierState::evidence),
                outcomes.answered(),
                leftToChecks ? 0 : outcomes.failed(),
                leftToChecks ? 0 : outcomes.excused(),
                outcomes.unanswered(),
                outcomes.times(),
                Math.max(
                        0, input.haproxy().getOrDefault(id, ResponseCounts.NONE).waiting()));
    }

    private void considerCountingApart(Input input, Instant now) {
        boolean enough = pooled.responses() >= POOLED_RESPONSES;
        boolean matters = (enough && pooled.seconds() >= POOLED_SECONDS * (double) pooled.responses())
                || (isCountedApart(now) && !isCalm());
        // Traefik can go by the open requests only among the servers of one service.
        boolean byLoad = now.isBefore(byLoadUntil);
        if (matters
                && !byLoad
                && input.healthy().goByWeight()
                && input.rules().slowFloor().isPresent()) {
            apartUntil = now.plus(COUNTED_APART);
        }
        if (enough || byLoad || now.isAfter(pooledSince.plus(FORGOTTEN))) {
            pooled = ResponseTimes.NONE;
            pooledSince = now;
        }
    }

    Stream<BackendId> slow() {
        return controller.slow();
    }

    boolean refusesLoad() {
        return controller.refusesLoad();
    }

    void assumeRefusals() {
        controller.assumeRefusals();
    }

    PoolWeightAdjustments shares() {
        return shares;
    }

    /**
     * Returns the evidence of an overload in which all checks have timed out too. Slow responses alone may be those of
     * heavier pages.
     */
    Optional<String> provenOverload() {
        return shares.overloaded().filter(_ -> allBusy);
    }

    /**
     * Returns true if a step would change nothing: the pool has one backend, which has had no request since the last
     * step.
     */
    boolean mayWait(Instant now) {
        return !several
                && pending.isEmpty()
                && pendingInTraefik.isEmpty()
                && isCalm()
                && !fillsUp
                && now.isBefore(steppedAt.plus(MAX_WAIT));
    }

    /** Returns true if each reading of HAProxy deserves a step. */
    boolean isLively(Instant now) {
        return several && controller.rate() >= LIVELY && !now.isBefore(inTraefikUntil);
    }

    boolean isCountedApart(Instant now) {
        return now.isBefore(apartUntil);
    }

    boolean goesByLoad() {
        return goesByLoad;
    }

    boolean hasSharedLately(Instant now) {
        return now.isBefore(sharedLatelyUntil);
    }

    boolean isCalm() {
        return shares.equals(PoolWeightAdjustments.NONE);
    }

    boolean isIdle(Instant now) {
        return now.isAfter(neededAt.plus(FORGOTTEN)) && !isCountedApart(now) && !hasSharedLately(now);
    }
}
