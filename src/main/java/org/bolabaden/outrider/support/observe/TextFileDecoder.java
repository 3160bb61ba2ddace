package org.bolabaden.outrider.support.observe;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;

/**
 * A file's text in the encodings that editors save: UTF-8, or UTF-16 as PowerShell's {@code >} and Notepad's "Unicode"
 * write it. A byte-order mark is removed. The encoding is detected by the rules of YAML 1.2 (section 5.2). Code pages
 * such as Windows-1252 cannot be told apart, so they are not accepted.
 *
 * @param text the text up to the first invalid byte
 * @param isWhole whether all bytes were valid
 */
public record TextFileDecoder(String text, boolean isWhole) {
    private static final char MARK = '\uFEFF';

    /** Decodes the bytes strictly, and stops at the first invalid one. */
    public static TextFileDecoder of(byte[] bytes) {
        CharBuffer out = CharBuffer.allocate(bytes.length + 1);
        boolean failed = charset(bytes)
                .newDecoder()
                .onMalformedInput(CodingErrorAction.REPORT)
                .onUnmappableCharacter(CodingErrorAction.REPORT)
                .decode(ByteBuffer.wrap(bytes), out, true)
                .isError();
        return new TextFileDecoder(unmarked(out.flip().toString()), !failed);
    }

    /** Decodes a file in which only ASCII matters. Invalid bytes, such as a comment in Latin-1, become U+FFFD. */
    public static String ofAscii(byte[] bytes) {
        return unmarked(new String(bytes, charset(bytes)));
    }

    private static Charset charset(byte[] bytes) {
        int first = bytes.length < 2 ? -1 : bytes[0] & 0xff;
        int second = bytes.length < 2 ? -1 : bytes[1] & 0xff;
        if ((first == 0xff && second == 0xfe) || (first > 0 && second == 0)) {
            return StandardCharsets.UTF_16LE;
        }
        return (first == 0xfe && second == 0xff) || (first == 0 && second > 0)
                ? StandardCharsets.UTF_16BE
                : StandardCharsets.UTF_8;
    }

    private static String unmarked(String text) {
        return !text.isEmpty() && text.charAt(0) == MARK ? text.substring(1) : text;
    }
}
