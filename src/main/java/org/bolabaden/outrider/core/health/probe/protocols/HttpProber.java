package org.bolabaden.outrider.core.health.probe.protocols;

import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.bolabaden.outrider.core.config.checks.HealthCheckDefinition;
import org.bolabaden.outrider.core.config.routes.HopHeaders;
import org.bolabaden.outrider.core.health.probe.FailureReason.Kind;
import org.bolabaden.outrider.core.health.probe.ProbeResultDetails;
import org.bolabaden.outrider.support.http.HttpExchange;
import org.jspecify.annotations.Nullable;

/**
 * Checks a backend with one HTTP/1.x request, and follows redirects if asked to. It reads the response in pieces of any
 * size, and stops as soon as the outcome is certain: after the headers, or when the expected text is found in the body.
 *
 * <p>A status line alone is not enough, since a dying backend gives half a response. Interim responses (1xx) are
 * skipped. A peer cannot make it use unbounded memory: it gives up after 64 KiB of headers, interim ones included.
 */
public final class HttpProber implements Prober {
    /** The failure for a response that is not HTTP, or is unreasonably long. */
    static final NextProberAction MALFORMED = new NextProberAction.Failed(Kind.PROTOCOL);
    /** The failure for a response that ends in the middle. */
    static final NextProberAction TRUNCATED = new NextProberAction.Failed(Kind.RESET);
    /** The body is compressed, which was not asked for; it is not unpacked. */
    static final NextProberAction COMPRESSED = new NextProberAction.Failed(Kind.PROTOCOL, "compressed");

    private static final String VERSION = "HTTP/1.";
    private static final int MAX_REDIRECTS = 5;

    private final Source source;
    private final HttpMatcher matcher;

    private int headerBytes;
    private int lineBytes;
    private boolean inStatusLine = true;
    private boolean carriageReturn;
    private boolean headerLineIsWhole;
    private int status;
    private @Nullable HeaderScanner headers;
    private @Nullable BodyReader body;

    private HttpProber(Source source) {
        this.source = source;
        this.matcher = source.matcher;
    }

    @Override
    public NextProberAction connected(Instant now, ProbeResultDetails details) {
        return source.say;
    }

    @Override
    public NextProberAction received(ByteBuffer bytes) {
        while (body == null && bytes.hasRemaining()) {
            NextProberAction next = header(bytes.get());
            if (!next.equals(NextProberAction.LISTEN)) {
                return next;
            }
        }
        return body == null ? NextProberAction.LISTEN : body.feed(bytes);
    }

    @Override
    public NextProberAction endOfStream() {
        return body == null ? TRUNCATED : body.endOfStream();
    }

    @Override
    public int status() {
        return status;
    }

    private NextProberAction header(byte read) {
        headerBytes++;
        if (headerBytes > HttpExchange.MAX_HEADER_BYTES) {
            return MALFORMED;
        }
        if (read == '\n') {
            carriageReturn = false;
            return endOfLine();
        }
        boolean misplaced = carriageReturn || (read >= 0 && read < ' ' && read != '\t' && read != '\r');
        if (misplaced || read == 0x7f) {
            return MALFORMED;
        }
        if (read == '\r') {
            carriageReturn = true;
            return NextProberAction.LISTEN;
        }
        boolean fits = inStatusLine ? statusLine(read) : headerLine(read);
        lineBytes++;
        return fits ? NextProberAction.LISTEN : MALFORMED;
    }

    /** Takes one byte of a status line such as {@code HTTP/1.1 200 OK}, and returns false if it does not fit. */
    private boolean statusLine(byte read) {
        boolean digit = read >= '0' && read <= '9';
        if (lineBytes < VERSION.length()) {
            return read == VERSION.charAt(lineBytes);
        }
        return switch (lineBytes) {
            case 7 -> digit;
            case 8, 12 -> read == ' ';
            case 9, 10, 11 -> {
                status = (lineBytes == 9 ? 0 : status * 10) + (read - '0');
                yield digit;
            }
            default -> true;
        };
    }

    private boolean headerLine(byte read) {
        // A header line that begins with a space continues the previous one (obsolete, but still seen).
        headerLineIsWhole |= read == ':' || (lineBytes == 0 && (read == ' ' || read == '\t'));
        if (headers != null) {
            headers.accept(read);
        }
        return true;
    }

    private NextProberAction endOfLine() {
        int length = lineBytes;
        lineBytes = 0;
        if (inStatusLine) {
            inStatusLine = false;
            headers = matcher.wantsHeaders() ? new HeaderScanner(matcher.headerNames) : null;
            return length < 12 || status < 100 ? MALFORMED : NextProberAction.LISTEN;
        }
        if (length == 0) {
            return endOfHeaders();
        }
        boolean understood = headerLineIsWhole && (headers == null || headers.endOfLine());
        headerLineIsWhole = false;
        return understood ? NextProberAction.LISTEN : MALFORMED;
    }

    private NextProberAction endOfHeaders() {
        // Interim responses are skipped, except 101: nothing in HTTP follows it, so it is the final response.
        if (status < 200 && status != 101) {
            inStatusLine = true;
            status = 0;
            return NextProberAction.LISTEN;
        }
        HeaderScanner seen = headers;
        if (seen != null && matcher.follow && isRedirect(status)) {
            Optional<String> location =
                    seen.values(HeaderScanner.LOCATION).stream().findFirst().filter(there -> !there.isEmpty());
            if (location.isPresent()) {
                return redirected(location.get());
            }
        }
        NextProberAction other =
                seen == null ? NextProberAction.PASSED : judge(Kind.WRONG_SERVICE, matcher.identity, seen);
        if (!other.equals(NextProberAction.PASSED)) {
            return other;
        }
        if (source.request.countsHops() && status == HopHeaders.ABSENT) {
            return new NextProberAction.Failed(Kind.ABSENT);
        }
        if (!matcher.expectation.status().contains(status)) {
            return new NextProberAction.Failed(Kind.STATUS, Integer.toString(status));
        }
        if (seen == null) {
            return NextProberAction.PASSED;
        }
        NextProberAction headerResult = judge(Kind.HEADER_MISMATCH, matcher.headers, seen);
        return headerResult.equals(NextProberAction.PASSED) && matcher.wantsBody() ? beginBody(seen) : headerResult;
    }

    private static boolean isRedirect(int status) {
        return switch (status) {
            case 301, 302, 303, 307, 308 -> true;
            default -> false;
        };
    }

    private NextProberAction redirected(String location) {
        if (source.redirects == MAX_REDIRECTS) {
            return new NextProberAction.Failed(Kind.REDIRECT, "loop");
        }
        return switch (source.request.redirected(status, location)) {
            case HttpRequest.Redirection.Here here ->
                new NextProberAction.Reconnect(new Source(here.request(), matcher, source.redirects + 1));
            case HttpRequest.Redirection.Elsewhere elsewhere -> new NextProberAction.Failed(Kind.REDIRECT, "elsewhere");
            case HttpRequest.Redirection.Nowhere nowhere -> new NextProberAction.Failed(Kind.REDIRECT, "bad_location");
        };
    }

    /**
     * Passes if all expected headers are present with their values; otherwise fails with the first wrong header's name.
     */
    private static NextProberAction judge(Kind kind, Map<String, Predicate<String>> expected, HeaderScanner seen) {
        for (Map.Entry<String, Predicate<String>> header : expected.entrySet()) {
            if (seen.values(header.getKey()).stream().noneMatch(header.getValue())) {
                return new NextProberAction.Failed(kind, header.getKey());
            }
        }
        return NextProberAction.PASSED;
    }

    private NextProberAction beginBody(HeaderScanner seen) {
        if (seen.compressed()) {
            return COMPRESSED;
        }
        boolean bodiless = matcher.head || status == 204 || status == 304 || status == 101;
        body = new BodyReader(matcher.bodyMatcher(), bodiless ? BodyFraming.ofLength(0) : seen.framing());
        return body.begin();
    }

    /** What an HTTP check sends, as bytes that are ready to go, and what it awaits. */
    public static final class Source implements Prober.Source {
        private final HttpRequest request;
        private final NextProberAction.Say say;
        private final HttpMatcher matcher;
        private final int redirects;

        /**
         * Creates the source of a check's first request.
         *
         * @param scheme {@code http} or {@code https}
         * @param host the {@code Host} header
         */
        public static Source of(
                HealthCheckDefinition.Http.Request request,
                HealthCheckDefinition.Http.Expectation expected,
                String scheme,
                String host,
                String userAgent) {
            HttpMatcher matcher = new HttpMatcher(expected, request);
            return new Source(HttpRequest.of(request, scheme, host, userAgent, matcher.wantsBody()), matcher, 0);
        }

        private Source(HttpRequest request, HttpMatcher matcher, int redirects) {
            this.request = request;
            this.say = new NextProberAction.Say(request.bytes());
            this.matcher = matcher;
            this.redirects = redirects;
        }

        @Override
        public Prober begin() {
            return new HttpProber(this);
        }

        @Override
        public boolean saysTheSame(Prober.Source other) {
            return other instanceof Source http && say.same(http.say);
        }
    }
}
