package org.bolabaden.outrider.docker;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Fills in the variables of a Compose file as Compose does: from the environment, else from {@code .env} beside the file, else by
 * what the file says itself. One that nobody set stays as it is written.
 *
 * @param known by name
 */
public record Variables(Map<String, String> known) {
    private static final Pattern VARIABLE = Pattern.compile(
            "\\$(?:(?<escaped>\\$)|\\{(?<braced>\\w+)(?:(?<sign>:?[-?+])(?<other>[^{}]*))?}|(?<bare>[A-Za-z_]\\w*))");
    private static final Pattern ASSIGNMENT =
            Pattern.compile("\\s*(?:export\\s+)?(\\w+)\\s*=\\s*(?:\"([^\"]*)\"|'([^']*)'|(.*?))(?:\\s+#.*)?\\s*");
    // Stands for a dollar sign that is meant.
    private static final char DOLLAR = '\ue000';
    private static final int DEEPEST = 10;

    /** Those of a directory's files. */
    static Variables of(Path directory, Map<String, String> environment) {
        Map<String, String> known = new HashMap<>();
        try {
            Path file = directory.resolve(".env");
            if (Files.isRegularFile(file)) {
                for (String line : Files.readAllLines(file)) {
                    Matcher assignment = ASSIGNMENT.matcher(line);
                    if (assignment.matches()) {
                        known.put(assignment.group(1), value(assignment));
                    }
                }
            }
        } catch (IOException unreadable) {
            // What it would have said is named where it is missing.
            known.clear();
        }
        known.putAll(environment);
        return new Variables(known);
    }

    private static String value(Matcher assignment) {
        for (int group = 2; group < assignment.groupCount(); group++) {
            if (assignment.group(group) != null) {
                return assignment.group(group);
            }
        }
        return assignment.group(assignment.groupCount());
    }

    /** The text with all of them that are known. */
    String fill(String text) {
        String filled = text;
        // A default may have variables too: the innermost come first.
        for (int depth = 0; depth < DEEPEST; depth++) {
            String next = VARIABLE.matcher(filled).replaceAll(found -> Matcher.quoteReplacement(filled(found)));
            if (next.equals(filled)) {
                break;
            }
            filled = next;
        }
        return filled.replace(DOLLAR, '$');
    }

    private String filled(MatchResult found) {
        if (found.group("escaped") != null) {
            return String.valueOf(DOLLAR);
        }
        String name = found.group("braced") != null ? found.group("braced") : found.group("bare");
        String sign = Optional.ofNullable(found.group("sign")).orElse("");
        Optional<String> value =
                Optional.ofNullable(known.get(name)).filter(text -> !sign.startsWith(":") || !text.isEmpty());
        String other = Optional.ofNullable(found.group("other")).orElse("");
        return switch (sign.replace(":", "")) {
            case "-" -> value.orElse(other);
            case "+" -> value.isPresent() ? other : "";
            default -> value.orElse(found.group());
        };
    }

    /** The first one in a text that nobody filled in; empty: there is none. */
    public static Optional<String> missing(String text) {
        return VARIABLE.matcher(text)
                .results()
                .filter(found -> found.group("escaped") == null)
                .map(MatchResult::group)
                .findFirst();
    }
}
