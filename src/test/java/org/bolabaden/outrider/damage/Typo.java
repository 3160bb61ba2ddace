package org.bolabaden.outrider.damage;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** One line of a text, counted from 0, and what a slip has made of it. */
record Typo(Damage.Kind kind, int line, String before, String after) {
    // The first directory of an absolute path stays, so that no program writes outside the rig.
    private static final Pattern WORD = Pattern.compile("\\b(?!(?<=/)(?:etc|run|var|tmp)/)\\w+");
    private static final Pattern KEY = Pattern.compile("^[\\s-]*[^\\s=]+[\\s=]?");
    private static final Pattern VALUE = Pattern.compile("[^\\s,\\[\\]{}]++(?<!:)");

    /** Returns all slips in the lines that are neither empty nor comments. */
    static List<Typo> allIn(String text) {
        List<String> lines = text.lines().toList();
        return IntStream.range(0, lines.size())
                .boxed()
                .flatMap(number -> in(number, lines.get(number).replaceFirst("(^|\\s+)#.*", "")).stream())
                .toList();
    }

    private static List<Typo> in(int number, String line) {
        Matcher key = KEY.matcher(line);
        if (!key.find()) {
            return List.of();
        }
        List<Typo> all = new ArrayList<>(List.of(new Typo(Damage.Kind.LINE_DROPPED, number, line, "")));
        for (MatchResult word : WORD.matcher(line).results().toList()) {
            Damage.Kind kind = word.start() < key.end() ? Damage.Kind.KEY_MISSPELT : Damage.Kind.VALUE_MISSPELT;
            all.add(new Typo(kind, number, line, replaced(line, word, misspelt(word.group()))));
        }
        for (MatchResult value :
                VALUE.matcher(line).region(key.end(), line.length()).results().toList()) {
            all.add(new Typo(Damage.Kind.VALUE_DROPPED, number, line, replaced(line, value, "")));
        }
        return all;
    }

    /** A word that ends with a digit gets the next digit. Any other gets its middle letter twice. */
    private static String misspelt(String word) {
        int last = word.length() - 1;
        return Character.isDigit(word.charAt(last))
                ? word.substring(0, last) + (Character.digit(word.charAt(last), 10) + 1) % 10
                : word.substring(0, last / 2 + 1) + word.substring(last / 2);
    }

    private static String replaced(String line, MatchResult part, String by) {
        return line.substring(0, part.start()) + by + line.substring(part.end());
    }

    String appliedTo(String text) {
        List<String> lines = new ArrayList<>(text.lines().toList());
        lines.set(line, after);
        return String.join("\n", lines) + "\n";
    }

    @Override
    public String toString() {
        return "line %d «%s» to «%s»".formatted(line + 1, before.strip(), after.strip());
    }
}
