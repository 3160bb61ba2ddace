package org.bolabaden.outrider.apply.dns.update;

import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** Builds DNS queries and updates (RFC 2136), and parses the responses. */
final class DnsMessageCodec {
    private static final int UPDATE = 5 << 11;
    private static final int AUTHORITATIVE = 1 << 10;
    private static final int HEADER = 12;
    private static final int FIRST_COUNT = 4;

    private DnsMessageCodec() {}

    /** Builds a query for the records of a name and type, to be sent to the zone's own server. */
    static byte[] query(int id, String name, int type) {
        return message(id, 0, name, type, List.of(), List.of());
    }

    /**
     * Builds an atomic update of a zone.
     *
     * @param prerequisites the prerequisites that must hold in the zone
     * @param changes the records to add and remove
     */
    static byte[] update(int id, String zone, List<DnsResourceRecord> prerequisites, List<DnsResourceRecord> changes) {
        return message(id, UPDATE, zone, DnsResourceRecord.SOA, prerequisites, changes);
    }

    private static byte[] message(
            int id, int flags, String name, int type, List<DnsResourceRecord> second, List<DnsResourceRecord> third) {
        DnsWireFormat out =
                new DnsWireFormat().u16(id).u16(flags).u16(1).u16(second.size()).u16(third.size());
        out.u16(0).name(name).u16(type).u16(DnsResourceRecord.IN);
        second.forEach(record -> record.write(out));
        third.forEach(record -> record.write(out));
        return out.toBytes();
    }

    /**
     * A name server's response.
     *
     * @param rcode the response code; 0 means success
     * @param authoritative whether the server has the zone of the name; false for a referral
     * @param answers the records of the answer section
     * @param tsig the signature; empty if there is none
     * @param unsigned the message without its signature, as it was signed
     */
    record Response(
            int id,
            int rcode,
            boolean authoritative,
            List<DnsResourceRecord> answers,
            List<DnsResourceRecord> tsig,
            ImmutableByteArray unsigned) {}

    /** Parses a name server's response. */
    static Response read(byte[] message) throws IOException {
        try {
            ByteBuffer in = ByteBuffer.wrap(message);
            int id = in.getShort() & 0xffff;
            int flags = in.getShort() & 0xffff;
            int[] counts = new int[FIRST_COUNT];
            for (int section = 0; section < counts.length; section++) {
                counts[section] = in.getShort() & 0xffff;
            }
            for (int question = 0; question < counts[0]; question++) {
                DnsWireFormat.name(in);
                in.getInt();
            }
            List<DnsResourceRecord> answers = new ArrayList<>();
            List<DnsResourceRecord> tsig = new ArrayList<>();
            int end = message.length;
            for (int section = 1; section < counts.length; section++) {
                for (int i = 0; i < counts[section]; i++) {
                    int start = in.position();
                    DnsResourceRecord record = record(in);
                    if (record.type() == DnsResourceRecord.TSIG) {
                        tsig.add(record);
                        end = start;
                    } else if (section == 1) {
                        answers.add(record);
                    }
                }
            }
            return new Response(
                    id,
                    flags & 0xf,
                    (flags & AUTHORITATIVE) != 0,
                    answers,
                    tsig,
                    ImmutableByteArray.of(unsigned(message, end, tsig.size())));
        } catch (BufferUnderflowException | IllegalArgumentException cut) {
            throw new IOException("the DNS response is truncated", cut);
        }
    }

    private static DnsResourceRecord record(ByteBuffer in) throws IOException {
        String name = DnsWireFormat.name(in);
        int type = in.getShort() & 0xffff;
        int rrClass = in.getShort() & 0xffff;
        long ttl = in.getInt() & 0xffffffffL;
        byte[] data = new byte[in.getShort() & 0xffff];
        if (type == DnsResourceRecord.NS && data.length > 0) {
            // An NS record's name may use compression pointers into the message, so it is expanded and kept as text.
            int end = in.position() + data.length;
            ImmutableByteArray server =
                    DnsResourceRecord.text(name, DnsWireFormat.name(in), ttl).data();
            in.position(end);
            return new DnsResourceRecord(name, type, rrClass, ttl, server);
        }
        in.get(data);
        return new DnsResourceRecord(name, type, rrClass, ttl, ImmutableByteArray.of(data));
    }

    private static byte[] unsigned(byte[] message, int end, int signatures) {
        byte[] copy = java.util.Arrays.copyOf(message, end);
        ByteBuffer header = ByteBuffer.wrap(copy);
        int additional = header.getShort(HEADER - 2) & 0xffff;
        header.putShort(HEADER - 2, (short) (additional - signatures));
        return copy;
    }
}
