package org.bolabaden.outrider.support.observe;

/**
 * Makes text safe to show or to pass into a proxy's configuration: visible characters only, on one line. All text from
 * outside passes through here before it becomes part of a message. So a remote party cannot forge a log line, control a
 * terminal, hide text, or make Outrider repeat a secret that it was sent ({@link KnownSecretsRedactor}) or that a rule
 * holds ({@link TraefikRuleRedactor}).
 */
public final class PrintableText {
    private static final int BYTE = 0x100;
    private static final int MAX_SECRET = 1_024;

    // Persian, the Indic scripts and emoji are spelt with these two.
    private static final int ZERO_WIDTH_NON_JOINER = 0x200c;
    private static final int ZERO_WIDTH_JOINER = 0x200d;

    private PrintableText() {}

    /** Whether the character could break a line, hide text or turn its direction: control, format, line separators. */
    public static boolean isHidden(int codePoint) {
        return switch (Character.getType(codePoint)) {
            case Character.CONTROL,
                    Character.LINE_SEPARATOR,
                    Character.PARAGRAPH_SEPARATOR,
                    Character.SURROGATE,
                    Character.PRIVATE_USE,
                    Character.UNASSIGNED -> true;
            case Character.FORMAT -> codePoint != ZERO_WIDTH_NON_JOINER && codePoint != ZERO_WIDTH_JOINER;
            default -> false;
        };
    }

    /**
     * Escapes every hidden character as its number, such as {@code \\x1b} or {@code \\u202e}. Use it for a value that
     * is quoted.
     *
     * @param max characters of the text that are shown; an ellipsis stands for the others
     */
    public static String escaped(String text, int max) {
        String any = harmless(text, max);
        StringBuilder visible = new StringBuilder();
        any.codePoints().limit(max).forEach(c -> {
            if (isHidden(c)) {
                visible.append(String.format(c < BYTE ? "\\x%02x" : "\\u%04x", c));
            } else {
                visible.appendCodePoint(c);
            }
        });
        return any.codePointCount(0, any.length()) > max ? visible + "…" : visible.toString();
    }

    /**
     * Returns the text as one trimmed line, with a space for each run of hidden characters. Use it for another
     * program's message.
     *
     * @param max characters of the line that are shown; an ellipsis stands for the others
     */
    public static String line(String text, int max) {
        String any = harmless(text, max);
        StringBuilder visible = new StringBuilder(Math.min(any.length(), max));
        int shown = 0;
        boolean pending = false;
        for (int at = 0; at < any.length(); ) {
            int c = any.codePointAt(at);
            at += Character.charCount(c);
            if (isHidden(c)) {
                pending = shown > 0;
                continue;
            }
            if (shown == max) {
                return visible.append('…').toString();
            }
            if (pending) {
                visible.append(' ');
            }
            pending = false;
            visible.appendCodePoint(c);
            shown++;
        }
        return visible.toString().strip();
    }

    /** The text's first UTF-16 units, one fewer where the last one would be half of a character such as an emoji. */
    public static String beginning(String text, int units) {
        if (text.length() <= units) {
            return text;
        }
        return text.substring(0, units > 0 && Character.isHighSurrogate(text.charAt(units - 1)) ? units - 1 : units);
    }

    /** Removes secrets. This must happen before the text is cut, or part of a secret at the cut would remain. */
    private static String harmless(String text, int max) {
        // Only the beginning of a long text is searched, because no more than that is shown.
        int searched = (int) Math.min(text.length(), 2L * max + MAX_SECRET);
        return KnownSecretsRedactor.ALL.without(TraefikRuleRedactor.of(beginning(text, searched)));
    }

    /** The text with every hidden character replaced by a space. */
    public static String text(String any) {
        StringBuilder visible = new StringBuilder(any.length());
        any.codePoints().map(c -> isHidden(c) ? ' ' : c).forEach(visible::appendCodePoint);
        return visible.toString();
    }
}
