package org.bolabaden.outrider.apply.dns.update;

import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.bolabaden.outrider.apply.dns.RecordKey;
import org.bolabaden.outrider.apply.dns.RecordOwnerComment;
import org.bolabaden.outrider.apply.dns.ZoneChange;
import org.bolabaden.outrider.apply.dns.ZoneRecord;
import org.bolabaden.outrider.config.registry.settings.DnsSettings.RecordType;
import org.bolabaden.outrider.config.registry.settings.DnsSettings.Rfc2136;

/**
 * A zone on a name server that accepts dynamic updates. Its records have no comments, so the owner marks are TXT
 * records beside the name: {@code _outrider.www.example.org TXT "outrider node=node1 203.0.113.5"}, or at
 * {@code _outrider._wildcard} for a wildcard. A record and its mark are changed in one atomic update, which requires
 * that both sets are exactly as they were read.
 */
final class Rfc2136Zone implements DnsZoneClient {
    private static final String MARKS = "_outrider.";
    private static final int MAX_TEXT = 255;
    private static final int NXDOMAIN = 3;
    private static final int NXRRSET = 8;
    /** The response codes that mean that a prerequisite of an update was not met. */
    static final Set<Integer> UNMET = Set.of(NXDOMAIN, 6, 7, NXRRSET);

    private final Rfc2136 settings;
    private final int markTtl;
    private final NameServerClient server;
    private final Set<String> aliases = new HashSet<>();
    private final Map<String, Sets> read = new HashMap<>();

    /** The records of a name as they were last read: addresses of both types, and owner marks. */
    private record Sets(List<DnsResourceRecord> a, List<DnsResourceRecord> aaaa, List<DnsResourceRecord> marks) {
        List<DnsResourceRecord> of(RecordType type) {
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
                if (!own(name, DnsResourceRecord.CNAME, any -> false, key).isEmpty()) {
                    aliases.add(name);
                    continue;
                }
                List<DnsResourceRecord> marks = own(
                        marks(name),
                        DnsResourceRecord.TXT,
                        text -> RecordOwnerComment.read(text.text()).node().isPresent(),
                        key);
                Sets sets = new Sets(
                        own(name, DnsResourceRecord.A, any -> !marks.isEmpty(), key),
                        own(name, DnsResourceRecord.AAAA, any -> !marks.isEmpty(), key),
                        marks);
                read.put(name, sets);
                for (RecordType type : RecordType.values()) {
                    for (DnsResourceRecord record : sets.of(type)) {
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

    private List<DnsResourceRecord> query(String name, int type, Optional<TsigKey> key) throws IOException {
        DnsMessageCodec.Response response = server.query(name, type, key);
        if (response.rcode() != 0 && response.rcode() != NXDOMAIN) {
            throw new IOException(NameServerClient.describe(response.rcode()));
        }

        return response.answers().stream()
                .filter(record -> record.type() == type && record.name().equals(name))
                .toList();
    }

    /**
     * Returns the name's own records, without those that a wildcard supplies. Only an update's prerequisite can tell
     * them apart, and it is skipped if a record is certainly the name's own.
     */
    private List<DnsResourceRecord> own(
            String name, int type, Predicate<DnsResourceRecord> certain, Optional<TsigKey> key) throws IOException {
        List<DnsResourceRecord> found = query(name, type, key);
        if (found.isEmpty()
                || found.stream().anyMatch(certain)
                || name.equals("*." + settings.zone())
                || name.equals(settings.zone())) {
            return found;
        }
        int rcode = server.update(settings.zone(), List.of(DnsResourceRecord.required(name, type)), List.of(), key)
                .rcode();
        if (rcode == 0) {
            return found;
        }
        if (UNMET.contains(rcode)) {
            return List.of();
        }
        throw new IOException(NameServerClient.describe(rcode));
    }

    private static ZoneRecord record(RecordKey key, DnsResourceRecord record, List<DnsResourceRecord> marks)
            throws IOException {
        try {
            InetAddress address = InetAddress.getByAddress(record.data().array());
            RecordOwnerComment mark = marks.stream()
                    .map(DnsResourceRecord::text)
                    .filter(text -> text.endsWith(" " + address.getHostAddress()))
                    .sorted()
                    .map(text -> RecordOwnerComment.read(text.substring(0, text.lastIndexOf(' '))))
                    .filter(one -> one.node().isPresent())
                    .findFirst()
                    .orElse(RecordOwnerComment.NONE);
            return new ZoneRecord(address.getHostAddress(), key, address, (int) record.ttl(), false, mark);
        } catch (UnknownHostException odd) {
            throw new IOException(
                    "the DNS response is malformed: an IP address has "
                            + record.data().array().length + " bytes, expected 4 or 16",
                    odd);
        }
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
        List<DnsResourceRecord> prerequisites = new ArrayList<>();
        require(prerequisites, set.name(), DnsResourceRecord.type(set.type()), before.of(set.type()));
        require(prerequisites, marks(set.name()), DnsResourceRecord.TXT, before.marks());
        try {
            int rcode = server.update(settings.zone(), prerequisites, changes(change), key())
                    .rcode();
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

    private static void require(
            List<DnsResourceRecord> prerequisites, String name, int type, List<DnsResourceRecord> set) {
        if (set.isEmpty()) {
            prerequisites.add(DnsResourceRecord.absent(name, type));
        }
        set.forEach(record -> prerequisites.add(record.required()));
    }

    private List<DnsResourceRecord> changes(ZoneChange change) throws ZoneException {
        List<DnsResourceRecord> changes = new ArrayList<>();
        switch (change) {
            case ZoneChange.Create create -> add(changes, create.record());
            case ZoneChange.Update update -> {
                remove(changes, update.before());
                add(changes, update.record());
            }
            case ZoneChange.Delete delete -> remove(changes, delete.record());
        }
        return changes;
    }

    private void add(List<DnsResourceRecord> changes, ZoneRecord record) throws ZoneException {
        changes.add(DnsResourceRecord.address(record.key().name(), record.address(), record.ttl()));
        changes.add(DnsResourceRecord.text(marks(record.key().name()), text(record), markTtl));
    }

    private void remove(List<DnsResourceRecord> changes, ZoneRecord record) throws ZoneException {
        changes.add(DnsResourceRecord.address(record.key().name(), record.address(), 0)
                .removed());
        if (record.mark().node().isPresent()) {
            changes.add(DnsResourceRecord.text(marks(record.key().name()), text(record), 0)
                    .removed());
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
