package org.bolabaden.outrider.cli.terminal;

import java.security.SecureRandom;
import org.bolabaden.outrider.support.observe.PrintableText;

/**
 * Tells Outrider's own terminal control sequences from all others. Until they are written, Outrider's sequences contain
 * a secret number that differs in each run. Text from a backend, a peer or a file therefore cannot set a colour, move
 * the cursor or hide text.
 *
 * @param begin the prefix of Outrider's own sequences until they are written
 */
public record AnsiInjectionGuard(String begin) {
    /** The control code that erases from the cursor to the end of the line. */
    static final String REST_OF_LINE = "K";

    private static final String WRITTEN = "\u001b[";

    /** Control codes without a secret number, for output that does not go to a terminal. */
    static final AnsiInjectionGuard PLAIN = new AnsiInjectionGuard(WRITTEN);

    public static AnsiInjectionGuard secret() {
        return new AnsiInjectionGuard(WRITTEN + Long.toUnsignedString(new SecureRandom().nextLong()) + ";");
    }

    /** Returns Outrider's own control sequence for a code such as {@code 31m}. */
    public String of(String code) {
        return begin + code;
    }

    /** Marks all control sequences in the text as Outrider's own. Use it only for text that has no outside input. */
    public String own(String text) {
        return text.replace(WRITTEN, begin);
    }

    /**
     * Escapes every hidden character as JSON does, such as {@code \\u202e}, so that JSON keeps its meaning. Line ends
     * and tabs are kept. Outrider's own sequences are kept too, and still contain the secret number.
     */
    String printable(String text) {
        return text.chars().allMatch(c -> c >= ' ' && c <= '~') ? text : escaped(text, begin);
    }

    /**
     * Escapes hidden characters like {@link #printable}, and removes the secret number from Outrider's own sequences.
     */
    public String written(String text) {
        return text.chars().allMatch(c -> c >= ' ' && c <= '~') ? text : escaped(text, WRITTEN);
    }

    private String escaped(String text, String ours) {
        StringBuilder visible = new StringBuilder(text.length());
        int at = 0;
        while (at < text.length()) {
            int point = text.codePointAt(at);
            int length = Character.charCount(point);
            if (text.startsWith(begin, at)) {
                visible.append(ours);
                length = begin.length();
            } else if (!PrintableText.isHidden(point) || isLayout(text, at)) {
                visible.appendCodePoint(point);
            } else {
                for (char unit : Character.toChars(point)) {
                    visible.append("\\u%04x".formatted((int) unit));
                }
            }
            at += length;
        }
        return visible.toString();
    }

    // A carriage return is allowed only before a line feed, or before Outrider's own sequence that erases the line.
    private boolean isLayout(String text, int at) {
        char c = text.charAt(at);
        return c == '\n'
                || c == '\t'
                || (c == '\r' && (text.startsWith("\n", at + 1) || text.startsWith(begin + REST_OF_LINE, at + 1)));
    }
}
