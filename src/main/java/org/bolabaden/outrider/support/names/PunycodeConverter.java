package org.bolabaden.outrider.support.names;

import java.text.Normalizer;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Converts host names with non-ASCII letters to the form that DNS, proxies and browsers use: {@code müller.example}
 * becomes {@code xn--mller-kva.example}. It follows today's browsers (UTS 46, nontransitional), so {@code straße} does
 * not become {@code strasse} as it does with {@link java.net.IDN}.
 */
final class PunycodeConverter {
    private static final int BASE = 36;
    private static final int MIN_THRESHOLD = 1;
    private static final int MAX_THRESHOLD = 26;
    private static final int SKEW = 38;
    private static final int DAMP = 700;
    private static final int FIRST_BIAS = 72;
    private static final int FIRST_BEYOND_ASCII = 128;

    private PunycodeConverter() {}

    /**
     * Returns the name in ASCII. A name that is already ASCII is returned unchanged.
     *
     * @throws IllegalArgumentException when the name has a character that is not allowed in host names
     */
    static String toAscii(String name) {
        if (isAscii(name)) {
            return name;
        }
        String mapped = Normalizer.normalize(name.toLowerCase(Locale.ROOT), Normalizer.Form.NFKC)
                .toLowerCase(Locale.ROOT);
        return Stream.of(mapped.replace('\u3002', '.').split("\\.", -1))
                .map(label -> isAscii(label) ? label : "xn--" + punycode(label))
                .collect(Collectors.joining("."));
    }

    private static boolean isAscii(String text) {
        return text.chars().allMatch(c -> c < FIRST_BEYOND_ASCII);
    }

    /** Encodes a label as Punycode (RFC 3492, section 6.3). */
    private static String punycode(String label) {
        int[] points = label.codePoints().toArray();
        StringBuilder out = new StringBuilder();
        for (int point : points) {
            if (point < FIRST_BEYOND_ASCII) {
                out.append((char) point);
            } else if (!Character.isUnicodeIdentifierPart(point) || Character.isIdentifierIgnorable(point)) {
                throw new IllegalArgumentException("invalid character in a host name: " + Character.getName(point));
            }
        }
        int basic = out.length();
        int handled = basic;
        if (basic > 0) {
            out.append('-');
        }
        int last = FIRST_BEYOND_ASCII;
        int delta = 0;
        int bias = FIRST_BIAS;
        while (handled < points.length) {
            int next = Integer.MAX_VALUE;
            for (int point : points) {
                next = point >= last && point < next ? point : next;
            }
            delta = Math.addExact(delta, Math.multiplyExact(next - last, handled + 1));
            for (int point : points) {
                if (point < next) {
                    delta++;
                } else if (point == next) {
                    append(out, delta, bias);
                    bias = adapt(delta, handled + 1, handled == basic);
                    delta = 0;
                    handled++;
                }
            }
            delta++;
            last = next + 1;
        }
        return out.toString();
    }

    private static void append(StringBuilder out, int delta, int bias) {
        int rest = delta;
        for (int k = BASE; ; k += BASE) {
            int threshold = Math.clamp(k - bias, MIN_THRESHOLD, MAX_THRESHOLD);
            if (rest < threshold) {
                out.append(digit(rest));
                return;
            }
            out.append(digit(threshold + (rest - threshold) % (BASE - threshold)));
            rest = (rest - threshold) / (BASE - threshold);
        }
    }

    private static char digit(int value) {
        return (char) (value < 26 ? 'a' + value : '0' + value - 26);
    }

    private static int adapt(int delta, int length, boolean first) {
        int rest = first ? delta / DAMP : delta / 2;
        rest += rest / length;
        int k = 0;
        while (rest > (BASE - MIN_THRESHOLD) * MAX_THRESHOLD / 2) {
            rest /= BASE - MIN_THRESHOLD;
            k += BASE;
        }
        return k + (BASE - MIN_THRESHOLD + 1) * rest / (rest + SKEW);
    }
}
