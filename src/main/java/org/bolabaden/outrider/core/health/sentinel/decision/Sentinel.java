package org.bolabaden.outrider.core.health.sentinel.decision;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.health.sentinel.replies.Epoch;
import org.bolabaden.outrider.core.health.sentinel.replies.SentinelEvent;
import org.bolabaden.outrider.core.health.sentinel.replies.SentinelId;
import org.bolabaden.outrider.core.health.sentinel.replies.SentinelMasterReply;
import org.bolabaden.outrider.support.names.Endpoint;

/**
 * The known state of one connected Sentinel.
 *
 * @param others the other Sentinels that it knows
 * @param reply its view of the master
 * @param since since when it has named that address at that epoch
 * @param ahead since when it has named later epochs than the majority; empty if it does not
 * @param clock the epoch that it announced last
 * @param votes its votes in the latest epoch in which it voted, one for each master that fails over
 * @param attempt the failover that it leads or led last; empty if none was heard of
 * @param tilt since when it is in TILT mode; empty if it is not
 */
public record Sentinel(
        Endpoint address,
        Map<SentinelId, Endpoint> others,
        SentinelMasterReply reply,
        Instant since,
        Optional<Instant> ahead,
        Epoch clock,
        Set<Vote> votes,
        Optional<Attempt> attempt,
        Optional<Instant> tilt) {
    // Sentinel's TILT mode ends 30 s after the last +tilt. This limit keeps a missed -tilt from excluding the Sentinel
    // for good.
    private static final Duration MAX_TILT = Duration.ofSeconds(35);
    // Bounds the votes kept of a faulty Sentinel; this many masters may fail over in one epoch.
    private static final int MAX_VOTES = 64;

    public Sentinel {
        others = Map.copyOf(others);
        votes = Set.copyOf(votes);
    }

    /** A Sentinel's vote for a leader. A Sentinel votes once in an epoch for each master. */
    record Vote(SentinelId leader, Epoch epoch) {}

    /**
     * A failover that this Sentinel began.
     *
     * @param epoch identifies the failover: no two failovers that one Sentinel begins share an epoch
     * @param replica the replica that it chose; empty if it has not chosen yet
     * @param given whether it gave up
     */
    record Attempt(Epoch epoch, Optional<Endpoint> replica, boolean given) {
        private Attempt choosing(Endpoint chosen) {
            return new Attempt(epoch, Optional.of(chosen), given);
        }

        private Attempt over() {
            return new Attempt(epoch, replica, true);
        }

        /** A Sentinel that switches to another server than its chosen replica has silently dropped its own failover. */
        private Attempt switching(Endpoint to) {
            return replica.filter(to::equals).isPresent() ? this : over();
        }

        private Attempt after(SentinelMasterReply reply) {
            return reply.epoch().equals(epoch) ? this : over();
        }
    }

    static Sentinel first(SentinelObservation.Viewed seen) {
        return new Sentinel(
                seen.address(),
                seen.others(),
                seen.reply(),
                seen.at(),
                Optional.empty(),
                Epoch.ZERO,
                Set.of(),
                Optional.empty(),
                Optional.empty());
    }

    Sentinel viewed(SentinelObservation.Viewed seen) {
        boolean same =
                seen.reply().names(reply.address()) && seen.reply().epoch().equals(reply.epoch());
        return new Sentinel(
                seen.address(),
                seen.others(),
                seen.reply(),
                same ? since : seen.at(),
                ahead,
                clock,
                votes,
                attempt.map(current -> same ? current : current.after(seen.reply())),
                tilt);
    }

    /** Returns the replica that it chose in its last failover, unless it gave that up. */
    Optional<Endpoint> chosen() {
        return attempt.filter(last -> !last.given()).flatMap(Attempt::replica);
    }

    /** Returns true if the Sentinel is in TILT mode, in which it distrusts its own clock. */
    boolean tilted(Instant now) {
        return tilt.isPresent() && tilt.get().plus(MAX_TILT).isAfter(now);
    }

    /** Returns a copy with all times shifted by the step. */
    Sentinel shifted(Duration step) {
        return new Sentinel(
                address,
                others,
                reply,
                since.plus(step),
                ahead.map(begun -> begun.plus(step)),
                clock,
                votes,
                attempt,
                tilt.map(begun -> begun.plus(step)));
    }

    /** Returns a copy that records since when this Sentinel's epoch has been ahead of the majority's. */
    Sentinel compared(Epoch agreed, Instant now) {
        Optional<Instant> begun =
                reply.epoch().after(agreed) ? ahead.or(() -> Optional.of(now)) : Optional.<Instant>empty();
        return new Sentinel(address, others, reply, since, begun, clock, votes, attempt, tilt);
    }

    /**
     * Returns the Sentinel's state after an event that it published.
     *
     * @param master the name of the tracked master; events about other masters are ignored
     */
    Sentinel heard(SentinelEvent event, String master, Instant at) {
        return switch (event) {
            case SentinelEvent.NewEpoch next -> with(next.epoch(), votes, attempt, tilt);
            case SentinelEvent.VoteForLeader voted ->
                with(clock.max(voted.epoch()), voting(new Vote(voted.leader(), voted.epoch())), attempt, tilt);
            case SentinelEvent.Tilt now -> with(clock, votes, attempt, now.on() ? Optional.of(at) : Optional.empty());
            case SentinelEvent.OfMaster own -> own.master().equals(master) ? ofMaster(own) : this;
        };
    }

    private Sentinel ofMaster(SentinelEvent.OfMaster event) {
        return switch (event) {
            case SentinelEvent.TryFailover begun ->
                with(clock, votes, Optional.of(new Attempt(clock, Optional.empty(), false)), tilt);
            case SentinelEvent.SelectedReplica chosen ->
                with(clock, votes, attempt.map(current -> current.choosing(chosen.replica())), tilt);
            case SentinelEvent.FailoverAborted given -> with(clock, votes, attempt.map(Attempt::over), tilt);
            case SentinelEvent.SwitchMaster switched ->
                with(clock, votes, attempt.map(current -> current.switching(switched.to())), tilt);
            case SentinelEvent.SubjectivelyDown _, SentinelEvent.ObjectivelyDown _, SentinelEvent.ElectedLeader _ ->
                this;
            case SentinelEvent.Other _ -> this;
        };
    }

    private Set<Vote> voting(Vote vote) {
        Set<Vote> same = votes.stream()
                .filter(other -> other.epoch().equals(vote.epoch()))
                .limit(MAX_VOTES - 1)
                .collect(Collectors.toSet());
        same.add(vote);
        return same;
    }

    private Sentinel with(Epoch newClock, Set<Vote> newVotes, Optional<Attempt> newAttempt, Optional<Instant> newTilt) {
        return new Sentinel(address, others, reply, since, ahead, newClock, newVotes, newAttempt, newTilt);
    }
}
