package org.bolabaden.outrider.health.sentinel;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.names.HostResolver;

/**
 * What one Sentinel has said about its readiness to replace a primary. No decision about the primary depends on it.
 *
 * @param quorum how many Sentinels must see the primary as down before this one begins a failover
 * @param replicas how many replicas it knows
 * @param peers the other Sentinels that it knows; empty if the login may not ask for them
 */
record SentinelFacts(MasterView view, int quorum, int replicas, Optional<List<Peer>> peers) {
    /**
     * Another Sentinel, as this one knows it.
     *
     * @param address the address that the other Sentinel announces
     * @param down whether this Sentinel gets no answer there
     */
    record Peer(SentinelId id, Endpoint address, boolean down) {}

    /**
     * Reads the answers of one Sentinel.
     *
     * @param master the fields of {@code SENTINEL MASTER}
     * @param others the fields of each entry of {@code SENTINEL SENTINELS}
     */
    static SentinelFacts of(MasterView view, Map<String, String> master, Optional<List<Map<String, String>>> others) {
        return new SentinelFacts(
                view, number(master, "quorum"), number(master, "num-slaves"), others.map(SentinelFacts::peers));
    }

    private static int number(Map<String, String> fields, String name) {
        String value = fields.getOrDefault(name, "");
        return ReplyParser.isNumber(value) && value.length() <= 9 ? Integer.parseInt(value) : 0;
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

    /** Returns these facts with the addresses spelled as in the registry. */
    SentinelFacts canonical(TrackedMaster about, HostResolver names) {
        UnaryOperator<Peer> spelled =
                peer -> new Peer(peer.id(), names.canonical(peer.address(), about.sentinels()), peer.down());
        return new SentinelFacts(
                about.canonical(view, names),
                quorum,
                replicas,
                peers.map(all -> all.stream().map(spelled).toList()));
    }
}
