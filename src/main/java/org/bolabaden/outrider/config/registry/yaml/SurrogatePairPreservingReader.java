package org.bolabaden.outrider.config.registry.yaml;

import java.io.Reader;

/**
 * Reads a text so that no buffer ends inside a character of two UTF-16 units, such as an emoji. SnakeYAML Engine 3.0
 * would read the second unit beyond its buffer.
 */
final class SurrogatePairPreservingReader extends Reader {
    private final String text;
    private int next;

    SurrogatePairPreservingReader(String text) {
        this.text = text;
    }

    @Override
    public int read(char[] buffer, int offset, int length) {
        if (next == text.length()) {
            return -1;
        }
        int count = Math.min(length, text.length() - next);
        if (count > 1 && Character.isHighSurrogate(text.charAt(next + count - 1))) {
            count--;
        }
        text.getChars(next, next + count, buffer, offset);
        next += count;
        return count;
    }

    @Override
    public void close() {}
}
