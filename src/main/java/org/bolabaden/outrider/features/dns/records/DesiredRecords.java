package org.bolabaden.outrider.features.dns.records;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The desired state of one node's records in a zone.
 *
 * @param node the node's name, with which its records are marked
 * @param records the desired record for each record set
 * @param ttl the TTL of its records, in seconds
 * @param proxied whether its records are proxied
 * @param adopt whether it takes over an unmarked record that has its address
 * @param dead the peers that a majority has seen dead for long enough, whose records may be deleted
 */
public record DesiredRecords(
        String node, Map<RecordKey, DesiredRecord> records, int ttl, boolean proxied, boolean adopt, Set<String> dead) {
    public DesiredRecords {
        records = Map.copyOf(new TreeMap<>(records));
        dead = Set.copyOf(dead);
    }
}
