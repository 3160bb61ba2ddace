package org.bolabaden.outrider.core.health.probe.protocols;

/**
 * Tells an HTTP body's data from its framing, and finds its end (RFC 9112 §6). A body ends after the announced length,
 * with the connection, or with a chunk of size 0. It takes one byte at a time.
 */
final class BodyFraming {
    // Bounds a chunk's size line. Servers send no chunk extensions, so a line without end is hostile.
    private static final int MAX_LINE_BYTES = 1024;

    /** The role of one byte in the body's stream. */
    enum Part {
        DATA,
        FRAME,
        BROKEN
    }

    private enum State {
        SIZE,
        EXTENSION,
        DATA,
        AFTER_DATA,
        ENDED
    }

    private final boolean chunked;
    private State state;
    // The bytes left of the body or chunk; negative if the body lasts until the connection closes.
    private long left;
    private int lineBytes;
    private boolean digits;

    private BodyFraming(boolean chunked, State state, long left) {
        this.chunked = chunked;
        this.state = state;
        this.left = left;
    }

    /** Frames a body of the announced length; a negative length means until the connection closes. */
    static BodyFraming ofLength(long announced) {
        return new BodyFraming(false, announced == 0 ? State.ENDED : State.DATA, announced);
    }

    /** Frames a chunked body. Its trailers are ignored, since they come too late to matter. */
    static BodyFraming chunked() {
        return new BodyFraming(true, State.SIZE, 0);
    }

    Part accept(byte read) {
        return switch (state) {
            case SIZE, EXTENSION -> sizeLine(read);
            case DATA -> {
                left--;
                if (left == 0) {
                    state = chunked ? State.AFTER_DATA : State.ENDED;
                }
                yield Part.DATA;
            }
            case AFTER_DATA -> afterData(read);
            case ENDED -> Part.FRAME;
        };
    }

    /** Whether the body is complete. */
    boolean ended() {
        return state == State.ENDED;
    }

    /** Whether the end of the connection is the end of the body. */
    boolean endsWithStream() {
        return left < 0;
    }

    private Part sizeLine(byte read) {
        lineBytes++;
        if (lineBytes > MAX_LINE_BYTES) {
            return Part.BROKEN;
        }
        if (read == '\n') {
            lineBytes = 0;
            state = left == 0 ? State.ENDED : State.DATA;
            return digits ? Part.FRAME : Part.BROKEN;
        }
        int digit = Character.digit(read, 16);
        if (state == State.EXTENSION || digit < 0) {
            state = State.EXTENSION;
            return digits ? Part.FRAME : Part.BROKEN;
        }
        digits = true;
        left = left * 16 + digit;
        return left > Integer.MAX_VALUE ? Part.BROKEN : Part.FRAME;
    }

    private Part afterData(byte read) {
        if (read == '\r') {
            return Part.FRAME;
        }
        state = State.SIZE;
        digits = false;
        return read == '\n' ? Part.FRAME : Part.BROKEN;
    }
}
