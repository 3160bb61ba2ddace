package org.bolabaden.outrider.core.health.sentinel.risks;

import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.health.sentinel.replies.RedisRole;
import org.bolabaden.outrider.core.health.sentinel.replies.SentinelMasterReply;
import org.bolabaden.outrider.core.health.sentinel.replies.SentinelReplicaReply;
import org.bolabaden.outrider.core.health.sentinel.sessions.SentinelFailoverReadiness;
import org.bolabaden.outrider.support.names.Endpoint;

/**
 * Says why the Sentinels do not replace a primary that has failed. Pure.
 *
 * <p>A failover takes three steps: a quorum calls the primary down, a majority elects a leader, and the leader finds a
 * fit replica. Every obstacle is named, so that the operator does not fix one only to meet the next.
 */
record StalledFailoverDiagnosis(FailoverReadiness readiness) {

    static final String SUBJECT = "stalled";
    private static final int MAX_NAMED = 5;

    private record Obstacle(String name, String why, String remedy) {}

    /** Returns the reason; empty unless a Sentinel misses a primary that this node misses too. */
    Optional<FailoverRisk> risk() {
        List<Endpoint> witnesses = readiness.sentinelsThat(sentinel -> sentinel.lacksPrimary()
                && !(readiness.roles().get(sentinel.reply().address()) instanceof RedisRole.Master));
        if (witnesses.isEmpty() || readiness.tracked().listed().size() < 2) {
            return Optional.empty();
        }
        // The Sentinel with the lowest quorum is the first that can begin.
        Endpoint leader = Collections.min(
                witnesses, Comparator.comparingInt(at -> readinessOf(at).quorum()));
        List<Obstacle> obstacles = Stream.of(noQuorum(readinessOf(leader)), noMajority(leader), noReplica(leader))
                .flatMap(Optional::stream)
                .toList();
        return Optional.of(
                obstacles.isEmpty()
                        ? of(List.of(unfinished(readinessOf(leader)))).afterSentinelsRound()
                        : of(obstacles));
    }

    private SentinelFailoverReadiness readinessOf(Endpoint sentinel) {
        return Objects.requireNonNull(readiness.bySentinel().get(sentinel));
    }

    private FailoverRisk of(List<Obstacle> all) {
        return new FailoverRisk(
                SUBJECT,
                "the failover of " + readiness.tracked().service() + " is stalled: "
                        + all.stream().map(Obstacle::name).collect(Collectors.joining(", and ")),
                all.stream().map(Obstacle::why).collect(Collectors.joining("; ")),
                all.stream().map(Obstacle::remedy).collect(Collectors.joining(" ")));
    }

    private Optional<Obstacle> noQuorum(SentinelFailoverReadiness sentinel) {
        if (!readiness
                .sentinelsThat(other -> !other.timers().tilt()
                        && other.reply().flags().contains(SentinelMasterReply.Flag.OBJECTIVELY_DOWN))
                .isEmpty()) {
            return Optional.empty();
        }
        return tilt().or(() -> tooFewVotes(sentinel)).or(this::waiting);
    }

    private Optional<Obstacle> tilt() {
        List<Endpoint> tilted = readiness.sentinelsThat(other -> other.timers().tilt());
        return tilted.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new Obstacle(
                                "Sentinels are in TILT mode",
                                "a process pause or a clock jump has caused TILT at " + FailoverRisk.list(tilted)
                                        + "; a Sentinel in TILT mode does not mark a primary as down",
                                "Look at the load, the disk, the name server and the clock there. TILT ends 30 s after the last pause."));
    }

    private Optional<Obstacle> tooFewVotes(SentinelFailoverReadiness sentinel) {
        int votes = Math.min(
                readiness.sentinelsThat(SentinelFailoverReadiness::lacksPrimary).size(), reached(sentinel));
        if (votes >= sentinel.quorum()) {
            return Optional.empty();
        }
        List<Endpoint> content = readiness.sentinelsThat(other -> !other.lacksPrimary());
        String count = "the quorum is " + sentinel.quorum() + ", and " + votes + " of the Sentinels can agree that "
                + sentinel.reply().address() + " is down";
        return Optional.of(
                content.isEmpty()
                        ? new Obstacle(
                                "too few votes",
                                count,
                                "Start the missing Sentinels and let all reach each other, or lower the quorum by 'SENTINEL SET "
                                        + readiness.tracked().master() + " quorum NUMBER'.")
                        : new Obstacle(
                                "too few votes",
                                count + "; a primary is still reachable from " + FailoverRisk.list(content),
                                "Fix the network between this node and "
                                        + sentinel.reply().address() + "."));
    }

    /** Returns how many votes the Sentinel can collect, its own included. */
    private int reached(SentinelFailoverReadiness sentinel) {
        return sentinel.peers()
                .map(peers ->
                        1 + (int) peers.stream().filter(peer -> !peer.down()).count())
                .orElse(readiness.bySentinel().size());
    }

    private Optional<Obstacle> waiting() {
        return readiness.sentinelsThat(other -> other.lacksPrimary() && !other.callsPrimaryDown()).stream()
                .findFirst()
                .map(at -> new Obstacle(
                        "the Sentinels are still waiting to mark the primary as down",
                        "down-after-milliseconds is " + readinessOf(at).timers().downAfterMillis() + " at " + at,
                        "To fail over sooner, send 'SENTINEL SET "
                                + readiness.tracked().master() + " down-after-milliseconds 2000' to each Sentinel."));
    }

    private Optional<Obstacle> noMajority(Endpoint leader) {
        if (!readiness
                .sentinelsThat(other -> other.lacksPrimary() && reached(other) >= majority(other))
                .isEmpty()) {
            return Optional.empty();
        }
        SentinelFailoverReadiness sentinel = readinessOf(leader);
        List<SentinelFailoverReadiness.Peer> silent = sentinel.peers().orElse(List.of()).stream()
                .filter(SentinelFailoverReadiness.Peer::down)
                .toList();
        String why = "the Sentinel at " + leader + " needs " + majority(sentinel) + " votes and can get "
                + reached(sentinel)
                + ", because it has no answer from "
                + FailoverRisk.list(silent.stream()
                        .map(SentinelFailoverReadiness.Peer::address)
                        .toList());
        String master = readiness.tracked().master();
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

    private static int majority(SentinelFailoverReadiness sentinel) {
        return (1 + sentinel.peers().map(List::size).orElse(0)) / 2 + 1;
    }

    /** A ghost is a Sentinel that the others remember, although it is neither listed nor running. */
    private boolean isGhost(SentinelFailoverReadiness.Peer peer) {
        return !readiness.tracked().sentinels().contains(peer.address())
                && readiness.sentinels().stream()
                        .noneMatch(connection -> connection.id().equals(Optional.of(peer.id())));
    }

    private Optional<Obstacle> noReplica(Endpoint leader) {
        SentinelFailoverReadiness sentinel = readinessOf(leader);
        if (sentinel.replicas() == 0) {
            return Optional.of(new Obstacle(
                    "no replica is known",
                    "the Sentinel at " + leader + " knows no replica, and learns of one only from a running primary",
                    "Start the primary, or follow docs/troubleshooting.md#the-sentinels-know-no-replica."));
        }
        if (sentinel.watched().size() < sentinel.replicas()
                || sentinel.watched().stream()
                        .anyMatch(replica -> replica.flaw().isEmpty())) {
            return Optional.empty();
        }
        String remedy = sentinel.watched().stream()
                .filter(replica -> replica.has(SentinelReplicaReply.Flaw.NO_PRIORITY))
                .findFirst()
                .map(replica -> "Send 'CONFIG SET replica-priority 100' to " + replica.address() + ".")
                .orElse("Start the primary, or follow docs/troubleshooting.md#no-good-replica.");
        return Optional.of(new Obstacle(
                "no replica is eligible",
                "the Sentinel at " + leader + " says that "
                        + sentinel.watched().stream()
                                .limit(MAX_NAMED)
                                .map(SentinelReplicaReply::sentence)
                                .collect(Collectors.joining(", and ")),
                remedy));
    }

    /** Split votes, a leader that has died and a replica that refuses its promotion all look alike. */
    private Obstacle unfinished(SentinelFailoverReadiness sentinel) {
        return new Obstacle(
                "the Sentinels have promoted no replica",
                "they report " + sentinel.reply().address() + " as down, and try again every "
                        + Duration.ofMillis(2 * sentinel.timers().failoverTimeoutMillis())
                                .toSeconds() + " s",
                "Look for '-failover-abort' in their logs. 'SENTINEL FAILOVER "
                        + readiness.tracked().master() + "' tries at once."
                        + (sentinel.watched().isEmpty()
                                ? " Grant Outrider's user +sentinel|replicas to see whether a replica is eligible."
                                : ""));
    }
}
