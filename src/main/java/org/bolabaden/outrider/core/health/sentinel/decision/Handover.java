package org.bolabaden.outrider.core.health.sentinel.decision;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.health.sentinel.replies.RedisRole;
import org.bolabaden.outrider.core.health.sentinel.replies.SentinelMasterReply.Flag;
import org.bolabaden.outrider.support.names.Endpoint;
import org.jspecify.annotations.Nullable;

/**
 * Stops the writes of a living primary while the Sentinels replace it, and hands over to the replica that they promote.
 * Left alone, it would acknowledge writes for ten seconds after the promotion, and then drop them. Immutable and pure;
 * times count from any fixed moment.
 *
 * <p>Each pause is short and renewed, so it ends by itself. Nothing ends it early before the old primary is a replica,
 * since another node or a person may have paused it too.
 *
 * <p>The pause holds back the Sentinels' greetings and the pings behind them. So a failover that does not get on has
 * its writes stopped for less than {@code down-after-milliseconds}, which would begin another, and again only after a
 * promotion.
 *
 * @param old the primary that is being replaced
 * @param leaders the addresses of the Sentinels whose failover this is
 * @param renewed when the last pause was asked for
 */
public record Handover(Endpoint old, Set<Endpoint> leaders, Duration began, Duration renewed, Phase phase) {

    /** How long each pause lasts. */
    public static final Duration PAUSE = Duration.ofSeconds(1);

    private static final Duration RENEWAL = Duration.ofMillis(200);
    private static final Duration MAX_BEFORE_PROMOTION = Duration.ofSeconds(3);
    // The leader asks the promoted replica for its role once a second.
    private static final Duration UNTIL_NOTICED = Duration.ofSeconds(2);
    /** No failover has writes stopped for longer than this. */
    public static final Duration MAX = Duration.ofSeconds(5);

    public enum Phase {
        /** The old primary has not answered the request to pause. */
        ASKED,
        PAUSED,
        /** The old primary has been asked to follow the promoted replica. */
        FOLLOWING,
        /** It follows the new primary. Its clients wait one more renewal, so that each proxy switches before they return. */
        SWITCHED,
        /** The old primary refuses to pause, so the proxy has to cut its sessions. */
        REFUSED,
        /** The wait is over before a promotion, which would begin another. */
        STALLED,
        /** The wait is over, and this failover gets no other. */
        OVER
    }

    /** What to send to the old primary. */
    public sealed interface Command {

        record Pause(Duration time) implements Command {}

        /**
         * Make it a replica of the next primary.
         *
         * @param last false while the failover can still come to nothing: the server then keeps data that the next one
         *     lacks, and its clients stay paused. True cuts them.
         */
        record Demote(Endpoint next, boolean last) implements Command {}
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
        Set<Endpoint> leaders = leaders(state);
        return leaders.isEmpty()
                ? Step.NONE
                : new Handover(state.offeredAt().orElseThrow(), leaders, now, now, Phase.ASKED)
                        .pausing(Phase.ASKED, beforePromotion(downAfter.get()), now);
    }

    /** After a leader's death the Sentinels still name the primary that has handed over, and replace that one. */
    private static Set<Endpoint> leaders(SentinelPrimaryState state) {
        Set<Endpoint> leaders = new HashSet<>();
        LastPrimaryDecision decision = state.lastDecision();
        for (Sentinel sentinel : state.input().voters()) {
            if (sentinel.reply().flags().contains(Flag.REPLACING)
                    && state.offeredAt().isPresent()
                    && sentinel.chosen().filter(decision::is).isEmpty()
                    && (decision.is(sentinel.reply().address())
                            || (decision.byVotes() && sentinel.attempt().isPresent()))) {
                leaders.add(sentinel.address());
            }
        }
        return leaders;
    }

    private static Duration beforePromotion(Duration downAfter) {
        return min(downAfter.multipliedBy(3).dividedBy(4), MAX_BEFORE_PROMOTION);
    }

    /** Returns the next step, given all that is known now. */
    public Step next(SentinelPrimaryState state, Duration downAfter, Duration now) {
        LastPrimaryDecision decision = state.lastDecision();
        Optional<Endpoint> next = decision.primary().filter(primary -> !primary.equals(old));
        boolean paused = phase == Phase.PAUSED || phase == Phase.FOLLOWING || phase == Phase.SWITCHED;
        boolean over = phase == Phase.STALLED || phase == Phase.OVER;
        boolean due = now.minus(renewed).compareTo(RENEWAL) >= 0;
        if (next.isPresent() && (!decision.byVotes() || (phase == Phase.SWITCHED && due))) {
            boolean demotes = paused || (over && state.input().saysMaster(old));
            return new Step(Optional.empty(), next.filter(_ -> demotes).map(to -> new Command.Demote(to, true)));
        }
        List<Endpoint> promoted = promoted(state);
        if (over) {
            boolean goesOn = decision.is(old) && !hasEnded(state) && leaders.containsAll(leaders(state));
            return goesOn && (phase == Phase.OVER || promoted.isEmpty()) ? Step.of(this, null) : Step.NONE;
        }
        Duration limit = limit(state, downAfter);
        if (now.minus(began).compareTo(limit) >= 0) {
            return Step.of(in(promoted.isEmpty() ? Phase.STALLED : Phase.OVER), null);
        }
        if (paused
                && phase != Phase.SWITCHED
                && next.isPresent()
                && state.input().saysReplicaOf(old, next.get())) {
            return pausing(Phase.SWITCHED, limit, now);
        }
        // Two leaders that choose different replicas, or one that has died, leave the choice to the majority.
        if (phase == Phase.PAUSED && promoted.size() == 1 && chosen(state).equals(Set.copyOf(promoted))) {
            return Step.of(in(Phase.FOLLOWING), new Command.Demote(promoted.getFirst(), false));
        }
        return due && phase != Phase.REFUSED ? pausing(phase, limit, now) : Step.of(this, null);
    }

    private List<Endpoint> promoted(SentinelPrimaryState state) {
        return state.tracked().listed().keySet().stream()
                .filter(server -> !server.equals(old) && state.input().saysMaster(server))
                .toList();
    }

    private static Set<Endpoint> chosen(SentinelPrimaryState state) {
        return state.input().voters().stream()
                .filter(sentinel -> sentinel.reply().flags().contains(Flag.FAILOVER_IN_PROGRESS))
                .flatMap(sentinel -> sentinel.chosen().stream())
                .collect(Collectors.toSet());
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
        // A replica saves its new role before it answers again, which can take long.
        if (chosen(state).stream()
                .anyMatch(next -> input.saysMaster(next) || input.roles().silent(next, PAUSE))) {
            return MAX;
        }
        Duration usual = beforePromotion(downAfter);
        return !promoted(state).isEmpty() && usual.compareTo(UNTIL_NOTICED) < 0 ? UNTIL_NOTICED : usual;
    }

    /** A leader that is not heard may still be at work. */
    private boolean hasEnded(SentinelPrimaryState state) {
        return state.heard().values().stream()
                .filter(sentinel -> !sentinel.reply().flags().contains(Flag.FAILOVER_IN_PROGRESS)
                        || sentinel.chosen().equals(Optional.of(old)))
                .map(Sentinel::address)
                .collect(Collectors.toSet())
                .containsAll(leaders);
    }

    private Step pausing(Phase next, Duration limit, Duration now) {
        return Step.of(
                new Handover(old, leaders, began, now, next),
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
            case ASKED, PAUSED, FOLLOWING, SWITCHED -> Optional.of(Precaution.HOLD_NEW);
            case REFUSED -> Optional.of(Precaution.HOLD_ALL);
            case STALLED, OVER -> Optional.empty();
        };
    }

    /**
     * Returns true while the primary would refuse writes, for it is a replica or lacks replicas. One whose connection
     * has ended may be restarting, and has none then. A server that this node cannot ask is not held for long.
     *
     * @param needed the {@code min-replicas-to-write} of the service, plus the replicas that lag
     */
    public static boolean refusesWrites(SentinelPrimaryState state, int needed) {
        LastRoleReplies roles = state.reports().roles();
        return state.lastDecision()
                .primary()
                .filter(primary -> !roles.silent(primary, MAX))
                .flatMap(roles::last)
                .filter(role -> role instanceof RedisRole.Replica || role.replicas() < needed)
                .isPresent();
    }

    private static Duration min(Duration one, Duration other) {
        return one.compareTo(other) < 0 ? one : other;
    }
}
