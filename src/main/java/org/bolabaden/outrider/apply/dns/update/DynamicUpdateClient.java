package org.bolabaden.outrider.apply.dns.update;

import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * One zone at its primary, with the key that signs every message. The key also selects the view, if the server has
 * several.
 */
record DynamicUpdateClient(NameServerClient server, String zone, Optional<TsigKey> key) {

    /** Returns the records of that type with which the server answers for the name, also from a wildcard. */
    List<DnsResourceRecord> query(String name, int type) throws IOException {
        return answers(name, type).stream()
                .filter(record -> record.type() == type && record.name().equals(name))
                .toList();
    }

    /** Returns all records of the response, among which may be aliases. */
    List<DnsResourceRecord> answers(String name, int type) throws IOException {
        return server.query(name, type, key).answers();
    }

    /**
     * Makes the changes in one step. Returns false, and changes nothing, if a prerequisite is not met.
     *
     * @throws IOException if the server refuses the update
     */
    boolean update(List<DnsResourceRecord> prerequisites, List<DnsResourceRecord> changes) throws IOException {
        int rcode = server.update(zone, prerequisites, changes, key).rcode();
        if (rcode != 0 && !Rfc2136Zone.UNMET.contains(rcode)) {
            throw new IOException(NameServerClient.describe(rcode));
        }
        return rcode == 0;
    }
}
