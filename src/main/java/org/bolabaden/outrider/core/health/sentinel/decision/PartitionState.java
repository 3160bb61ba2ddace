package org.bolabaden.outrider.core.health.sentinel.decision;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.core.health.sentinel.replies.RedisRole;
import org.bolabaden.outrider.support.names.Endpoint;

/**
 * Notices that this node is cut off together with the primary, before the other nodes can elect a new one. Pure.
 *
 * <p>It takes two signs. The primary and the replicas that acknowledge its writes are no majority, and the majority of
 * the Sentinels is silent. Either sign alone takes nothing out: Sentinels that answer would tell of a failover, and a
 * primary that reaches most hosts is not on the smaller side of a cut.
 *
 * <p>Sentinels with {@code down-after-milliseconds 2000} promote a replica 2.3 s after a cut at the earliest. When an
 * acknowledgement is overdue, the Sentinels are asked at once and have {@link #RESPONSE_TIMEOUT} to answer. That ends
 * at most 1.4 s after the cut. If the Sentinels or the replicas had failed earlier on their own, a short delay of the
 * rest must not look like a cut, so both signs then have to last {@link #LONG_TIMEOUT}.
 *
 * <p>So they have during a failover and just after it. The requests are then at their fast pace already, so an overdue
 * acknowledgement causes no new one, and the next may come later than {@link #RESPONSE_TIMEOUT}. Besides, the replicas
 * are synchronising, and the Sentinels are writing their files.
 *
 * @param healthy whether the Sentinels answered when a replica last acknowledged, and have been calm since
 * @param cut empty: the primary is not cut off
 */
record PartitionState(ReplicaAcks acks, LastQuorumContact sentinels, boolean healthy, Optional<Cut> cut) {
    // The time that the Sentinels have to answer; longer than a round trip within a continent. With 300 ms, a cut still
    // lost at least half as many writes as without Outrider.
    private static final Duration RESPONSE_TIMEOUT = Duration.ofMillis(150);
    // How long Sentinels and replicas must both be silent before this node counts as cut off, if one of the two had
    // failed earlier. It allows for the 1.2 s that can pass between two queries to a Sentinel.
    private static final Duration LONG_TIMEOUT = Duration.ofMillis(1_700);
    private static final Duration URGENT = Duration.ofSeconds(1);

    /**
     * A period in which this node is cut off together with the primary.
     *
     * @param written the primary's replication offset when the cut was noticed
     */
    record Cut(Instant since, long written) {}

    static PartitionState begin(Instant now) {
        return new PartitionState(ReplicaAcks.NONE, LastQuorumContact.at(now), false, Optional.empty());
    }

    /**
     * Restarts all timing after the clock was set or this process was paused. A node that counts as cut off with the
     * primary still does.
     */
    PartitionState resumed(Instant now) {
        return new PartitionState(
                ReplicaAcks.NONE, LastQuorumContact.at(now), false, cut.map(old -> new Cut(now, old.written())));
    }

    /**
     * Returns false if no cut can leave this node with the primary, and the other side with a majority. That is so if
     * the two are different hosts with a Sentinel each, and there are at most four Sentinels, which all answer.
     */
    static boolean isPossible(FailoverInput input, Set<String> ownHosts) {
        String primary = input.lastDecision().primary().map(Endpoint::host).orElse("");
        if (ownHosts.isEmpty() || ownHosts.contains(primary)) {
            return true;
        }
        List<Sentinel> voices = input.voters();
        boolean here = false;
        boolean there = false;
        for (Sentinel sentinel : voices) {
            here |= ownHosts.contains(sentinel.address().host());
            there |= primary.equals(sentinel.address().host());
        }
        SentinelQuorum all = input.quorum();
        return !here || !there || voices.size() < all.size() || all.size() - 2 >= all.majority();
    }

    /** Gives both signs {@link #LONG_TIMEOUT}, until a replica acknowledges again. */
    PartitionState withLongTimeout() {
        return new PartitionState(acks, sentinels, false, cut);
    }

    /** Forgets the acknowledgements, which responses that are a second apart cannot time. */
    PartitionState withoutAcks() {
        return new PartitionState(ReplicaAcks.NONE, sentinels, healthy, cut);
    }

    /**
     * Returns how many replicas make a majority with the primary. Sentinels on hosts without a Redis count too, as far
     * as there are replicas to stand for them.
     */
    static int neededReplicas(int servers, int sentinels) {
        return Math.clamp(Math.max(servers, sentinels) / 2, 1, Math.max(1, servers - 1));
    }

    PartitionState after(SentinelObservation observation, FailoverInput input, int servers) {
        if (observation instanceof SentinelObservation.Viewed viewed) {
            return new PartitionState(acks, sentinels.after(viewed, input.quorum()), healthy, cut);
        }
        return observation instanceof SentinelObservation.Answered answered
                        && input.lastDecision().is(answered.redis())
                        && answered.role() instanceof RedisRole.Master master
                        && !answered.asked().isAfter(answered.at())
                ? master.offsets()
                        .map(seen -> after(
                                seen, neededReplicas(servers, input.quorum().size()), answered.asked()))
                        .orElse(this)
                : this;
    }

    private PartitionState after(RedisRole.Offsets offsets, int needed, Instant asked) {
        ReplicaAcks next = acks.after(offsets, needed, asked);
        boolean silent = !asked.isBefore(sentinels.last().plus(LONG_TIMEOUT));
        boolean stillHealthy = next.acknowledged() > acks.acknowledged() ? !silent : healthy;
        if (cut.isPresent()) {
            // The cut ends only when enough replicas have acknowledged all writes up to the time it was noticed. An
            // older
            // acknowledgement, which can arrive when the network returns, proves nothing.
            Cut present = new Cut(cut.get().since(), Math.min(cut.get().written(), offsets.written()));
            boolean over = next.acknowledged() >= present.written();
            return new PartitionState(next, sentinels, false, over ? Optional.empty() : Optional.of(present));
        }
        boolean together = stillHealthy
                && next.overdueFor(RESPONSE_TIMEOUT)
                && next.overdueSince().filter(sentinels.last()::isBefore).isPresent();
        boolean lasting = silent
                && next.overdueFor(RESPONSE_TIMEOUT)
                && next.waitingSince()
                        .filter(since -> !asked.isBefore(since.plus(LONG_TIMEOUT)))
                        .isPresent();
        return new PartitionState(
                next,
                sentinels,
                stillHealthy,
                together || lasting ? Optional.of(new Cut(asked, offsets.written())) : Optional.empty());
    }

    /**
     * Records that the Sentinels confirm the primary. This node no longer counts as cut off if they have answered since
     * the network cut began.
     */
    PartitionState upheld() {
        return cut.filter(present -> sentinels.last().isAfter(present.since())).isPresent()
                ? new PartitionState(acks, sentinels, false, Optional.empty())
                : this;
    }

    /** Whether the Sentinels have to be asked now, because an acknowledgement has just become overdue. */
    boolean urgent(Instant now) {
        return cut.isEmpty()
                && acks.overdueSince()
                        .filter(since -> now.isBefore(since.plus(URGENT)))
                        .isPresent();
    }
}
