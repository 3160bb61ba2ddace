package org.bolabaden.outrider.features.dns.update;

import java.net.InetAddress;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.settings.DnsSettings;
import org.bolabaden.outrider.core.config.settings.DnsSettings.RecordType;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.dns.records.DesiredRecord;
import org.bolabaden.outrider.features.dns.records.DesiredRecords;
import org.bolabaden.outrider.features.dns.records.RecordKey;

/**
 * The current input from which this node's desired records follow.
 *
 * @param drained whether this node is drained
 * @param edge why this node's proxies count as dead; empty if they do not
 * @param unserved for each affected record name, why this node cannot serve it: it has no usable certificate, or was
 *     removed
 * @param dead the peers whose records may be deleted
 */
record DesiredRecordsInput(boolean drained, Optional<String> edge, Map<String, String> unserved, Set<String> dead) {
    DesiredRecordsInput {
        dead = Set.copyOf(dead);
    }

    /** Returns the peers that have been dead for long enough to lose their records. */
    static Set<String> dead(DnsSettings settings, Map<NodeName, Instant> deadSince, Instant now) {
        Optional<Instant> before = settings.withdrawal().deadPeersAfter().map(now::minus);
        return deadSince.entrySet().stream()
                .filter(peer ->
                        before.filter(limit -> !peer.getValue().isAfter(limit)).isPresent())
                .map(peer -> peer.getKey().value())
                .collect(Collectors.toUnmodifiableSet());
    }

    /** Returns why this node's records should be withdrawn, or empty if they should be published. */
    Optional<String> withdrawal(DnsSettings settings) {
        if (drained && settings.withdrawal().onDrain()) {
            return Optional.of("this node is drained");
        }
        return edge.map(why -> "this node's proxies do not answer: " + why);
    }

    /** Returns this node's desired records. */
    DesiredRecords desired(String node, DnsSettings settings, Map<RecordType, DesiredRecord> addresses) {
        Map<RecordKey, DesiredRecord> records = new HashMap<>();
        for (String name : settings.names()) {
            for (RecordType type : RecordType.values()) {
                records.put(new RecordKey(name, type), wish(name, type, settings, addresses));
            }
        }
        return new DesiredRecords(
                node, records, (int) settings.ttl().toSeconds(), settings.proxied(), settings.adopt(), dead);
    }

    private DesiredRecord wish(
            String name, RecordType type, DnsSettings settings, Map<RecordType, DesiredRecord> addresses) {
        if (!settings.types().contains(type)) {
            return new DesiredRecord.Withdrawn(Optional.empty(), "dns.types has no " + type);
        }
        DesiredRecord found = addresses.getOrDefault(
                type, new DesiredRecord.Unknown("this node's public address has not been looked up yet"));
        Optional<InetAddress> address =
                found instanceof DesiredRecord.Present known ? Optional.of(known.address()) : Optional.empty();
        return withdrawal(settings)
                .or(() -> Optional.ofNullable(unserved.get(name)))
                .<DesiredRecord>map(why -> new DesiredRecord.Withdrawn(address, why))
                .orElse(found);
    }
}
