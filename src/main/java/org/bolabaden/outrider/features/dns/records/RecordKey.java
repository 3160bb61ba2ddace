package org.bolabaden.outrider.features.dns.records;

import org.bolabaden.outrider.core.config.settings.DnsSettings.RecordType;

/**
 * Identifies a record set: all addresses of one type that a name has.
 *
 * @param name in lower case, without a trailing dot
 */
public record RecordKey(String name, RecordType type) implements Comparable<RecordKey> {
    @Override
    public int compareTo(RecordKey other) {
        int byName = name.compareTo(other.name);
        return byName != 0 ? byName : type.compareTo(other.type);
    }

    @Override
    public String toString() {
        return name + " " + type;
    }
}
