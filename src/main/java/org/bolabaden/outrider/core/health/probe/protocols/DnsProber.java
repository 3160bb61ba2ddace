package org.bolabaden.outrider.core.health.probe.protocols;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.codec.dns.DefaultDnsQuery;
import io.netty.handler.codec.dns.DefaultDnsQuestion;
import io.netty.handler.codec.dns.DefaultDnsRecordDecoder;
import io.netty.handler.codec.dns.DnsPtrRecord;
import io.netty.handler.codec.dns.DnsRawRecord;
import io.netty.handler.codec.dns.DnsRecord;
import io.netty.handler.codec.dns.DnsRecordType;
import io.netty.handler.codec.dns.DnsResponse;
import io.netty.handler.codec.dns.DnsResponseCode;
import io.netty.handler.codec.dns.DnsSection;
import io.netty.handler.codec.dns.TcpDnsQueryEncoder;
import io.netty.handler.codec.dns.TcpDnsResponseDecoder;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.bolabaden.outrider.core.config.checks.HealthCheckDefinition;
import org.bolabaden.outrider.core.health.probe.FailureReason.Kind;
import org.bolabaden.outrider.core.health.probe.ProbeResultDetails;

/**
 * Checks a DNS server with one query (RFC 1035). Netty's codec for DNS over TCP encodes the messages; a datagram is the
 * same message without the length in front.
 */
public final class DnsProber implements Prober {
    /** The failure of a DNS server that gives a wrong response; the detail says what is wrong. */
    private static final Kind ANSWER = new Kind("dns_answer");

    private static final int LENGTH_BYTES = 2;

    private final Source source;
    private final int id;
    private final EmbeddedChannel responses = new EmbeddedChannel();

    private DnsProber(Source source, int id) {
        this.source = source;
        this.id = id;
        // Buffers come from the heap and are never released, because an abandoned check has no chance to release them.
        responses.config().setAllocator(new UnpooledByteBufAllocator(false, true));
        responses.pipeline().addLast(new TcpDnsResponseDecoder());
    }

    @Override
    public NextProberAction connected(Instant now, ProbeResultDetails details) {
        return new NextProberAction.Say(source.query(id));
    }

    @Override
    public NextProberAction received(ByteBuffer bytes) {
        ByteBuf piece = Unpooled.copiedBuffer(bytes);
        try {
            responses.writeInbound(
                    source.datagrams
                            ? Unpooled.wrappedBuffer(Unpooled.copyShort(piece.readableBytes()), piece)
                            : piece);
        } catch (DecoderException garbage) {
            return new NextProberAction.Failed(Kind.PROTOCOL);
        }
        DnsResponse response = responses.readInbound();
        if (response == null) {
            return source.datagrams ? new NextProberAction.Failed(Kind.PROTOCOL) : NextProberAction.LISTEN;
        }
        try {
            if (response.id() != id) {
                // Over UDP this may be a late response to an earlier user of our port, so the check keeps listening.
                return source.datagrams ? NextProberAction.LISTEN : new NextProberAction.Failed(Kind.PROTOCOL);
            }
            return source.judge(response);
        } finally {
            response.release();
        }
    }

    /** The DNS query of a backend's checks, which differ only in their id, and the expected answer. */
    public static final class Source implements Prober.Source {
        private final boolean datagrams;
        private final byte[] query;
        private final DnsRecordType type;
        private final Optional<String> expected;

        public Source(HealthCheckDefinition.Dns check) {
            this.datagrams = check.transport() == HealthCheckDefinition.Dns.Transport.UDP;
            this.type = DnsRecordType.valueOf(check.record().name());
            this.query = encoded(new DefaultDnsQuestion(check.query(), type), datagrams);
            this.expected = check.answer();
        }

        private static byte[] encoded(DefaultDnsQuestion question, boolean datagram) {
            EmbeddedChannel queries = new EmbeddedChannel(new TcpDnsQueryEncoder());
            queries.writeOutbound(
                    new DefaultDnsQuery(0).setRecursionDesired(true).setRecord(DnsSection.QUESTION, question));
            ByteBuf bytes = queries.readOutbound();
            try {
                byte[] framed = ByteBufUtil.getBytes(bytes);
                return datagram ? Arrays.copyOfRange(framed, LENGTH_BYTES, framed.length) : framed;
            } finally {
                bytes.release();
            }
        }

        private byte[] query(int id) {
            byte[] numbered = query.clone();
            int at = datagrams ? 0 : LENGTH_BYTES;
            numbered[at] = (byte) (id >> 8);
            numbered[at + 1] = (byte) id;
            return numbered;
        }

        @Override
        public Prober begin() {
            return new DnsProber(this, RandomGenerator.getDefault().nextInt(1 << 16));
        }

        @Override
        public boolean overDatagrams() {
            return datagrams;
        }

        private NextProberAction judge(DnsResponse response) {
            if (!response.code().equals(DnsResponseCode.NOERROR)) {
                // The detail is the code's name as name servers log it: NoError, NXDomain, ServFail.
                String word = response.code().toString();
                return failed(word.substring(0, word.indexOf('(')).toLowerCase(Locale.ROOT));
            }
            boolean any = false;
            for (int i = 0; i < response.count(DnsSection.ANSWER); i++) {
                DnsRecord record = response.recordAt(DnsSection.ANSWER, i);
                if (!record.type().equals(type)) {
                    continue;
                }
                any = true;
                if (expected.isEmpty() || is(expected.get(), record)) {
                    return NextProberAction.PASSED;
                }
            }
            return failed(response.isTruncated() ? "truncated" : any ? "mismatch" : "no_record");
        }

        private static NextProberAction failed(String word) {
            return new NextProberAction.Failed(ANSWER, word);
        }

        private static boolean is(String expected, DnsRecord record) {
            if (record instanceof DnsPtrRecord pointer) {
                return sameName(expected, pointer.hostname());
            }
            if (!(record instanceof DnsRawRecord raw)) {
                return false;
            }
            ByteBuf content = raw.content().slice();
            if (record.type().equals(DnsRecordType.A) || record.type().equals(DnsRecordType.AAAA)) {
                return sameAddress(expected, ByteBufUtil.getBytes(content));
            }
            return record.type().equals(DnsRecordType.TXT)
                    ? expected.equals(text(content))
                    : sameName(expected, DefaultDnsRecordDecoder.decodeName(content));
        }

        private static boolean sameAddress(String expected, byte[] address) {
            try {
                return InetAddress.ofLiteral(expected).equals(InetAddress.getByAddress(address));
            } catch (UnknownHostException anotherLength) {
                return false;
            }
        }

        private static boolean sameName(String expected, String name) {
            return rooted(expected).equalsIgnoreCase(rooted(name));
        }

        private static String rooted(String name) {
            return name.endsWith(".") ? name : name + ".";
        }

        /** The strings of a text record (RFC 1035 §3.3.14), put together. */
        private static String text(ByteBuf content) {
            StringBuilder text = new StringBuilder();
            while (content.isReadable()) {
                int length = Math.min(content.readUnsignedByte(), content.readableBytes());
                text.append(content.readCharSequence(length, StandardCharsets.ISO_8859_1));
            }
            return text.toString();
        }
    }
}
