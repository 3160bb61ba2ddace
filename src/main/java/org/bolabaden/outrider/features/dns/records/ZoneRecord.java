package org.bolabaden.outrider.features.dns.records;

import java.net.InetAddress;

/**
 * One address record of a zone.
 *
 * @param id the provider's id of the record; "" if it does not exist yet
 * @param ttl in seconds
 * @param proxied whether clients come through the provider's proxy, which then sets the TTL itself
 */
public record ZoneRecord(
        String id, RecordKey key, InetAddress address, int ttl, boolean proxied, RecordOwnerComment mark) {
    /** Returns whether both records give resolvers the same response, and go on doing so. */
    boolean saysTheSame(ZoneRecord other) {
        return address.equals(other.address)
                && proxied == other.proxied
                && (proxied || ttl == other.ttl)
                && mark.preserve() == other.mark.preserve();
    }

    ZoneRecord marked(RecordOwnerComment other) {
        return new ZoneRecord(id, key, address, ttl, proxied, other);
    }

    @Override
    public String toString() {
        return key + " " + address.getHostAddress();
    }
}
