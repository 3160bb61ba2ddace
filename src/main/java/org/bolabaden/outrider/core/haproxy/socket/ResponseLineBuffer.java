package org.bolabaden.outrider.core.haproxy.socket;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * Collects a response of HAProxy line by line. A table of the largest registry has several megabytes, and is never held
 * in one piece: each copy of such an array would outlive a collection, and stay until the next full one. Not
 * thread-safe.
 */
final class ResponseLineBuffer {
    // The buffer begins small, because most responses are short and there are several a second.
    private static final int FIRST_BUFFER = 4 << 10;
    private static final int USUAL_BUFFER = 32 << 10;

    private final List<String> lines = new ArrayList<>();
    private ByteBuffer buffer = ByteBuffer.allocate(FIRST_BUFFER);
    private int inLines;

    /** Returns the buffer into which the next bytes are to be put. It has room for at least one byte. */
    ByteBuffer room() {
        if (!buffer.hasRemaining()) {
            takeWholeLines();
            if ((inLines > USUAL_BUFFER && buffer.capacity() < USUAL_BUFFER) || !buffer.hasRemaining()) {
                buffer = ByteBuffer.allocate(2 * buffer.capacity()).put(buffer.flip());
            }
        }
        return buffer;
    }

    int size() {
        return inLines + buffer.position();
    }

    /**
     * Returns all lines without their line feeds. The last item is what follows the last line feed, and may be empty.
     */
    List<String> lines() {
        takeWholeLines();
        lines.add(text(0, buffer.position()));
        return lines;
    }

    /** Splits a text in the same way as {@link #lines}. */
    static List<String> split(String text) {
        return List.of(text.split("\n", -1));
    }

    private void takeWholeLines() {
        byte[] bytes = buffer.array();
        int begin = 0;
        for (int at = 0, offset = buffer.arrayOffset(), end = buffer.position(); at < end; at++) {
            if (bytes[offset + at] == '\n') {
                lines.add(text(begin, at));
                begin = at + 1;
            }
        }
        inLines += begin;
        buffer.flip().position(begin).compact();
    }

    private String text(int begin, int end) {
        return new String(buffer.array(), buffer.arrayOffset() + begin, end - begin, StandardCharsets.UTF_8);
    }
}
