package org.bolabaden.outrider.features.dns.update;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.Update;

/**
 * One zone at its primary, with the key that signs every message. The key also selects the view, if the server has
 * several.
 */
record DynamicUpdateClient(NameServerClient server, String zone, Optional<TsigKey> key) {

    /** Returns the records of that type with which the server answers for the name, also from a wildcard. */
    List<Record> query(String name, int type) throws IOException {
        return DnsRecords.answers(server.query(name, type, key), name, type);
    }

    /** Returns all records of the response, among which may be aliases. */
    List<Record> answers(String name, int type) throws IOException {
        return server.query(name, type, key).getSection(Section.ANSWER);
    }

    /** Begins an update of the zone. */
    Update begin() throws IOException {
        return new Update(DnsRecords.name(zone));
    }

    /**
     * Makes the changes in one step. Returns false, and changes nothing, if a prerequisite is not met.
     *
     * @throws IOException if the server refuses the update
     */
    boolean update(Update update) throws IOException {
        int rcode = server.update(update, key);
        if (rcode != 0 && !Rfc2136Zone.UNMET.contains(rcode)) {
            throw new IOException(NameServerClient.describe(rcode));
        }
        return rcode == 0;
    }
}
