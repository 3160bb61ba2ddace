package org.bolabaden.outrider.health.sentinel.risks;

import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.health.sentinel.replies.RedisRole;
import org.bolabaden.outrider.health.sentinel.replies.SentinelMasterReply;
import org.bolabaden.outrider.health.sentinel.replies.SentinelReplicaReply;
import org.bolabaden.outrider.health.sentinel.sessions.SentinelFailoverReadiness;
import org.bolabaden.outrider.support.names.Endpoint;

/**
 * Says why the Sentinels do not replace a primary that has failed. Pure.
 *
 * <p>A failover takes three steps: a quorum calls the primary down, a majority elects a leader, and the leader finds a
 * fit replica. Every obstacle is named, so that the operator does not fix one only to meet the next.
 */
record StalledFailoverDiagnosis(FailoverReadiness known) {

    static final String SUBJECT = "stalled";
    private static final int MAX_NAMED = 5;

    private record Obstacle(String name, String why, String next) {}

    /** Returns the reason; empty unless a Sentinel misses a primary that this node misses too. */
    Optional<FailoverRisk> risk() {
        List<Endpoint> witnesses = known.sentinelsThat(readiness -> readiness.lacksPrimary()
                && !(known.roles().get(readiness.reply().address()) instanceof RedisRole.Master));
        if (witnesses.isEmpty() || known.tracked().listed().size() < 2) {
            return Optional.empty();
        }
        // The Sentinel with the lowest quorum is the first that can begin.
        Endpoint leader = Collections.min(
                witnesses, Comparator.comparingInt(at -> saidBy(at).quorum()));
        List<Obstacle> obstacles = Stream.of(noQuorum(saidBy(leader)), noMajority(leader), noReplica(leader))
                .flatMap(Optional::stream)
                .toList();
        return Optional.of(
                obstacles.isEmpty() ? of(List.of(unfinished(saidBy(leader)))).afterSentinelsRound() : of(obstacles));
    }

    private SentinelFailoverReadiness saidBy(Endpoint sentinel) {
        return Objects.requireNonNull(known.said().get(sentinel));
    }

    private FailoverRisk of(List<Obstacle> all) {
        return new FailoverRisk(
                SUBJECT,
                "the failover of " + known.tracked().service() + " is stalled: "
                        + all.stream().map(Obstacle::name).collect(Collectors.joining(", and ")),
                all.stream().map(Obstacle::why).collect(Collectors.joining("; ")),
                all.stream().map(Obstacle::next).collect(Collectors.joining(" ")));
    }

    private Optional<Obstacle> noQuorum(SentinelFailoverReadiness readiness) {
        if (!known.sentinelsThat(one ->
                        !one.timers().tilt() && one.reply().flags().contains(SentinelMasterReply.Flag.OBJECTIVELY_DOWN))
                .isEmpty()) {
            return Optional.empty();
        }
        return tilt().or(() -> tooFewVotes(readiness)).or(this::waiting);
    }

    private Optional<Obstacle> tilt() {
        List<Endpoint> tilted = known.sentinelsThat(one -> one.timers().tilt());
        return tilted.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new Obstacle(
                                "Sentinels are in TILT mode",
                                "a process pause or a clock jump has caused TILT at " + FailoverRisk.list(tilted)
                                        + "; a Sentinel in TILT mode does not mark a primary as down",
                                "TILT ends 30 s after the last pause. If it lasts, look at the load, the disk, the name server and the clock there."));
    }

    private Optional<Obstacle> tooFewVotes(SentinelFailoverReadiness readiness) {
        int votes = Math.min(
                known.sentinelsThat(SentinelFailoverReadiness::lacksPrimary).size(), reached(readiness));
        if (votes >= readiness.quorum()) {
            return Optional.empty();
        }
        List<Endpoint> content = known.sentinelsThat(one -> !one.lacksPrimary());
        String count = "the quorum is " + readiness.quorum() + ", and " + votes + " of the Sentinels can agree that "
                + readiness.reply().address() + " is down";
        return Optional.of(
                content.isEmpty()
                        ? new Obstacle(
                                "too few votes",
                                count,
                                "Start the missing Sentinels and let all reach each other, or lower the quorum by 'SENTINEL SET "
                                        + known.tracked().master() + " quorum NUMBER'.")
                        : new Obstacle(
                                "too few votes",
                                count + "; a primary is still reachable from " + FailoverRisk.list(content),
                                "Fix the network between this node and "
                                        + readiness.reply().address() + "."));
    }

    /** Returns how many votes the Sentinel can collect, its own included. */
    private int reached(SentinelFailoverReadiness readiness) {
        return readiness
                .peers()
                .map(peers ->
                        1 + (int) peers.stream().filter(peer -> !peer.down()).count())
                .orElse(known.said().size());
    }

    private Optional<Obstacle> waiting() {
        return known.sentinelsThat(one -> one.lacksPrimary() && !one.callsPrimaryDown()).stream()
                .findFirst()
                .map(at -> new Obstacle(
                        "the Sentinels are still waiting to mark the primary as down",
                        "down-after-milliseconds is " + saidBy(at).timers().downAfterMillis() + " at " + at,
                        "To fail over sooner, send 'SENTINEL SET "
                                + known.tracked().master() + " down-after-milliseconds 2000' to each Sentinel."));
    }

    private Optional<Obstacle> noMajority(Endpoint leader) {
        if (!known.sentinelsThat(one -> one.lacksPrimary() && reached(one) >= majority(one))
                .isEmpty()) {
            return Optional.empty();
        }
        SentinelFailoverReadiness readiness = saidBy(leader);
        List<SentinelFailoverReadiness.Peer> silent = readiness.peers().orElse(List.of()).stream()
                .filter(SentinelFailoverReadiness.Peer::down)
                .toList();
        String why = "the Sentinel at " + leader + " needs " + majority(readiness) + " votes and can get "
                + reached(readiness)
                + ", because it has no answer from "
                + FailoverRisk.list(silent.stream()
                        .map(SentinelFailoverReadiness.Peer::address)
                        .toList());
        String master = known.tracked().master();
        return Optional.of(
                silent.stream().anyMatch(this::isGhost)
                        ? new Obstacle(
                                "the Sentinels count unreachable Sentinels as voters",
                                why,
                                "If those Sentinels are gone for good, send 'SENTINEL FAILOVER " + master + "' to "
                                        + leader
                                        + ". When it has promoted a replica, and no sooner, send 'SENTINEL RESET "
                                        + master + "' to each Sentinel.")
                        : new Obstacle(
                                "no Sentinel can be elected",
                                why,
                                "Open the Sentinels' ports between their hosts, and give all the same password."));
    }

    private static int majority(SentinelFailoverReadiness readiness) {
        return (1 + readiness.peers().map(List::size).orElse(0)) / 2 + 1;
    }

    /** A ghost is a Sentinel that the others remember, although it is neither listed nor running. */
    private boolean isGhost(SentinelFailoverReadiness.Peer peer) {
        return !known.tracked().sentinels().contains(peer.address())
                && known.sentinels().stream().noneMatch(one -> one.id().equals(Optional.of(peer.id())));
    }

    private Optional<Obstacle> noReplica(Endpoint leader) {
        SentinelFailoverReadiness readiness = saidBy(leader);
        if (readiness.replicas() == 0) {
            return Optional.of(new Obstacle(
                    "no replica is known",
                    "the Sentinel at " + leader + " knows no replica, and learns of one only from a running primary",
                    "Start the primary, or follow docs/troubleshooting.md#the-sentinels-know-no-replica."));
        }
        if (readiness.watched().size() < readiness.replicas()
                || readiness.watched().stream().anyMatch(one -> one.flaw().isEmpty())) {
            return Optional.empty();
        }
        String next = readiness.watched().stream()
                .filter(one -> one.has(SentinelReplicaReply.Flaw.NO_PRIORITY))
                .findFirst()
                .map(one -> "Send 'CONFIG SET replica-priority 100' to " + one.address() + ".")
                .orElse("Start the primary, or follow docs/troubleshooting.md#no-good-replica.");
        return Optional.of(new Obstacle(
                "no replica is eligible",
                "the Sentinel at " + leader + " says that "
                        + readiness.watched().stream()
                                .limit(MAX_NAMED)
                                .map(SentinelReplicaReply::sentence)
                                .collect(Collectors.joining(", and ")),
                next));
    }

    /** Split votes, a leader that has died and a replica that refuses its promotion all look alike. */
    private Obstacle unfinished(SentinelFailoverReadiness readiness) {
        return new Obstacle(
                "the Sentinels have promoted no replica",
                "they report " + readiness.reply().address() + " as down, and try again every "
                        + Duration.ofMillis(2 * readiness.timers().failoverTimeoutMillis())
                                .toSeconds() + " s",
                "Look for '-failover-abort' in their logs. 'SENTINEL FAILOVER "
                        + known.tracked().master() + "' tries at once."
                        + (readiness.watched().isEmpty()
                                ? " Grant Outrider's user +sentinel|replicas to see whether a replica is eligible."
                                : ""));
    }
}
