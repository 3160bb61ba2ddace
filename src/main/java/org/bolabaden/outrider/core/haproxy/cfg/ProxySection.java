package org.bolabaden.outrider.core.haproxy.cfg;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A section of a haproxy.cfg.
 *
 * @param lines its lines, preceded by those of its {@code defaults}
 */
public record ProxySection(String kind, String name, int number, List<Line> lines) {
    private static final List<String> UNSEEN_DEFAULTS = List.of("defaults of another file");
    private static final Pattern HAS_DEFAULTS = Pattern.compile("frontend|backend|listen");
    private static final Pattern TWO_WORDS = Pattern.compile("no|option|timeout|stats|stick|(http|tcp)-.*");
    private static final Pattern ESCAPED = Pattern.compile("\\\\(x\\p{XDigit}{2}|t)");

    /** One line of a haproxy.cfg as words, without quotes and comment. */
    public record Line(int number, List<String> words) {
        /** Returns true for the line that stands for the defaults of another file. */
        boolean isUnseenDefaults() {
            return words.equals(UNSEEN_DEFAULTS);
        }

        public String word(int at) {
            return at >= 0 && at < words.size() ? words.get(at) : "";
        }

        public String text() {
            return String.join(" ", words);
        }

        /** Returns the word that follows that one in the line; empty if there is none. */
        public String after(String word) {
            return words.contains(word) ? word(words.indexOf(word) + 1) : "";
        }

        /** Returns the line's words from {@code if} or {@code unless} on; none if it has no condition. */
        public List<String> condition() {
            return words.subList(action().words.size(), words.size());
        }

        /** The line without its condition. */
        public Line action() {
            return new Line(
                    number,
                    words.stream()
                            .takeWhile(word -> !word.equals("if") && !word.equals("unless"))
                            .toList());
        }

        /** Names the line without its values, which may be secrets. */
        @Override
        public String toString() {
            return "line " + number + " (" + word(0)
                    + (TWO_WORDS.matcher(word(0)).matches() ? " " + word(1) : "") + ")";
        }
    }

    /**
     * Splits a file into sections. Unless it is the first file, the defaults of an earlier file hold until it has its
     * own.
     */
    public static List<ProxySection> of(String text, boolean first) {
        List<ProxySection> sections = new ArrayList<>(List.of(new ProxySection("global", "", 1, new ArrayList<>())));
        Map<String, List<Line>> defaults = new HashMap<>(first ? Map.of("", List.of()) : Map.of());
        int number = 0;
        for (String written : text.lines().toList()) {
            Line line = new Line(++number, words(written));
            if (HandWrittenConfigSections.begins(line.word(0))) {
                sections.add(begunBy(line, defaults));
            } else if (!line.words.isEmpty()) {
                sections.getLast().lines.add(line);
            }
        }
        return sections;
    }

    /**
     * Splits a line into words. Escaped line breaks are kept, for checks. Other escaped bytes become a variable, which
     * no reader takes for a fixed value.
     */
    private static List<String> words(String written) {
        return ConfigLineTokenizer.of(ESCAPED.matcher(written)
                .replaceAll("\\$")
                .replace("\\r", "\\\r")
                .replace("\\n", "\\\n"));
    }

    private static ProxySection begunBy(Line head, Map<String, List<Line>> defaults) {
        String kind = head.word(0);
        boolean proxy = HAS_DEFAULTS.matcher(kind).matches();
        List<Line> lines = new ArrayList<>();
        if (proxy || (kind.equals("defaults") && head.words.contains("from"))) {
            // A defaults section in another file may have any rule, so it is represented by a line that counts as
            // unknown.
            Line unseen = new Line(head.number, UNSEEN_DEFAULTS);
            lines.addAll(defaults.getOrDefault(head.after("from"), List.of(unseen)));
        }
        if (proxy && head.words.size() > 2 && !head.word(2).equals("from")) {
            // Before HAProxy 1.6 the address to bind stood in the section's first line.
            lines.add(new Line(head.number, List.of("bind", head.word(2))));
        }
        if (kind.equals("defaults")) {
            defaults.put("", lines);
            defaults.put(head.word(1), lines);
        }
        return new ProxySection(kind, head.word(1), head.number, lines);
    }

    /** The lines with that first word. */
    public List<Line> all(String word) {
        return lines.stream().filter(line -> line.word(0).equals(word)).toList();
    }

    public boolean isInherited(Line line) {
        return line.number < number;
    }

    /** Returns how many more {@code .if} than {@code .endif} the section's own lines have. */
    long conditionsOpened() {
        return lines.stream()
                .filter(line -> !isInherited(line))
                .mapToLong(line -> line.word(0).equals(".if") ? 1 : line.word(0).equals(".endif") ? -1 : 0)
                .sum();
    }

    public boolean isFrontend() {
        return kind.equals("frontend") || kind.equals("listen");
    }

    public boolean isBackend() {
        return kind.equals("backend") || kind.equals("listen");
    }

    public boolean isHttp() {
        return !all("mode").isEmpty() && all("mode").getLast().word(1).equals("http");
    }

    public boolean isDisabled() {
        return lines.stream()
                .map(Line::text)
                .filter(text -> text.equals("disabled") || text.equals("enabled"))
                .reduce((first, later) -> later)
                .equals(Optional.of("disabled"));
    }
}
