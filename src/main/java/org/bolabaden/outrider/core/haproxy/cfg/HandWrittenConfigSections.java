package org.bolabaden.outrider.core.haproxy.cfg;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.bolabaden.outrider.core.config.settings.RenderedFileHeader;

/**
 * Splits a haproxy.cfg into sections, and finds those that a user would miss if the file were replaced. As in HAProxy,
 * a line that begins with a section keyword begins a section, indented or not. {@code global} and {@code defaults}
 * never count as missed: every file has its own, and they serve no clients alone. Pure.
 */
public final class HandWrittenConfigSections {
    // The section keywords of HAProxy 2.6 to 3.4, except global and defaults.
    private static final Set<String> WORDS =
            Set.of(("frontend backend listen peers resolvers userlist mailers cache program ring http-errors"
                            + " log-forward log-profile fcgi-app crt-store traces acme healthcheck")
                    .split(" "));
    // The sections that the built-in templates render. Any backend counts, since it is useless without a frontend.
    private static final Pattern OURS =
            Pattern.compile("frontend (fe|outrider):.*|backend .*|cache outrider-.*|userlist outrider:.*");
    private static final Pattern BLANKS = Pattern.compile("[ \\t]+");

    private HandWrittenConfigSections() {}

    /**
     * One whole section of haproxy.cfg.
     *
     * @param word the keyword that begins it
     * @param lines its unchanged lines, including the first, without blank lines at the end
     */
    public record Section(String word, List<String> lines) {
        public Section {
            lines = List.copyOf(lines);
        }
    }

    /** All sections, {@code global} and {@code defaults} included; what stands before the first has no word. */
    public static List<Section> split(String text) {
        List<Section> sections = new ArrayList<>();
        List<String> lines = new ArrayList<>();
        String word = "";
        for (String line : text.lines().toList()) {
            String first = firstWord(line.strip());
            if (begins(first)) {
                add(sections, word, lines);
                word = first;
                lines = new ArrayList<>();
            }
            lines.add(line);
        }
        add(sections, word, lines);
        return sections;
    }

    /** Returns the first word of a line that has no leading blanks. */
    public static String firstWord(String line) {
        int end = 0;
        while (end < line.length() && line.charAt(end) != ' ' && line.charAt(end) != '\t') {
            end++;
        }
        return line.substring(0, end);
    }

    /** Whether a line with that first word begins a section. */
    public static boolean begins(String word) {
        return WORDS.contains(word) || word.equals("global") || word.equals("defaults");
    }

    private static void add(List<Section> sections, String word, List<String> lines) {
        while (!lines.isEmpty() && lines.getLast().isBlank()) {
            lines.removeLast();
        }
        if (!lines.isEmpty()) {
            sections.add(new Section(word, lines));
        }
    }

    /** Returns the sections that the new file lacks. If the old file is ours, only sections that a user added count. */
    public static List<String> lost(String before, String after) {
        Set<String> lost = of(before);
        lost.removeAll(of(after));
        if (RenderedFileHeader.isOurs(before)) {
            lost.removeIf(section -> OURS.matcher(section).matches());
        }
        return List.copyOf(lost);
    }

    /** Returns the sections' headings, such as {@code frontend stats}, in the file's order. */
    static Set<String> of(String text) {
        Set<String> found = new LinkedHashSet<>();
        text.lines().forEach(line -> {
            String[] words = BLANKS.split(line.strip(), 3);
            if (WORDS.contains(words[0])) {
                found.add(words.length == 1 ? words[0] : words[0] + " " + unquoted(words[1]));
            }
        });
        return found;
    }

    private static String unquoted(String name) {
        return name.replaceAll("[\"']|#.*", "");
    }
}
