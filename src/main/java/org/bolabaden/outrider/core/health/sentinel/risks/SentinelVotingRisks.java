package org.bolabaden.outrider.core.health.sentinel.risks;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.health.sentinel.decision.TrackedService;
import org.bolabaden.outrider.core.health.sentinel.replies.SentinelId;
import org.bolabaden.outrider.core.health.sentinel.sessions.SentinelFailoverReadiness;
import org.bolabaden.outrider.support.names.Endpoint;

/**
 * Finds what keeps Sentinels that answer from counting each other's votes. A failover needs a quorum that sees the
 * primary as down, and then a majority of all Sentinels that its leader knows, dead ones included. Pure.
 *
 * @param working the ids of the Sentinels that answer and monitor the master
 * @param watching what those of them say that see the primary as healthy
 */
record SentinelVotingRisks(
        TrackedService tracked,
        Endpoint primary,
        Map<Endpoint, SentinelId> working,
        Map<Endpoint, SentinelFailoverReadiness> watching) {
    /** Fewer Sentinels cannot outlast the loss of a host with any setting. */
    private static final int MIN_FOR_A_HOST = 3;

    Stream<FailoverRisk> risks() {
        Stream<FailoverRisk> unheard = watching.keySet().stream().flatMap(other -> unheard(other).stream());
        // While a configured Sentinel is missing, that is the cause of too few votes.
        return working.keySet().containsAll(tracked.sentinels()) ? Stream.concat(unheard, tooFew()) : unheard;
    }

    /** Returns why the first Sentinel that lacks this one's vote does not get it. */
    private Optional<FailoverRisk> unheard(Endpoint other) {
        return watching.entrySet().stream()
                .filter(entry -> !Objects.equals(working.get(entry.getKey()), working.get(other)))
                .flatMap(entry ->
                        entry.getValue().peers().flatMap(peers -> unheard(other, entry.getKey(), peers)).stream())
                .findFirst();
    }

    private Optional<FailoverRisk> unheard(Endpoint other, Endpoint by, List<SentinelFailoverReadiness.Peer> peers) {
        Optional<SentinelFailoverReadiness.Peer> peer = peers.stream()
                .filter(one -> one.id().equals(working.get(other)))
                .findFirst();
        if (peer.isEmpty()) {
            return Optional.of(unknown(other, by));
        }
        return peer.filter(SentinelFailoverReadiness.Peer::down)
                .map(down ->
                        down.address().equals(other) ? unreached(other, by) : misannounced(other, by, down.address()));
    }

    private FailoverRisk unknown(Endpoint other, Endpoint by) {
        return new FailoverRisk(
                "peer " + other,
                "the Sentinel at " + by + " does not know the Sentinel at " + other,
                "Sentinels find each other by the channel __sentinel__:hello of " + primary
                        + ", and each needs an address of its own",
                "Let the Sentinels' user publish and subscribe to that channel, and give each Sentinel its own announce-ip.");
    }

    private static FailoverRisk unreached(Endpoint other, Endpoint by) {
        return new FailoverRisk(
                "peer " + other,
                "the Sentinel at " + by + " does not reach the Sentinel at " + other,
                other + " answers this node, so a firewall is between the two, or their passwords differ",
                "Open " + other + " to " + by.host()
                        + " in the firewall, and give all Sentinels the same requirepass and sentinel-pass.");
    }

    private static FailoverRisk misannounced(Endpoint other, Endpoint by, Endpoint announced) {
        return new FailoverRisk(
                "peer " + other,
                "the Sentinel at " + other + " announces " + announced,
                "the Sentinel at " + by + " gets no answer at that address",
                "Send 'SENTINEL CONFIG SET announce-ip " + other.host() + "' and 'SENTINEL CONFIG SET announce-port "
                        + other.port() + "' to " + other + ".");
    }

    private Stream<FailoverRisk> tooFew() {
        int all = Set.copyOf(working.values()).size();
        int left = left(all);
        if (left <= all / 2) {
            return Stream.of(new FailoverRisk(
                    "placement",
                    "too many Sentinels of " + tracked.service() + " run on the primary's host",
                    "without " + primary.host() + ", " + left + " of " + all + " are left, which is not a majority",
                    "Run each Sentinel on a host of its own."));
        }
        return Stream.concat(
                highQuorums(all),
                watching.entrySet().stream()
                        .flatMap(entry -> deadPeers(entry.getKey(), entry.getValue(), all).stream()));
    }

    /**
     * Returns how many Sentinels can vote when the primary's host fails. A set-up that cannot outlast a host is judged
     * with it.
     */
    private int left(int all) {
        int elsewhere = (int) working.entrySet().stream()
                .filter(entry -> !entry.getKey().host().equals(primary.host()))
                .map(Map.Entry::getValue)
                .distinct()
                .count();
        return all < MIN_FOR_A_HOST || elsewhere == 0 ? all : elsewhere;
    }

    /** Sentinels are mostly set up alike, so all that have the same quorum are one risk with one remedy. */
    private Stream<FailoverRisk> highQuorums(int all) {
        Map<Integer, List<Endpoint>> byQuorum = new TreeMap<>();
        watching.forEach((sentinel, readiness) -> {
            if (readiness.quorum() > left(all)) {
                byQuorum.computeIfAbsent(readiness.quorum(), _ -> new ArrayList<>())
                        .add(sentinel);
            }
        });
        return byQuorum.entrySet().stream().map(entry -> highQuorum(entry.getKey(), entry.getValue(), all));
    }

    private FailoverRisk highQuorum(int quorum, List<Endpoint> sentinels, int all) {
        boolean one = sentinels.size() == 1;
        String list = FailoverRisk.list(sentinels);
        return new FailoverRisk(
                "quorum " + quorum,
                (one ? "the Sentinel at " + list + " has" : "the Sentinels at " + list + " have")
                        + " too high a quorum",
                (one ? "its" : "their") + " quorum is " + quorum + ", and " + voters(all),
                sentinels.stream()
                        .map(sentinel -> "Send 'SENTINEL SET " + tracked.master() + " quorum " + (all / 2 + 1) + "' to "
                                + sentinel + ".")
                        .collect(Collectors.joining(" ")));
    }

    private Optional<FailoverRisk> deadPeers(Endpoint sentinel, SentinelFailoverReadiness readiness, int all) {
        List<Endpoint> dead = readiness.peers().orElse(List.of()).stream()
                .filter(peer -> peer.down() && !working.containsValue(peer.id()))
                .map(SentinelFailoverReadiness.Peer::address)
                .toList();
        int majority = (all + dead.size()) / 2 + 1;
        if (majority <= left(all)) {
            return Optional.empty();
        }
        return Optional.of(new FailoverRisk(
                "dead " + sentinel,
                "the Sentinel at " + sentinel + " still counts Sentinels that are gone",
                "counting " + FailoverRisk.list(dead) + ", it needs " + majority + " votes, and " + voters(all),
                "Send 'SENTINEL RESET " + tracked.master() + "' to " + sentinel
                        + ". Wait 30 s before you reset another Sentinel."));
    }

    private String voters(int all) {
        return left(all) + " Sentinels can vote" + (left(all) < all ? " when the primary's host fails" : "");
    }
}
