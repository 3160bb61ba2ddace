package org.bolabaden.outrider.features.fleet.traefik;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Set;

/**
 * Passes on only the lines that begin with one of some names, so that a page of metrics is never held as a whole. Not
 * thread-safe.
 */
final class MetricLineFilter extends OutputStream {
    private final byte[][] names;
    private final OutputStream out;
    private byte[] line = new byte[256];
    private int used;

    MetricLineFilter(Set<String> names, OutputStream out) {
        this.names = names.stream()
                .map(name -> name.getBytes(StandardCharsets.UTF_8))
                .toArray(byte[][]::new);
        this.out = out;
    }

    @Override
    public void write(int octet) throws IOException {
        write(new byte[] {(byte) octet}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int from, int length) throws IOException {
        int begin = from;
        int end = from + length;
        for (int at = from; at < end; at++) {
            if (bytes[at] == '\n') {
                append(bytes, begin, at + 1 - begin);
                endLine();
                begin = at + 1;
            }
        }
        append(bytes, begin, end - begin);
    }

    private void append(byte[] bytes, int from, int length) {
        if (used + length > line.length) {
            line = Arrays.copyOf(line, Math.max(used + length, 2 * line.length));
        }
        System.arraycopy(bytes, from, line, used, length);
        used += length;
    }

    private void endLine() throws IOException {
        for (byte[] name : names) {
            if (used >= name.length && Arrays.equals(line, 0, name.length, name, 0, name.length)) {
                out.write(line, 0, used);
                break;
            }
        }
        used = 0;
    }

    /** Passes on a last line that has no line feed. */
    @Override
    public void close() throws IOException {
        endLine();
    }
}
