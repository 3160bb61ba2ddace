package org.bolabaden.outrider.support.files;

import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Collects bytes that are probably the same as last time, and allocates nothing while they are. Not thread-safe. */
public final class CopyOnChangeOutputStream extends OutputStream {
    private static final int BLOCK = 4 << 10;

    private final byte[] known;
    // What follows the common beginning is kept in small blocks, since the native executable maps each large array
    // anew.
    private final List<ByteBuffer> rest = new ArrayList<>();
    private int common;
    private int size;

    /** Compares with an array that must not change. */
    public CopyOnChangeOutputStream(byte[] known) {
        this.known = known;
    }

    @Override
    public void write(int octet) {
        write(new byte[] {(byte) octet}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int from, int length) {
        int end = from + length;
        size += length;
        if (rest.isEmpty() && size <= known.length && Arrays.equals(known, common, size, bytes, from, end)) {
            common = size;
            return;
        }
        for (int at = from; at < end; ) {
            if (rest.isEmpty() || !rest.getLast().hasRemaining()) {
                rest.add(ByteBuffer.allocate(BLOCK));
            }
            int part = Math.min(end - at, rest.getLast().remaining());
            rest.getLast().put(bytes, at, part);
            at += part;
        }
    }

    /** Returns true if exactly the known bytes were written. */
    public boolean areSame() {
        return rest.isEmpty() && common == known.length;
    }

    /** Returns all that was written, as the known array itself if nothing differs. */
    public byte[] bytes() {
        if (areSame()) {
            return known;
        }
        ByteBuffer whole = ByteBuffer.allocate(size).put(known, 0, common);
        rest.forEach(block -> whole.put(block.duplicate().flip()));
        return whole.array();
    }
}
