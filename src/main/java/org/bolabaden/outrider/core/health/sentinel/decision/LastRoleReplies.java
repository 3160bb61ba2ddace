package org.bolabaden.outrider.core.health.sentinel.decision;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.core.health.sentinel.replies.RedisRole;
import org.bolabaden.outrider.support.names.Endpoint;

/**
 * Each backend's last response to {@code ROLE}. Immutable and pure.
 *
 * <p>The record knows how long it has listened without a break, so that no backend counts as silent for a time in which
 * it was not asked. A clock that is set forward or back is such a break, and so is a pause of this process.
 *
 * @param listening when the last break ended
 * @param at when the last observation arrived
 */
public record LastRoleReplies(Map<Endpoint, RoleReply> replies, Instant listening, Instant at) {
    // Several threads take the observations' times, so a step back this small does not mean that the clock was set.
    private static final Duration OUT_OF_ORDER = Duration.ofMillis(10);
    // A longer gap between observations is taken for a clock jump or a pause of this process, since an observation
    // normally
    // arrives at least every second.
    private static final Duration MAX_PAUSE = Duration.ofSeconds(5);
    // A response is fresh for this long, since each backend is asked at least once a second.
    private static final Duration FRESH = Duration.ofMillis(1_500);

    public LastRoleReplies {
        replies = Map.copyOf(replies);
    }

    /** A Redis server's response to {@code ROLE}, and when that command was sent. */
    record RoleReply(RedisRole role, Instant asked) {
        private RoleReply shifted(Duration step) {
            return new RoleReply(role, asked.plus(step));
        }
    }

    static LastRoleReplies none(Instant now) {
        return new LastRoleReplies(Map.of(), now, now);
    }

    /**
     * Returns by how much all known times must be shifted for this observation so that their ages stay the same. A
     * shift is needed when the clock was set, or when no observation arrived for a long time.
     *
     * @return zero if the observation's time is plausible
     */
    Duration step(SentinelObservation observation) {
        Duration since = Duration.between(at, observation.at());
        return since.isNegative() || since.compareTo(MAX_PAUSE) > 0 ? since : Duration.ZERO;
    }

    /** Returns the roles after one more observation. */
    LastRoleReplies after(SentinelObservation observation) {
        LastRoleReplies inTime = shifted(step(observation));
        return observation instanceof SentinelObservation.Answered answered
                ? inTime.added(answered)
                : new LastRoleReplies(inTime.replies, inTime.listening, observation.at());
    }

    /**
     * Adjusts the ROLE responses to a jump in time. A tiny step back only shifts their times. After any other jump
     * their age is unknown, so all are dropped.
     */
    private LastRoleReplies shifted(Duration step) {
        if (step.isZero()) {
            return this;
        }
        Instant now = at.plus(step);
        if (!step.isNegative() || step.negated().compareTo(OUT_OF_ORDER) >= 0) {
            return none(now);
        }
        Map<Endpoint, RoleReply> moved = new HashMap<>(replies);
        moved.replaceAll((backend, reply) -> reply.shifted(step));
        return new LastRoleReplies(moved, listening.plus(step), now);
    }

    /**
     * Adds a response unless it is outdated. After a reconnect, a slow response must not replace a later one; and a
     * response to a request from before the clock was set back has an unknown age.
     */
    private LastRoleReplies added(SentinelObservation.Answered answered) {
        RoleReply known = replies.get(answered.redis());
        boolean late = answered.asked().isAfter(answered.at())
                || (known != null && answered.asked().isBefore(known.asked()));
        if (late) {
            return new LastRoleReplies(replies, listening, answered.at());
        }
        RoleReply reply = new RoleReply(answered.role(), answered.asked());
        return new LastRoleReplies(ImmutableMaps.with(replies, answered.redis(), reply), listening, answered.at());
    }

    /** Returns the backend's last response to ROLE, however old it is. */
    public Optional<RedisRole> last(Endpoint backend) {
        return Optional.ofNullable(replies.get(backend)).map(RoleReply::role);
    }

    /** Returns the backend's last response to ROLE; empty if there is none from the last 1.5 s. */
    Optional<RedisRole> fresh(Endpoint backend) {
        RoleReply reply = replies.get(backend);
        return reply == null || reply.asked().isBefore(at.minus(FRESH)) ? Optional.empty() : Optional.of(reply.role());
    }

    /** Returns true if the backend has been asked for the given time without answering. */
    boolean silent(Endpoint backend, Duration time) {
        Instant last = Optional.ofNullable(replies.get(backend))
                .map(RoleReply::asked)
                .filter(asked -> asked.isAfter(listening))
                .orElse(listening);
        return !last.plus(time).isAfter(at);
    }
}
