package org.bolabaden.outrider.core.health.sentinel.sessions;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.health.sentinel.decision.TrackedService;
import org.bolabaden.outrider.core.health.sentinel.replies.ReplyParser;
import org.bolabaden.outrider.core.health.sentinel.replies.SentinelId;
import org.bolabaden.outrider.core.health.sentinel.replies.SentinelMasterReply;
import org.bolabaden.outrider.core.health.sentinel.replies.SentinelReplicaReply;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.names.HostResolver;

/**
 * What one Sentinel has said about its readiness to replace a primary. No decision about the primary depends on it.
 *
 * @param quorum how many Sentinels must see the primary as down before this one begins a failover
 * @param replicas how many replicas it knows
 * @param peers the other Sentinels that it knows; empty if the login may not ask for them
 * @param watched those of its replicas that it lists; none if the login may not ask for them
 */
public record SentinelFailoverReadiness(
        SentinelMasterReply reply,
        int quorum,
        int replicas,
        Optional<List<Peer>> peers,
        List<SentinelReplicaReply> watched,
        Timers timers) {

    // A Sentinel pings the primary every second.
    private static final long MISSED_MILLIS = 3_000;

    /**
     * What the Sentinel waits for before it acts.
     *
     * @param tilt whether it is in TILT mode, in which it calls no server down and begins no failover
     * @param missesPrimary whether its last pings of the primary got no valid reply
     */
    public record Timers(boolean tilt, boolean missesPrimary, long downAfterMillis, long failoverTimeoutMillis) {}

    /**
     * Another Sentinel, as this one knows it.
     *
     * @param address the address that the other Sentinel announces
     * @param down whether this Sentinel gets no response there
     */
    public record Peer(SentinelId id, Endpoint address, boolean down) {}

    /**
     * Reads the responses of one Sentinel.
     *
     * @param master the fields of {@code SENTINEL MASTER}
     * @param others the fields of each entry of {@code SENTINEL SENTINELS}
     * @param replicas the fields of each entry of {@code SENTINEL REPLICAS}
     */
    public static SentinelFailoverReadiness of(
            SentinelMasterReply reply,
            Map<String, String> master,
            Optional<List<Map<String, String>>> others,
            List<Map<String, String>> replicas,
            boolean tilt) {
        return new SentinelFailoverReadiness(
                reply,
                count(master, "quorum"),
                count(master, "num-slaves"),
                others.map(SentinelFailoverReadiness::peers),
                replicas.stream()
                        .flatMap(fields -> SentinelReplicaReply.parse(fields, master).stream())
                        .sorted(Comparator.comparing(SentinelReplicaReply::address))
                        .toList(),
                new Timers(
                        tilt,
                        ReplyParser.number(master, "last-ok-ping-reply") > MISSED_MILLIS,
                        ReplyParser.number(master, "down-after-milliseconds"),
                        ReplyParser.number(master, "failover-timeout")));
    }

    private static int count(Map<String, String> fields, String name) {
        return Math.clamp(ReplyParser.number(fields, name), 0, Integer.MAX_VALUE);
    }

    public boolean callsPrimaryDown() {
        return reply.flags().contains(SentinelMasterReply.Flag.SUBJECTIVELY_DOWN);
    }

    /** Returns true if the Sentinel calls the primary down, or will when its timers allow. */
    public boolean lacksPrimary() {
        return callsPrimaryDown() || timers.missesPrimary();
    }

    private static List<Peer> peers(List<Map<String, String>> others) {
        Set<String> down = others.stream()
                .filter(fields -> fields.getOrDefault("flags", "").contains("s_down"))
                .map(fields -> fields.getOrDefault("runid", ""))
                .collect(Collectors.toSet());
        return ReplyParser.others(others).entrySet().stream()
                .map(other -> new Peer(
                        other.getKey(),
                        other.getValue(),
                        down.contains(other.getKey().value())))
                .sorted(Comparator.comparing(Peer::address))
                .toList();
    }

    /** Returns this readiness with the addresses spelled as in the registry. */
    SentinelFailoverReadiness canonical(TrackedService tracked, HostResolver resolver) {
        UnaryOperator<Peer> spelled =
                peer -> new Peer(peer.id(), resolver.canonical(peer.address(), tracked.sentinels()), peer.down());
        return new SentinelFailoverReadiness(
                tracked.canonical(reply, resolver),
                quorum,
                replicas,
                peers.map(all -> all.stream().map(spelled).toList()),
                watched.stream()
                        .map(replica -> new SentinelReplicaReply(
                                resolver.canonical(
                                        replica.address(), tracked.listed().keySet()),
                                replica.flaw()))
                        .toList(),
                timers);
    }
}
