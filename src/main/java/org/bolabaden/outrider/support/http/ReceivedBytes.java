package org.bolabaden.outrider.support.http;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * Collects an answer whose length is not known beforehand, in small blocks. A buffer that doubles allocates up to four
 * times the answer, mostly in large arrays, and the native executable maps each of those from the kernel anew. Not
 * thread-safe.
 */
public final class ReceivedBytes {
    // The first block is small, because most answers are short and there are several a second.
    private static final int FIRST_BLOCK = 2 << 10;
    private static final int LARGEST_BLOCK = 32 << 10;

    private final List<ByteBuffer> full = new ArrayList<>();
    private int inFull;
    private ByteBuffer last = ByteBuffer.allocate(FIRST_BLOCK);

    /** Returns the buffer into which the next bytes are to be put. It has an array, and room for at least one byte. */
    public ByteBuffer room() {
        if (!last.hasRemaining()) {
            full.add(last);
            inFull += last.capacity();
            last = ByteBuffer.allocate(Math.min(inFull, LARGEST_BLOCK));
        }
        return last;
    }

    public int size() {
        return inFull + last.position();
    }

    /** Returns a copy of all that was received. */
    public byte[] bytes() {
        ByteBuffer whole = ByteBuffer.allocate(size());
        full.forEach(block -> whole.put(block.duplicate().flip()));
        whole.put(last.duplicate().flip());
        return whole.array();
    }

    /** Returns all that was received, read as UTF-8. */
    public String text() {
        return full.isEmpty()
                ? new String(last.array(), last.arrayOffset(), size(), StandardCharsets.UTF_8)
                : new String(bytes(), StandardCharsets.UTF_8);
    }
}
