package org.bolabaden.outrider.core.health.probe.protocols;

import java.nio.ByteBuffer;
import org.bolabaden.outrider.core.health.probe.FailureReason;

/** Feeds an HTTP body to its matcher, whatever its framing. Only the first 64 KiB are looked at. */
public final class BodyReader {
    public static final int MAX_BODY_BYTES = 64 * 1024;
    /** The body, or its first 64 KiB, lacks what was expected. */
    static final NextProberAction MISMATCH = new NextProberAction.Failed(FailureReason.Kind.BODY_MISMATCH);

    private final BodyMatcher matcher;
    private final BodyFraming framing;
    private int seen;

    BodyReader(BodyMatcher matcher, BodyFraming framing) {
        this.matcher = matcher;
        this.framing = framing;
    }

    /** Returns the outcome on an empty body at once; for any other body the check goes on reading. */
    NextProberAction begin() {
        return framing.ended() ? outcome() : NextProberAction.LISTEN;
    }

    NextProberAction feed(ByteBuffer bytes) {
        while (bytes.hasRemaining()) {
            byte read = bytes.get();
            switch (framing.accept(read)) {
                case DATA -> {
                    seen++;
                    if (matcher.accept(read)) {
                        return NextProberAction.PASSED;
                    }
                    if (seen == MAX_BODY_BYTES) {
                        return outcome();
                    }
                }
                case FRAME -> {}
                case BROKEN -> {
                    return HttpProber.MALFORMED;
                }
            }
            if (framing.ended()) {
                return outcome();
            }
        }
        return NextProberAction.LISTEN;
    }

    NextProberAction endOfStream() {
        return framing.endsWithStream() ? outcome() : HttpProber.TRUNCATED;
    }

    private NextProberAction outcome() {
        return matcher.atEnd() ? NextProberAction.PASSED : MISMATCH;
    }
}
