package org.bolabaden.outrider.features.fleet.traefik.model;

/**
 * Makes an example path for a regular expression, from its first alternatives and as few repetitions as it allows:
 * {@code ^/(api|v[12])/.+} gives {@code /api/a}. Not every construct is understood, so the caller must check that the
 * path matches. Pure.
 */
final class RegexSamplePathGenerator {
    private static final int MAX = 1000;

    private final String pattern;
    private int at;

    private RegexSamplePathGenerator(String pattern) {
        this.pattern = pattern;
    }

    /** Returns an example path for a well-formed regular expression. */
    static String of(String pattern) {
        String example = new RegexSamplePathGenerator(pattern).alternatives();
        return example.startsWith("/") ? example : "/" + example;
    }

    private String alternatives() {
        String first = sequence();
        while (takes('|')) {
            sequence();
        }
        return first;
    }

    private String sequence() {
        StringBuilder text = new StringBuilder();
        while (at < pattern.length() && pattern.charAt(at) != '|' && pattern.charAt(at) != ')') {
            String one = one();
            text.append(one.repeat(Math.min(times(), MAX)));
        }
        return text.toString();
    }

    private String one() {
        char sign = pattern.charAt(at++);
        return switch (sign) {
            case '^', '$' -> "";
            case '.' -> "a";
            case '\\' -> escaped();
            case '[' -> oneOf();
            case '(' -> group();
            default -> String.valueOf(sign);
        };
    }

    private String escaped() {
        char sign = at < pattern.length() ? pattern.charAt(at++) : '/';
        return switch (sign) {
            case 'd' -> "0";
            case 'w', 'D', 'S' -> "a";
            case 'W' -> "-";
            case 'A', 'b', 'B', 'z' -> "";
            default -> String.valueOf(sign);
        };
    }

    private String oneOf() {
        boolean negated = takes('^');
        String first = takes('\\') || at >= pattern.length() ? escaped() : String.valueOf(pattern.charAt(at++));
        while (at < pattern.length() && !takes(']')) {
            at += pattern.charAt(at) == '\\' ? 2 : 1;
        }
        return negated ? "a" : first;
    }

    /** Reads a group, which may have a name or only flags: {@code (?P<name>a)}, {@code (?i:a)}, {@code (?i)}. */
    private String group() {
        if (takes('?')) {
            while (at < pattern.length() && ":>)".indexOf(pattern.charAt(at)) < 0) {
                at++;
            }
            if (takes(')')) {
                return "";
            }
            at++;
        }
        String inner = alternatives();
        takes(')');
        return inner;
    }

    private int times() {
        int times = takes('*') || takes('?') ? 0 : 1;
        if (takes('{')) {
            int end = Math.max(at, pattern.indexOf('}', at));
            String min = pattern.substring(at, end).replaceFirst(",.*", "");
            times = min.matches("[0-9]{1,3}") ? Integer.parseInt(min) : 1;
            at = end + 1;
        } else if (times == 1) {
            takes('+');
        }
        takes('?');
        return times;
    }

    private boolean takes(char sign) {
        boolean there = at < pattern.length() && pattern.charAt(at) == sign;
        at += there ? 1 : 0;
        return there;
    }
}
