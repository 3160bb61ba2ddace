package org.bolabaden.outrider.core.health.sentinel.decision;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.bolabaden.outrider.core.health.sentinel.replies.Epoch;
import org.bolabaden.outrider.core.health.sentinel.replies.RedisRole;
import org.bolabaden.outrider.core.health.sentinel.replies.SentinelId;
import org.bolabaden.outrider.core.health.sentinel.replies.SentinelMasterReply;
import org.bolabaden.outrider.support.names.Endpoint;

/**
 * Everything that the decision about a primary depends on, as one value.
 *
 * @param quorum the Sentinels that count towards the majority
 * @param heard the Sentinels that are connected
 * @param roles each backend's last response to ROLE
 * @param lastDecision the previous decision
 * @param now the time of the decision
 * @param voters the counted Sentinels that are not in TILT mode
 * @param named the server that a majority of the voters names at the same epoch; there is at most one
 */
record FailoverInput(
        SentinelQuorum quorum,
        Map<SentinelId, Sentinel> heard,
        LastRoleReplies roles,
        LastPrimaryDecision lastDecision,
        Instant now,
        List<Sentinel> voters,
        Optional<Named> named) {
    // Sentinels exchange their configuration every 2 s. A configuration that has not spread after five such rounds is
    // ignored.
    static final Duration OUTLIER = Duration.ofSeconds(10);

    /** A server that {@code by} Sentinels name as the primary at the same epoch. */
    record Named(Endpoint address, Epoch epoch, int by) {}

    /** A replica chosen by a leader for which {@code by} Sentinels voted in the same epoch. */
    record Voted(SentinelId leader, Epoch epoch, Optional<Endpoint> replica, int by) {}

    static FailoverInput of(SentinelReports reports, LastPrimaryDecision lastDecision) {
        SentinelQuorum quorum = reports.quorum();
        List<Sentinel> voters = votersAmong(reports.sentinels(), quorum, reports.at());
        return new FailoverInput(
                quorum,
                reports.sentinels(),
                reports.roles(),
                lastDecision,
                reports.at(),
                voters,
                namedBy(voters, quorum));
    }

    /** Returns the same reports as the input of the decision after this one. */
    FailoverInput after(LastPrimaryDecision decision) {
        return new FailoverInput(quorum, heard, roles, decision, now, voters, named);
    }

    /** This runs dozens of times a second, so it uses no stream. */
    private static List<Sentinel> votersAmong(Map<SentinelId, Sentinel> heard, SentinelQuorum quorum, Instant now) {
        List<Sentinel> voters = new ArrayList<>(heard.size());
        heard.forEach((id, sentinel) -> {
            if (quorum.members().contains(id) && !sentinel.tilted(now)) {
                voters.add(sentinel);
            }
        });
        return List.copyOf(voters);
    }

    private static int count(List<Sentinel> voters, Predicate<Sentinel> counted) {
        int count = 0;
        for (Sentinel sentinel : voters) {
            count += counted.test(sentinel) ? 1 : 0;
        }
        return count;
    }

    /** Returns true if a majority of the counted Sentinels is connected and not in TILT mode. */
    boolean quorate() {
        return voters().size() >= quorum.majority();
    }

    /**
     * The leader of a failover is not counted: while it reconfigures the replicas, it gives the old address with the
     * new epoch.
     */
    private static Optional<Named> namedBy(List<Sentinel> voters, SentinelQuorum quorum) {
        List<Sentinel> witnesses = new ArrayList<>(voters);
        witnesses.removeIf(
                sentinel -> sentinel.reply().flags().contains(SentinelMasterReply.Flag.FAILOVER_IN_PROGRESS));
        for (Sentinel witness : witnesses) {
            SentinelMasterReply reply = witness.reply();
            int by = count(
                    witnesses,
                    other -> other.reply().address().equals(reply.address())
                            && other.reply().epoch().equals(reply.epoch()));
            if (by >= quorum.majority()) {
                return Optional.of(new Named(reply.address(), reply.epoch(), by));
            }
        }
        return Optional.empty();
    }

    /** Returns true if all counted Sentinels are connected and have agreed with the majority for a while. */
    boolean unanimous(Named named) {
        return named.by() == quorum.size()
                && voters().stream().allMatch(sentinel -> sentinel.since().isBefore(now.minus(OUTLIER)));
    }

    /**
     * Returns the latest epoch that any Sentinel names. Sentinels that have been ahead of the majority for a while are
     * ignored, because a true configuration spreads among them within seconds.
     */
    Epoch latest() {
        Epoch latest = Epoch.ZERO;
        for (Sentinel sentinel : voters()) {
            if (sentinel.ahead().isEmpty() || !sentinel.ahead().get().isBefore(now.minus(OUTLIER))) {
                latest = latest.max(sentinel.reply().epoch());
            }
        }
        return latest;
    }

    /** The failover of the latest epoch that a majority has voted for and that its leader has not given up. */
    Optional<Voted> voted() {
        if (count(voters, sentinel -> !sentinel.votes().isEmpty()) < quorum.majority()) {
            return Optional.empty();
        }
        Map<Sentinel.Vote, Integer> counts = new HashMap<>();
        voters().forEach(sentinel -> sentinel.votes().forEach(vote -> counts.merge(vote, 1, Integer::sum)));
        counts.values().removeIf(count -> count < quorum.majority());
        return counts.entrySet().stream()
                .flatMap(entry -> led(entry.getKey(), entry.getValue()).stream())
                .max(java.util.Comparator.comparing(Voted::epoch));
    }

    /**
     * Returns the failover that a vote belongs to. A vote names no master, so it counts only if its leader announced a
     * failover of our master in that epoch.
     */
    private Optional<Voted> led(Sentinel.Vote vote, int by) {
        if (!quorum.members().contains(vote.leader())) {
            return Optional.empty();
        }
        return Optional.ofNullable(heard.get(vote.leader()))
                .flatMap(Sentinel::attempt)
                .filter(attempt -> attempt.epoch().equals(vote.epoch()) && !attempt.given())
                .map(attempt -> new Voted(vote.leader(), vote.epoch(), attempt.replica(), by));
    }

    /** Returns true if the backend has told its role a moment ago. */
    boolean hasRole(Endpoint backend) {
        return roles.fresh(backend).isPresent();
    }

    /** Whether the backend said a moment ago that it takes writes. */
    boolean saysMaster(Endpoint backend) {
        return roles.fresh(backend).orElse(null) instanceof RedisRole.Master;
    }

    /** Returns true if the backend said a moment ago that it is a replica of the other server. */
    boolean saysReplicaOf(Endpoint backend, Endpoint other) {
        return roles.fresh(backend)
                .filter(role -> role instanceof RedisRole.Replica replica
                        && replica.of().equals(other))
                .isPresent();
    }

    /** Whether the backend said a moment ago that it has copied a primary's data and follows it. */
    boolean replicates(Endpoint backend) {
        return roles.fresh(backend).orElse(null) instanceof RedisRole.Replica replica && replica.linked();
    }

    /** Returns true if any Sentinel shows a sign of a coming failover, so that the servers must be asked more often. */
    boolean suspectsFailover() {
        return count(voters(), sentinel -> !sentinel.reply().calm()) > 0 || failingOver();
    }

    /** Returns true if a majority of the Sentinels reports a coming failover. */
    boolean failing() {
        return count(voters(), sentinel -> !sentinel.reply().calm()) >= quorum.majority()
                || (failingOver() && !settled());
    }

    /** Returns true if the Redis server has not answered ROLE for so long that it counts as gone. */
    boolean gone(Endpoint backend) {
        return roles.silent(backend, OUTLIER);
    }

    /**
     * Returns true if a majority has named the same primary for so long that a failover it voted for will not happen.
     */
    boolean settled() {
        return namedFor(OUTLIER);
    }

    /** Returns true if a majority of the Sentinels has named the same server at the same epoch for the given time. */
    boolean namedFor(Duration time) {
        return named().filter(named -> voters().stream()
                                .filter(sentinel -> sentinel.reply().names(named.address())
                                        && sentinel.reply().epoch().equals(named.epoch())
                                        && sentinel.since().isBefore(now.minus(time)))
                                .count()
                        >= quorum.majority())
                .isPresent();
    }

    private boolean failingOver() {
        return voted().filter(voted -> voted.epoch()
                        .after(named().map(Named::epoch).orElse(Epoch.ZERO).max(lastDecision.epoch())))
                .isPresent();
    }
}
