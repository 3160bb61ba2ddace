package org.bolabaden.outrider.features.dns.update;

import java.io.IOException;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.bolabaden.outrider.core.config.settings.DnsSettings.RecordType;
import org.bolabaden.outrider.core.config.settings.DnsSettings.Rfc2136;
import org.bolabaden.outrider.features.dns.records.RecordKey;
import org.bolabaden.outrider.features.dns.records.RecordOwnerComment;
import org.bolabaden.outrider.features.dns.records.ZoneChange;
import org.bolabaden.outrider.features.dns.records.ZoneRecord;
import org.xbill.DNS.Message;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Type;
import org.xbill.DNS.Update;

/**
 * A zone on a name server that accepts dynamic updates. Its records have no comments, so the owner marks are TXT
 * records beside the name: {@code _outrider.www.example.org TXT "outrider node=node1 203.0.113.5"}, or at
 * {@code _outrider._wildcard} for a wildcard. A record and its mark are changed in one atomic update, which requires
 * that both sets are exactly as they were read.
 */
final class Rfc2136Zone implements DnsZoneClient {
    private static final String MARKS = "_outrider.";
    private static final int MAX_TEXT = 255;

    /** The response codes that mean that a prerequisite of an update was not met. */
    static final Set<Integer> UNMET = Set.of(Rcode.NXDOMAIN, Rcode.YXDOMAIN, Rcode.YXRRSET, Rcode.NXRRSET);

    private final Rfc2136 settings;
    private final int markTtl;
    private final NameServerClient server;
    private final Set<String> aliases = new HashSet<>();
    private final Map<String, Sets> read = new HashMap<>();

    /** The records of a name as they were last read: addresses of both types, and owner marks. */
    private record Sets(List<Record> a, List<Record> aaaa, List<Record> marks) {
        List<Record> of(RecordType type) {
            return switch (type) {
                case A -> a;
                case AAAA -> aaaa;
            };
        }
    }

    Rfc2136Zone(Rfc2136 settings, int markTtl) {
        this.settings = settings;
        this.markTtl = markTtl;
        this.server = new NameServerClient(settings.server());
    }

    @Override
    public List<ZoneRecord> records(List<String> names) throws ZoneException {
        List<ZoneRecord> records = new ArrayList<>();
        read.clear();
        aliases.clear();
        try {
            Optional<TsigKey> key = key();
            for (String name : names) {
                if (!own(name, Type.CNAME, any -> false, key).isEmpty()) {
                    aliases.add(name);
                    continue;
                }
                List<Record> marks = own(
                        marks(name),
                        Type.TXT,
                        text -> RecordOwnerComment.read(DnsRecords.text(text))
                                .node()
                                .isPresent(),
                        key);
                Sets sets = new Sets(
                        own(name, Type.A, any -> !marks.isEmpty(), key),
                        own(name, Type.AAAA, any -> !marks.isEmpty(), key),
                        marks);
                read.put(name, sets);
                for (RecordType type : RecordType.values()) {
                    for (Record record : sets.of(type)) {
                        records.add(record(new RecordKey(name, type), record, marks));
                    }
                }
            }
        } catch (IOException silent) {
            throw failure(silent);
        }
        return List.copyOf(records);
    }

    @Override
    public Set<String> aliases() {
        return aliases;
    }

    private Optional<TsigKey> key() throws IOException {
        return settings.keyFile().isPresent()
                ? Optional.of(TsigKey.read(settings.keyFile().get()))
                : Optional.empty();
    }

    private ZoneException failure(IOException cause) {
        return ZoneException.because("name server " + settings.server() + ": " + cause.getMessage());
    }

    private List<Record> query(String name, int type, Optional<TsigKey> key) throws IOException {
        Message response = server.query(name, type, key);
        if (response.getRcode() != 0 && response.getRcode() != Rcode.NXDOMAIN) {
            throw new IOException(NameServerClient.describe(response.getRcode()));
        }

        return DnsRecords.answers(response, name, type);
    }

    /**
     * Returns the name's own records, without those that a wildcard supplies. Only an update's prerequisite can tell
     * them apart, and it is skipped if a record is certainly the name's own.
     */
    private List<Record> own(String name, int type, Predicate<Record> certain, Optional<TsigKey> key)
            throws IOException {
        List<Record> found = query(name, type, key);
        if (found.isEmpty()
                || found.stream().anyMatch(certain)
                || name.equals("*." + settings.zone())
                || name.equals(settings.zone())) {
            return found;
        }
        Update exists = new Update(DnsRecords.name(settings.zone()));
        exists.present(DnsRecords.name(name), type);
        int rcode = server.update(exists, key);
        if (rcode == 0) {
            return found;
        }
        if (UNMET.contains(rcode)) {
            return List.of();
        }
        throw new IOException(NameServerClient.describe(rcode));
    }

    private static ZoneRecord record(RecordKey key, Record record, List<Record> marks) throws IOException {
        InetAddress address = DnsRecords.address(record);
        RecordOwnerComment mark = marks.stream()
                .map(DnsRecords::text)
                .filter(text -> text.endsWith(" " + address.getHostAddress()))
                .sorted()
                .map(text -> RecordOwnerComment.read(text.substring(0, text.lastIndexOf(' '))))
                .filter(one -> one.node().isPresent())
                .findFirst()
                .orElse(RecordOwnerComment.NONE);
        return new ZoneRecord(address.getHostAddress(), key, address, (int) record.getTTL(), false, mark);
    }

    private static String marks(String name) {
        return MARKS + (name.startsWith("*.") ? "_wildcard." + name.substring(2) : name);
    }

    @Override
    public void apply(ZoneChange change) throws ZoneException {
        RecordKey set = change.record().key();
        // An update requires the name's records to be exactly as last read. So forget them here: a second change to
        // this name must read the zone again.
        Sets before = read.remove(set.name());
        if (before == null) {
            throw ZoneException.conflict("this node has just changed the name's records,"
                    + " and must read the zone again before the next change");
        }
        try {
            Update update = new Update(DnsRecords.name(settings.zone()));
            require(update, set.name(), DnsRecords.type(set.type()), before.of(set.type()));
            require(update, marks(set.name()), Type.TXT, before.marks());
            switch (change) {
                case ZoneChange.Create create -> add(update, create.record());
                case ZoneChange.Update replace -> {
                    remove(update, replace.before());
                    add(update, replace.record());
                }
                case ZoneChange.Delete delete -> remove(update, delete.record());
            }
            int rcode = server.update(update, key());
            if (UNMET.contains(rcode)) {
                throw ZoneException.conflict(
                        "name server " + settings.server() + ": another node changed the zone at the same time");
            }
            if (rcode != 0) {
                throw new IOException(NameServerClient.describe(rcode));
            }
        } catch (IOException silent) {
            throw failure(silent);
        }
    }

    private static void require(Update update, String name, int type, List<Record> set) throws IOException {
        if (set.isEmpty()) {
            update.absent(DnsRecords.name(name), type);
        }
        set.forEach(record -> update.present(DnsRecords.withoutTtl(record)));
    }

    private void add(Update update, ZoneRecord record) throws IOException, ZoneException {
        update.add(DnsRecords.address(record.key().name(), record.address(), record.ttl()));
        update.add(DnsRecords.text(marks(record.key().name()), text(record), markTtl));
    }

    private static void remove(Update update, ZoneRecord record) throws IOException, ZoneException {
        update.delete(DnsRecords.address(record.key().name(), record.address(), 0));
        if (record.mark().node().isPresent()) {
            update.delete(DnsRecords.text(marks(record.key().name()), text(record), 0));
        }
    }

    private static String text(ZoneRecord record) throws ZoneException {
        String text = record.mark().text() + " " + record.address().getHostAddress();
        if (text.length() > MAX_TEXT) {
            throw ZoneException.because(
                    "this node's name is too long for the tag of a DNS record, expected one of at most 190 characters");
        }
        return text;
    }

    @Override
    public String toString() {
        return "rfc2136, zone " + settings.zone() + " at " + settings.server();
    }
}
