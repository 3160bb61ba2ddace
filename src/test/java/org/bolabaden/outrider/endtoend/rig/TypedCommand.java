package org.bolabaden.outrider.endtoend.rig;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A command of a {@code console} block, with what the page says that it prints.
 *
 * @param machine the word before the prompt's dollar
 * @param shown its output on the page, where {@code …} stands for any text
 */
public record TypedCommand(String machine, String command, String shown) {
    private static final Pattern PROMPTED =
            Pattern.compile("(?ms)^(node\\d|laptop)\\$ (.*?(?<!\\\\))\\n(.*?)(?=^\\w+\\$ |\\z)");

    /** Times, durations, the hashes of registries and HAProxy's process differ from run to run. */
    private static final Pattern VARYING = Pattern.compile(
            "\\d{4}-\\d\\d-\\d\\d[T ]?[\\d:.]*Z?|\\d\\d:\\d\\d:[\\d.]+Z?|\\b([\\d.]+ ?(ms|µs|s|m|h|days?))+\\b|\\b[0-9a-f]{12}\\b"
                    + "|haproxy \\S+ pid \\d+|(?<= )\\d+\\.\\d+(?= )");

    public static List<TypedCommand> of(String block) {
        return PROMPTED.matcher(block)
                .results()
                .map(found -> new TypedCommand(found.group(1), found.group(2), found.group(3)))
                .toList();
    }

    public boolean matches(String printed) {
        String pattern = Stream.of(comparable(shown).split(" ?… ?", -1))
                .map(Pattern::quote)
                .collect(Collectors.joining(".*"));
        return comparable(printed).matches(pattern);
    }

    /** Its lines on the page, with that output. */
    public String withOutput(String printed) {
        return machine + "$ " + command + "\n" + (printed.isBlank() ? "" : printed.stripTrailing() + "\n");
    }

    private static String comparable(String text) {
        return VARYING.matcher(text).replaceAll("#").replaceAll("\\s+", " ").strip();
    }
}
