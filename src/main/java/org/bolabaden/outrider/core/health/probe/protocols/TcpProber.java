package org.bolabaden.outrider.core.health.probe.protocols;

import com.google.re2j.Pattern;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.function.Supplier;
import org.bolabaden.outrider.core.config.checks.EscapedBytes;
import org.bolabaden.outrider.core.config.checks.HealthCheckDefinition;
import org.bolabaden.outrider.core.config.checks.TcpExpectation;
import org.bolabaden.outrider.core.health.probe.FailureReason.Kind;
import org.bolabaden.outrider.core.health.probe.ProbeResultDetails;
import org.jspecify.annotations.Nullable;

/** Checks any protocol that has a greeting: it optionally sends some bytes, and then expects certain bytes back. */
public final class TcpProber implements Prober {
    public static final int MAX_BYTES = 64 * 1024;

    private final Source source;
    private final Listener listener;
    private int seen;

    private TcpProber(Source source) {
        this.source = source;
        this.listener = source.listener();
    }

    @Override
    public NextProberAction connected(Instant now, ProbeResultDetails details) {
        return source.send == null ? NextProberAction.LISTEN : source.send;
    }

    @Override
    public NextProberAction received(ByteBuffer bytes) {
        seen += bytes.remaining();
        return listener.received(bytes);
    }

    @Override
    public NextProberAction endOfStream() {
        return seen == 0 ? new NextProberAction.Failed(Kind.RESET) : listener.endOfStream();
    }

    /** Decides whether the bytes from the peer are the expected ones. */
    private sealed interface Listener {
        NextProberAction received(ByteBuffer bytes);

        NextProberAction endOfStream();
    }

    private record AnythingGoes() implements Listener {
        @Override
        public NextProberAction received(ByteBuffer bytes) {
            return NextProberAction.PASSED;
        }

        @Override
        public NextProberAction endOfStream() {
            return NextProberAction.PASSED;
        }
    }

    /** Searches the peer's bytes for a plain text without storing them. */
    private static final class ForText implements Listener {
        private final BodyPattern pattern;
        private int matched;
        private int seen;

        ForText(BodyPattern pattern) {
            this.pattern = pattern;
        }

        @Override
        public NextProberAction received(ByteBuffer bytes) {
            while (bytes.hasRemaining()) {
                matched = pattern.next(matched, bytes.get());
                seen++;
                if (pattern.complete(matched)) {
                    return NextProberAction.PASSED;
                }
                if (seen == MAX_BYTES) {
                    return new NextProberAction.Failed(Kind.UNEXPECTED);
                }
            }
            return NextProberAction.LISTEN;
        }

        @Override
        public NextProberAction endOfStream() {
            return new NextProberAction.Failed(Kind.UNEXPECTED);
        }
    }

    /**
     * Tries a regex on the bytes received, after each piece. After many small pieces it tries only when the data has
     * doubled.
     */
    private static final class ForExpression implements Listener {
        private static final int MAX_BUFFERED = 16 * 1024;
        private static final int MAX_TRIES = 64;

        private final Pattern pattern;
        private final ByteArrayOutputStream received = new ByteArrayOutputStream();
        private int tries;
        private int triedAt;

        ForExpression(Pattern pattern) {
            this.pattern = pattern;
        }

        @Override
        public NextProberAction received(ByteBuffer bytes) {
            byte[] piece = new byte[Math.min(bytes.remaining(), MAX_BUFFERED - received.size())];
            bytes.get(piece);
            received.writeBytes(piece);
            boolean full = received.size() == MAX_BUFFERED;
            boolean due = full || tries < MAX_TRIES || received.size() >= 2 * triedAt;
            if (due && found()) {
                return NextProberAction.PASSED;
            }
            return full ? new NextProberAction.Failed(Kind.UNEXPECTED) : NextProberAction.LISTEN;
        }

        @Override
        public NextProberAction endOfStream() {
            return found() ? NextProberAction.PASSED : new NextProberAction.Failed(Kind.UNEXPECTED);
        }

        private boolean found() {
            tries++;
            triedAt = received.size();
            return pattern.matcher(received.toString(StandardCharsets.UTF_8)).find();
        }
    }

    /** The bytes that a backend's TCP check sends, and the response that it expects. */
    public static final class Source implements Prober.Source {
        private static final Listener ANYTHING = new AnythingGoes();

        private final NextProberAction.@Nullable Say send;
        private final Supplier<Listener> expected;

        private Source(HealthCheckDefinition.Tcp check) {
            this.send = check.send()
                    .map(EscapedBytes::bytes)
                    .map(NextProberAction.Say::new)
                    .orElse(null);
            this.expected = check.expect().map(Source::listener).orElse(() -> ANYTHING);
        }

        private static Supplier<Listener> listener(TcpExpectation expected) {
            return switch (expected) {
                case TcpExpectation.Containing text -> {
                    BodyPattern pattern = new BodyPattern(text.octets().bytes());
                    yield () -> new ForText(pattern);
                }
                case TcpExpectation.Matching expression -> {
                    Pattern pattern = expression.regex().pattern();
                    yield () -> new ForExpression(pattern);
                }
            };
        }

        private Listener listener() {
            return expected.get();
        }

        /** Returns the source for a TCP check, or null if the check only connects. */
        public static @Nullable Source of(HealthCheckDefinition.Tcp check) {
            return check.send().isEmpty() && check.expect().isEmpty() ? null : new Source(check);
        }

        @Override
        public Prober begin() {
            return new TcpProber(this);
        }

        @Override
        public boolean speaksFirst() {
            return send != null;
        }
    }
}
