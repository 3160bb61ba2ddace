package org.bolabaden.outrider.core.health.probe.protocols;

import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.Http2Headers;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.bolabaden.outrider.core.health.probe.FailureReason;
import org.bolabaden.outrider.core.health.probe.ProbeResultDetails;

/**
 * Runs an HTTP/1.1 check over HTTP/2. It translates the request and the response as a gateway does (RFC 9113 §8.3), so
 * that the same prober judges both versions.
 *
 * @param http1 supplies the request and judges the response
 * @param scheme the scheme of the requested URL
 */
public record Http1ToHttp2Adapter(Prober.Source http1, String scheme) implements Prober.Source {
    // These headers apply to one HTTP/1.1 connection only, and are not translated.
    private static final Set<String> HOP_BY_HOP =
            Set.of("connection", "keep-alive", "proxy-connection", "transfer-encoding", "upgrade");

    @Override
    public Prober begin() {
        return new Translated(http1.begin(), scheme);
    }

    @Override
    public boolean saysTheSame(Prober.Source other) {
        return other instanceof Http1ToHttp2Adapter http2
                && scheme.equals(http2.scheme)
                && http1.saysTheSame(http2.http1);
    }

    /** A prober that starts the HTTP/2 exchange once the HTTP/1.1 prober has produced its request. */
    private static final class Translated implements Prober {
        private final Prober http1;
        private final String scheme;
        private Prober http2;

        Translated(Prober http1, String scheme) {
            this.http1 = http1;
            this.http2 = http1;
            this.scheme = scheme;
        }

        @Override
        public NextProberAction connected(Instant now, ProbeResultDetails details) {
            NextProberAction action = http1.connected(now, details);
            if (!(action instanceof NextProberAction.Say say)) {
                return action;
            }
            http2 = new Http2Prober(request(say, scheme), new TranslatingHandler(http1));
            return http2.connected(now, details);
        }

        @Override
        public NextProberAction received(ByteBuffer bytes) {
            NextProberAction action = http2.received(bytes);
            return action instanceof NextProberAction.Reconnect again
                    ? new NextProberAction.Reconnect(new Http1ToHttp2Adapter(again.next(), scheme))
                    : action;
        }

        @Override
        public NextProberAction endOfStream() {
            return http2.equals(http1) ? http1.endOfStream() : http2.endOfStream();
        }

        @Override
        public int status() {
            return http1.status();
        }
    }

    /** Converts an HTTP/1.1 request (ASCII lines, an empty line, the body) into an HTTP/2 request. */
    private static Http2Prober.Request request(NextProberAction.Say say, String scheme) {
        ByteBuffer bytes = ByteBuffer.allocate(say.length());
        say.writeTo(bytes);
        String text = new String(bytes.array(), StandardCharsets.ISO_8859_1);
        int end = text.indexOf("\r\n\r\n");
        String[] lines = text.substring(0, end).split("\r\n", -1);
        String[] words = lines[0].split(" ", -1);
        Http2Headers headers =
                new DefaultHttp2Headers().method(words[0]).path(words[1]).scheme(scheme);
        for (int i = 1; i < lines.length; i++) {
            int colon = lines[i].indexOf(':');
            String name = lines[i].substring(0, colon).toLowerCase(Locale.ROOT);
            String value = lines[i].substring(colon + 1).strip();
            if (name.equals("host")) {
                headers.authority(value);
            } else if (!HOP_BY_HOP.contains(name)) {
                headers.add(name, value);
            }
        }
        return new Http2Prober.Request(headers, bytes.position(end + 4).slice());
    }

    /** Rewrites an HTTP/2 response as HTTP/1.1. The body ends with the stream, or at its announced length. */
    private record TranslatingHandler(Prober http1) implements Http2Prober.ResponseHandler {
        @Override
        public NextProberAction headers(Http2Headers headers, boolean last) {
            NextProberAction action = NextProberAction.LISTEN;
            if (headers.status() != null) {
                action = Http2StatusCodeParser.of(headers) == 0
                        ? new NextProberAction.Failed(FailureReason.Kind.PROTOCOL)
                        : http1.received(ByteBuffer.wrap(head(headers)));
            } else if (!last) {
                return new NextProberAction.Failed(FailureReason.Kind.PROTOCOL);
            }
            return last ? ended(action) : action;
        }

        @Override
        public NextProberAction data(ByteBuffer data, boolean last) {
            NextProberAction action = data.hasRemaining() ? http1.received(data) : NextProberAction.LISTEN;
            return last ? ended(action) : action;
        }

        @Override
        public int status() {
            return http1.status();
        }

        private NextProberAction ended(NextProberAction action) {
            return action.equals(NextProberAction.LISTEN) ? http1.endOfStream() : action;
        }

        private static byte[] head(Http2Headers headers) {
            StringBuilder text =
                    new StringBuilder("HTTP/1.1 ").append(headers.status()).append("\r\n");
            for (Map.Entry<CharSequence, CharSequence> header : headers) {
                String name = header.getKey().toString();
                if (!name.startsWith(":") && !HOP_BY_HOP.contains(name)) {
                    text.append(name).append(": ").append(header.getValue()).append("\r\n");
                }
            }
            return text.append("\r\n").toString().getBytes(StandardCharsets.ISO_8859_1);
        }
    }
}
