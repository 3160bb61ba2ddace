package org.bolabaden.outrider.apply.dns.update;

import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.bolabaden.outrider.config.registry.settings.DnsSettings.RecordType;

/**
 * A resource record in a DNS message; in an update its class says what is meant (RFC 2136, 2.4 and 2.5).
 *
 * @param rrClass {@link #IN}, {@link #NONE} or {@link #ANY}
 */
record DnsResourceRecord(String name, int type, int rrClass, long ttl, ImmutableByteArray data) {
    static final int A = 1;
    static final int NS = 2;
    static final int CNAME = 5;
    static final int SOA = 6;
    static final int MX = 15;
    static final int TXT = 16;
    static final int AAAA = 28;
    static final int TSIG = 250;
    static final int IN = 1;
    static final int NONE = 254;
    static final int ANY = 255;

    private static final ImmutableByteArray NOTHING = new ImmutableByteArray("");

    static int type(RecordType type) {
        return switch (type) {
            case A -> A;
            case AAAA -> AAAA;
        };
    }

    static DnsResourceRecord address(String name, InetAddress address, long ttl) {
        return new DnsResourceRecord(
                name, type(RecordType.of(address)), IN, ttl, ImmutableByteArray.of(address.getAddress()));
    }

    /** Returns a TXT record. The text must fit into one string of 255 bytes. */
    static DnsResourceRecord text(String name, String text, long ttl) {
        byte[] bytes = text.getBytes(StandardCharsets.US_ASCII);
        return new DnsResourceRecord(
                name,
                TXT,
                IN,
                ttl,
                ImmutableByteArray.of(
                        new DnsWireFormat().u8(bytes.length).bytes(bytes).toBytes()));
    }

    static DnsResourceRecord alias(String name, String target, long ttl) {
        return new DnsResourceRecord(
                name,
                CNAME,
                IN,
                ttl,
                ImmutableByteArray.of(new DnsWireFormat().name(target).toBytes()));
    }

    /** Returns the update that deletes all records of this name and type. */
    static DnsResourceRecord allRemoved(String name, int type) {
        return new DnsResourceRecord(name, type, ANY, 0, NOTHING);
    }

    /** Returns the text of a TXT record. */
    String text() {
        StringBuilder text = new StringBuilder();
        ByteBuffer in = ByteBuffer.wrap(data.array());
        while (in.hasRemaining()) {
            byte[] part = new byte[Math.min(in.get() & 0xff, in.remaining())];
            in.get(part);
            text.append(new String(part, StandardCharsets.ISO_8859_1));
        }
        return text.toString();
    }

    /**
     * Returns the prerequisite that the record set consists exactly of this record and the others that are required
     * with it.
     */
    DnsResourceRecord required() {
        return new DnsResourceRecord(name, type, IN, 0, data);
    }

    /** Returns the prerequisite that a record set of this name and type exists. */
    static DnsResourceRecord required(String name, int type) {
        return new DnsResourceRecord(name, type, ANY, 0, NOTHING);
    }

    /** Returns the prerequisite that no record set of this name and type exists. */
    static DnsResourceRecord absent(String name, int type) {
        return new DnsResourceRecord(name, type, NONE, 0, NOTHING);
    }

    /** Returns the update that deletes this record. */
    DnsResourceRecord removed() {
        return new DnsResourceRecord(name, type, NONE, 0, data);
    }

    void write(DnsWireFormat out) {
        out.name(name).u16(type).u16(rrClass).u32(ttl).sized(data.array());
    }
}
