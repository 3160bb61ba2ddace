package org.bolabaden.outrider.importing;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.bolabaden.outrider.haproxy.ConfigurationWords;
import org.bolabaden.outrider.haproxy.UserSections;

/**
 * A section of a haproxy.cfg.
 *
 * @param lines those of its {@code defaults} first
 */
record ProxySection(String kind, String name, int number, List<Line> lines) {
    /** One line, without quotes and comment. */
    record Line(int number, List<String> words) {
        String word(int at) {
            return at >= 0 && at < words.size() ? words.get(at) : "";
        }

        boolean begins(String text) {
            return (String.join(" ", words) + " ").startsWith(text + " ");
        }

        /** The word behind that one; empty: it is not there. */
        String after(String word) {
            return words.contains(word) ? word(words.indexOf(word) + 1) : "";
        }

        /** From {@code if} or {@code unless} on; none: it always holds. */
        List<String> condition() {
            return words.stream()
                    .dropWhile(word -> !word.equals("if") && !word.equals("unless"))
                    .toList();
        }

        /** Without its values, which may be secrets. */
        @Override
        public String toString() {
            return "line " + number + " (" + word(0)
                    + (word(0).matches("option|timeout|stats|stick|(http|tcp)-.*") ? " " + word(1) : "") + ")";
        }
    }

    static List<ProxySection> of(String text) {
        List<ProxySection> sections = new ArrayList<>(List.of(new ProxySection("global", "", 1, new ArrayList<>())));
        Map<String, List<Line>> defaults = new HashMap<>();
        int number = 0;
        for (String written : text.lines().toList()) {
            Line line = new Line(++number, ConfigurationWords.of(written));
            if (UserSections.begins(line.word(0))) {
                boolean fresh = line.word(0).equals("defaults");
                List<Line> lines = new ArrayList<>(
                        fresh && line.after("from").isEmpty()
                                ? List.of()
                                : defaults.getOrDefault(line.after("from"), List.of()));
                sections.add(new ProxySection(line.word(0), line.word(1), number, lines));
                if (fresh) {
                    defaults.put("", lines);
                    defaults.put(line.word(1), lines);
                }
            } else if (!line.words.isEmpty()) {
                sections.getLast().lines.add(line);
            }
        }
        return sections;
    }

    List<Line> all(String beginning) {
        return lines.stream().filter(line -> line.begins(beginning)).toList();
    }

    boolean isHttp() {
        return !all("mode").isEmpty() && all("mode").getLast().word(1).equals("http");
    }
}
