package org.bolabaden.outrider.health.outliers;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.bolabaden.outrider.config.registry.Backend;
import org.bolabaden.outrider.config.registry.BackendId;
import org.bolabaden.outrider.config.registry.Service;
import org.bolabaden.outrider.health.weights.PoolMember;
import org.bolabaden.outrider.health.weights.PoolShares;
import org.bolabaden.outrider.health.weights.WeightController;
import org.bolabaden.outrider.support.observe.ResponseCounts;
import org.bolabaden.outrider.support.observe.ResponseTimes;

/** Collects one service's outcomes for its {@link WeightController}. Time is an argument, and nothing here does I/O. */
final class SteeredPool {
    // With fewer requests a second, a step each second is enough.
    private static final double LIVELY = 5;
    private static final Duration FORGOTTEN = Duration.ofMinutes(1);
    // Traefik's counters are read, and its file is written, no more often than this.
    private static final Duration TRAEFIKS_DELAY = Duration.ofSeconds(2);
    // Traefik times a pool as a whole. Its servers are counted apart once this many requests have been slow enough to
    // hide a slow server.
    private static final int POOLED_RESPONSES = 50;
    private static final double POOLED_SECONDS = 0.025;
    private static final Duration COUNTED_APART = Duration.ofMinutes(10);

    private final WeightController controller = new WeightController();
    private final Map<BackendId, Outcomes> pending = new HashMap<>();
    private ResponseTimes pooled = ResponseTimes.NONE;
    private Instant pooledSince;
    private Instant steppedAt;
    private Instant neededAt;
    private Instant apartUntil = Instant.MIN;
    private Instant inTraefikUntil = Instant.MIN;
    private boolean several;
    private boolean allBusy;
    private PoolShares shares = PoolShares.NONE;

    /**
     * What is known of a pool beside its outcomes.
     *
     * @param haproxy HAProxy's latest counters
     */
    record Facts(
            Twins twins,
            Map<BackendId, Suspicion> suspicions,
            Set<BackendId> busy,
            Map<BackendId, ResponseCounts> haproxy,
            WeightController.Rules rules,
            boolean localFirst) {}

    SteeredPool(Instant since) {
        steppedAt = since;
        neededAt = since;
        pooledSince = since;
    }

    void countInHaproxy(BackendId backend, Outcomes outcomes) {
        pending.merge(backend, outcomes, Outcomes::plus);
    }

    void countInTraefik(Set<BackendId> backends, Outcomes outcomes, Instant now) {
        inTraefikUntil = now.plus(TRAEFIKS_DELAY.multipliedBy(5));
        neededAt = now;
        if (backends.size() == 1) {
            pending.merge(backends.iterator().next(), outcomes, Outcomes::plus);
        }
        if (backends.size() > 1 || isCountedApart(now)) {
            pooled = pooled.plus(outcomes.times());
        }
    }

    void step(Facts facts, Instant now) {
        List<PoolMember> members =
                weighable(facts).map(backend -> member(backend, facts)).toList();
        shares = controller.step(
                members,
                facts.rules(),
                Duration.between(steppedAt, now),
                now.isBefore(inTraefikUntil) ? TRAEFIKS_DELAY : Duration.ZERO);
        several = members.size() > 1;
        allBusy =
                shares.overloaded().isPresent() && (allBusy || members.stream().allMatch(PoolMember::busy));
        neededAt = pending.isEmpty() && isCalm() && members.stream().noneMatch(PoolMember::busy) ? neededAt : now;
        steppedAt = now;
        pending.clear();
        considerCountingApart(facts, now);
    }

    /** Weights have no say among copies that take turns, nor beside a container that has its own router in this node's Traefik. */
    private static Stream<Backend> weighable(Facts facts) {
        Service service = facts.twins().service();
        List<Backend> up = facts.twins().up().stream()
                .filter(backend -> !(facts.suspicions().get(backend.id()) instanceof Suspicion.Ejection))
                .toList();
        boolean fixed = service.copies().takesTurns()
                || (service.route().isPresent() && up.stream().anyMatch(Backend::local));
        return fixed && up.size() > 1 ? Stream.empty() : up.stream();
    }

    private PoolMember member(Backend backend, Facts facts) {
        BackendId id = backend.id();
        Outcomes outcomes = pending.getOrDefault(id, Outcomes.NONE);
        boolean busy = facts.busy().contains(id);
        boolean leftToChecks = !busy && facts.twins().doubted().contains(id);
        return new PoolMember(
                id,
                backend.local() && facts.localFirst(),
                busy,
                Optional.ofNullable(facts.suspicions().get(id))
                        .filter(_ -> facts.rules().errors())
                        .map(Suspicion::evidence),
                outcomes.answered(),
                leftToChecks ? 0 : outcomes.failed(),
                outcomes.times(),
                Math.max(
                        0, facts.haproxy().getOrDefault(id, ResponseCounts.NONE).waiting()));
    }

    private void considerCountingApart(Facts facts, Instant now) {
        boolean enough = pooled.responses() >= POOLED_RESPONSES;
        boolean matters = (enough && pooled.seconds() >= POOLED_SECONDS * (double) pooled.responses())
                || (isCountedApart(now) && !isCalm());
        if (matters && facts.twins().goByWeight() && facts.rules().slowFloor().isPresent()) {
            apartUntil = now.plus(COUNTED_APART);
        }
        if (enough || now.isAfter(pooledSince.plus(FORGOTTEN))) {
            pooled = ResponseTimes.NONE;
            pooledSince = now;
        }
    }

    PoolShares shares() {
        return shares;
    }

    /** Returns the evidence of an overload in which all checks have timed out too. Slow responses alone may be those of heavier pages. */
    Optional<String> provenOverload() {
        return shares.overloaded().filter(_ -> allBusy);
    }

    /** Returns true if each reading of HAProxy deserves a step. */
    boolean isLively(Instant now) {
        return several && controller.rate() >= LIVELY && !now.isBefore(inTraefikUntil);
    }

    boolean isCountedApart(Instant now) {
        return now.isBefore(apartUntil);
    }

    boolean isCalm() {
        return shares.equals(PoolShares.NONE);
    }

    boolean isIdle(Instant now) {
        return now.isAfter(neededAt.plus(FORGOTTEN)) && !isCountedApart(now);
    }
}
