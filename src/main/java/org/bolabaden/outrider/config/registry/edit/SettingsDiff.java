package org.bolabaden.outrider.config.registry.edit;

import com.github.difflib.DiffUtils;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.snakeyaml.engine.v2.nodes.CollectionNode;
import org.snakeyaml.engine.v2.nodes.ScalarNode;

/**
 * The differences between two versions of a settings file, without secrets. Any key of a plugin may hold a secret, so a value is shown
 * only if its key is known to hold none. Pure.
 */
public final class SettingsDiff {
    private static final String HIDDEN = "(hidden)";
    private static final Pattern OPEN_KEY =
            Pattern.compile("(?i)(?!.*\\.(plugin|custom\\w+|headers)\\.[^.]+$)(?!.*\\.plugin\\.).*\\b("
                    + "address|listen|server|names?|zone|provider|title|services?|middlewares|entryPoints|\\w+_entrypoint|rule|priority|to|scheme"
                    + "|trustedIPs|sourceRange|(min_)?level|format|events|options|(min)?version|moduleName|average|burst|status|recovery"
                    + "|consecutive_failures|\\w+_file|usersFile|input|output)");
    // A URL's path or user, and a rule's header or path, may be a secret.
    private static final Pattern OPEN_VALUE =
            Pattern.compile("(?!.*(://.*[/@]|:.*@))[\\w .:/*@\\[\\]-]*|Host(SNI)?\\(`[^`]*`\\)");
    private static final Pattern SWITCH_OR_DURATION =
            Pattern.compile("true|false|on|off|\\{}|([0-9]{1,4}(ms|s|m|h)){1,3}");
    private static final Pattern OPEN_DIRECTIVE = Pattern.compile(
            "(global|defaults|frontend|backend|listen|bind|server|mode|balance|timeout|maxconn|nbthread|retries|default_backend|tune\\.\\S+)( \\S+){0,2}");

    private record Line(String whole, String shown) {}

    private SettingsDiff() {}

    /** Returns a line with {@code -} or {@code +} for each value that goes or comes. The order of keys does not count. */
    public static List<String> ofYaml(String before, String after) {
        return between(values(before), values(after));
    }

    /** Does the same for each directive of a HAProxy configuration. */
    public static List<String> ofHaproxy(String before, String after) {
        return between(directives(before), directives(after));
    }

    private static List<String> between(List<Line> before, List<Line> after) {
        return DiffUtils.diff(before, after).getDeltas().stream()
                .flatMap(delta -> Stream.concat(
                        delta.getSource().getLines().stream().map(line -> "- " + line.shown),
                        delta.getTarget().getLines().stream().map(line -> "+ " + line.shown)))
                .toList();
    }

    private static List<Line> values(String text) {
        return new YamlTextEditor(text)
                .entries().stream()
                        .filter(entry -> !(entry.value() instanceof CollectionNode<?> all)
                                || all.getValue().isEmpty())
                        .sorted(Comparator.comparing(entry -> String.join(".", entry.path())))
                        .map(entry -> value(
                                String.join(".", entry.path()),
                                entry.value() instanceof ScalarNode scalar ? scalar.getValue() : "{}"))
                        .toList();
    }

    private static Line value(String key, String value) {
        boolean open = SWITCH_OR_DURATION.matcher(value).matches()
                || (OPEN_KEY.matcher(key).matches() && OPEN_VALUE.matcher(value).matches());
        return new Line(key + ": " + value, key + ": " + (open ? value : HIDDEN));
    }

    private static List<Line> directives(String text) {
        return text.lines()
                .map(line -> line.replaceFirst("(^|\\s)#.*", "").strip().replaceAll("\\s+", " "))
                .filter(line -> !line.isEmpty())
                .map(line -> new Line(
                        line, OPEN_DIRECTIVE.matcher(line).matches() ? line : line.replaceFirst(" .*", " " + HIDDEN)))
                .toList();
    }
}
