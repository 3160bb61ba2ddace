package org.bolabaden.outrider.features.dns.update;

import java.io.IOException;
import java.net.InetAddress;
import java.util.List;
import org.bolabaden.outrider.core.config.settings.DnsSettings.RecordType;
import org.xbill.DNS.CNAMERecord;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.TXTRecord;
import org.xbill.DNS.Type;

/** Converts between dnsjava's records and Outrider's names, which have no trailing dot. */
final class DnsRecords {
    private DnsRecords() {}

    static Name name(String name) throws IOException {
        return Name.fromString(name, Name.root);
    }

    static int type(RecordType type) {
        return switch (type) {
            case A -> Type.A;
            case AAAA -> Type.AAAA;
        };
    }

    static Record address(String name, InetAddress address, long ttl) throws IOException {
        return Record.newRecord(name(name), type(RecordType.of(address)), DClass.IN, ttl, address.getAddress());
    }

    /** Returns the address of an A or AAAA record. */
    static InetAddress address(Record record) throws IOException {
        return InetAddress.getByAddress(record.rdataToWireCanonical());
    }

    /** Returns a TXT record. The text must fit into one string of 255 bytes. */
    static Record text(String name, String text, long ttl) throws IOException {
        return new TXTRecord(name(name), DClass.IN, ttl, text);
    }

    /** Returns the text of a TXT record; empty for another record. */
    static String text(Record record) {
        return record instanceof TXTRecord text ? String.join("", text.getStrings()) : "";
    }

    static Record alias(String name, String target, long ttl) throws IOException {
        return new CNAMERecord(name(name), DClass.IN, ttl, name(target));
    }

    /** Returns the record as an update's prerequisite has it (RFC 2136, 2.4.2). */
    static Record withoutTtl(Record record) {
        return Record.newRecord(record.getName(), record.getType(), DClass.IN, 0, record.rdataToWireCanonical());
    }

    /** Returns the answers of that name and type. */
    static List<Record> answers(Message response, String name, int type) throws IOException {
        Name asked = name(name);
        return response.getSection(Section.ANSWER).stream()
                .filter(record -> record.getType() == type && record.getName().equals(asked))
                .toList();
    }
}
