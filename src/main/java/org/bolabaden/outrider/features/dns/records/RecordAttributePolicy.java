package org.bolabaden.outrider.features.dns.records;

import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides the TTL, the proxying and the comment of this node's records.
 *
 * <p>They follow watcher.yaml, unless the user has set up the name's records by hand. An adopted record keeps its
 * settings, and says so by {@link RecordOwnerComment#preserve}. Records beside it get the same settings and the same
 * mark, so that the settings outlast the adopted record. Such a record's proxy is never switched off, since it may be
 * the name's firewall and access control.
 *
 * @param observed all address records that were read
 */
record RecordAttributePolicy(DesiredRecords desired, List<ZoneRecord> observed) {
    /**
     * Returns the record to create. It takes the note of this node's record with an earlier address, which it replaces.
     */
    ZoneRecord created(RecordKey key, InetAddress address) {
        List<ZoneRecord> models = models(key).toList();
        int ttl = models.stream()
                .filter(model -> model.key().equals(key))
                .findFirst()
                .map(ZoneRecord::ttl)
                .orElse(desired.ttl());
        String note = observed.stream()
                .filter(record -> record.key().equals(key) && record.mark().isOf(desired.node()))
                .findFirst()
                .map(record -> record.mark().note())
                .orElse("");
        boolean proxied = desired.proxied() || models.stream().anyMatch(ZoneRecord::proxied);
        return new ZoneRecord("", key, address, ttl, proxied, mark(!models.isEmpty(), note));
    }

    /** Returns an existing record as it should be: this node's, not leaving, and with that address. */
    ZoneRecord corrected(ZoneRecord record, InetAddress address) {
        RecordOwnerComment own = mark(true, record.mark().note());
        if (isUsers(record)) {
            return new ZoneRecord(
                    record.id(), record.key(), address, record.ttl(), record.proxied() || desired.proxied(), own);
        }
        List<ZoneRecord> models = models(record.key())
                .filter(model -> model.proxied() || model.mark().preserve())
                .toList();
        boolean proxied = desired.proxied() || models.stream().anyMatch(ZoneRecord::proxied);
        return models.isEmpty()
                ? new ZoneRecord(record.id(), record.key(), address, desired.ttl(), proxied, mark(false, own.note()))
                : new ZoneRecord(record.id(), record.key(), address, record.ttl(), proxied, own);
    }

    /**
     * Returns the records with the user's settings that count for that set. Proxying is of the whole name, and a TTL of
     * one set.
     */
    private Stream<ZoneRecord> models(RecordKey key) {
        return observed.stream()
                .filter(record -> record.key().name().equals(key.name()) && isUsers(record))
                .filter(record -> record.proxied() || record.key().equals(key));
    }

    private static boolean isUsers(ZoneRecord record) {
        return record.mark().node().isEmpty() || record.mark().preserve();
    }

    private RecordOwnerComment mark(boolean preserve, String note) {
        return new RecordOwnerComment(Optional.of(desired.node()), false, preserve, note);
    }
}
