package org.bolabaden.outrider.health.sentinel.decision;

import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.bolabaden.outrider.health.sentinel.replies.RedisRole;
import org.bolabaden.outrider.health.sentinel.replies.SentinelMasterReply.Flag;
import org.bolabaden.outrider.support.names.Endpoint;
import org.jspecify.annotations.Nullable;

/**
 * Stops the writes of a living primary while the Sentinels replace it. Left alone, it would acknowledge writes for ten
 * seconds after a replica's promotion, and then drop them. Immutable and pure; times count from any fixed moment.
 *
 * <p>Each pause is short and renewed, so it ends by itself. Nothing ends it early before the old primary is a replica,
 * since another node or a person may have paused it too.
 *
 * <p>The pause holds back the Sentinels' greetings and the pings behind them. So a failover that does not get on has
 * its writes stopped once, and for less than {@code down-after-milliseconds}, which would begin another.
 *
 * @param old the primary that is being replaced
 * @param leaders the addresses of the Sentinels whose failover this is
 * @param renewed when the last pause was asked for
 */
public record Handover(Endpoint old, Set<Endpoint> leaders, Duration began, Duration renewed, Phase phase) {

    private static final Duration PAUSE = Duration.ofSeconds(1);
    private static final Duration RENEWAL = Duration.ofMillis(200);
    private static final Duration MAX_BEFORE_PROMOTION = Duration.ofSeconds(3);
    // The leader asks the promoted replica for its role once a second.
    private static final Duration UNTIL_NOTICED = Duration.ofSeconds(2);
    /** No failover has writes stopped, or sessions held, for longer than this. */
    public static final Duration MAX = Duration.ofSeconds(5);

    public enum Phase {
        /** The old primary has not answered the request to pause. */
        ASKED,
        PAUSED,
        /** The old primary refuses to pause, so the proxy has to cut its sessions. */
        REFUSED,
        /** The wait is over, and this failover gets no other. */
        OVER
    }

    /** What to send to the old primary. */
    public sealed interface Command {

        record Pause(Duration time) implements Command {}

        /** Make it a replica, and cut its clients before they are let go. */
        record Demote(Endpoint next) implements Command {}
    }

    /** The handover that goes on, if any does, and what to send now. */
    public record Step(Optional<Handover> handover, Optional<Command> command) {

        private static final Step NONE = new Step(Optional.empty(), Optional.empty());

        private static Step of(Handover handover, @Nullable Command command) {
            return new Step(Optional.of(handover), Optional.ofNullable(command));
        }
    }

    /**
     * Begins a handover if a Sentinel has begun to replace the primary.
     *
     * @param downAfter the Sentinels' shortest {@code down-after-milliseconds}
     */
    public static Step begin(SentinelPrimaryState state, Supplier<Duration> downAfter, Duration now) {
        Optional<Endpoint> old = state.lastDecision().primary();
        Set<Endpoint> leaders =
                old.map(primary -> leadersReplacing(primary, state)).orElse(Set.of());
        if (leaders.isEmpty() || state.offeredAt().isEmpty()) {
            return Step.NONE;
        }
        return new Handover(old.orElseThrow(), leaders, now, now, Phase.ASKED)
                .pausing(beforePromotion(downAfter.get()), now);
    }

    private static Set<Endpoint> leadersReplacing(Endpoint primary, SentinelPrimaryState state) {
        Set<Endpoint> leaders = new HashSet<>();
        state.heard().forEach((id, sentinel) -> {
            if (sentinel.reply().flags().contains(Flag.REPLACING)
                    && sentinel.reply().names(primary)
                    && state.quorum().members().contains(id)) {
                leaders.add(sentinel.address());
            }
        });
        return leaders;
    }

    private static Duration beforePromotion(Duration downAfter) {
        return min(downAfter.multipliedBy(3).dividedBy(4), MAX_BEFORE_PROMOTION);
    }

    /** Returns the next step, given all that is known now. */
    public Step next(SentinelPrimaryState state, Duration downAfter, Duration now) {
        LastPrimaryDecision decision = state.lastDecision();
        Optional<Endpoint> next = decision.primary().filter(primary -> !primary.equals(old));
        // Votes are not enough to drop a server's data: that failover can still come to nothing.
        if (next.isPresent() && !decision.byVotes()) {
            return new Step(
                    Optional.empty(), next.filter(_ -> phase == Phase.PAUSED).map(Command.Demote::new));
        }
        if (phase == Phase.OVER) {
            boolean another = !leaders.containsAll(leadersReplacing(old, state));
            return decision.is(old) && !hasEnded(state) && !another ? Step.of(this, null) : Step.NONE;
        }
        Duration limit = limit(state, downAfter);
        if (now.minus(began).compareTo(limit) >= 0) {
            return Step.of(in(Phase.OVER), null);
        }
        return phase == Phase.REFUSED || now.minus(renewed).compareTo(RENEWAL) < 0
                ? Step.of(this, null)
                : pausing(limit, now);
    }

    /** Returns how long the writes may be stopped in all, which grows as the failover becomes certain. */
    private Duration limit(SentinelPrimaryState state, Duration downAfter) {
        FailoverInput input = state.input();
        if (!state.lastDecision().is(old)
                || input.latest().after(state.lastDecision().epoch())) {
            return MAX;
        }
        if (hasEnded(state)) {
            return Duration.ZERO;
        }
        boolean promoted = state.tracked().listed().keySet().stream()
                .anyMatch(server -> !server.equals(old) && input.saysMaster(server));
        Duration usual = beforePromotion(downAfter);
        return promoted && usual.compareTo(UNTIL_NOTICED) < 0 ? UNTIL_NOTICED : usual;
    }

    /** A leader that is not heard may still be at work. */
    private boolean hasEnded(SentinelPrimaryState state) {
        return state.heard().values().stream()
                .filter(sentinel -> !sentinel.reply().flags().contains(Flag.FAILOVER_IN_PROGRESS))
                .map(Sentinel::address)
                .collect(Collectors.toSet())
                .containsAll(leaders);
    }

    private Step pausing(Duration limit, Duration now) {
        return Step.of(
                new Handover(old, leaders, began, now, phase),
                new Command.Pause(min(PAUSE, began.plus(limit).minus(now))));
    }

    /** Returns the handover after the old primary's first answer to a pause. */
    public Handover answered(boolean paused) {
        return phase == Phase.ASKED ? in(paused ? Phase.PAUSED : Phase.REFUSED) : this;
    }

    private Handover in(Phase next) {
        return new Handover(old, leaders, began, renewed, next);
    }

    /** Returns what the proxy must do about the old primary while that is still offered. */
    public Optional<Precaution> hold() {
        return switch (phase) {
            case ASKED, PAUSED -> Optional.of(Precaution.HOLD_NEW);
            case REFUSED -> Optional.of(Precaution.HOLD_ALL);
            case OVER -> Optional.empty();
        };
    }

    /**
     * Returns true while a new primary would refuse writes. The Sentinels give it its first replica a second after its
     * promotion.
     *
     * @param needed the {@code min-replicas-to-write} of its predecessor
     */
    public static boolean awaitsReplicas(SentinelPrimaryState state, int needed) {
        Duration age =
                Duration.between(state.lastDecision().since(), state.reports().at());
        return needed > 0
                && age.abs().compareTo(MAX) < 0
                && state.lastDecision()
                                .primary()
                                .flatMap(state.reports().roles()::last)
                                .orElse(null)
                        instanceof RedisRole.Master(Optional<RedisRole.Offsets> offsets)
                && offsets.filter(known -> known.acknowledged().size() < needed).isPresent();
    }

    private static Duration min(Duration one, Duration other) {
        return one.compareTo(other) < 0 ? one : other;
    }
}
