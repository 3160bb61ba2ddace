package org.bolabaden.outrider.cli.edit;

import com.github.difflib.DiffUtils;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.snakeyaml.engine.v2.nodes.CollectionNode;
import org.snakeyaml.engine.v2.nodes.ScalarNode;

/** The differences between two versions of a settings file, without secrets. Pure. */
public final class SettingsDiff {
    private record Line(String whole, String shown) {}

    private SettingsDiff() {}

    /**
     * Returns a line with {@code -} or {@code +} for each value that goes or comes. The order of keys does not count.
     */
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
        return new Line(key + ": " + value, key + ": " + ShownValue.of(key, value));
    }

    private static List<Line> directives(String text) {
        return Setting.withoutComments(text).stream()
                .filter(line -> !line.isEmpty())
                .map(line -> new Line(line, ShownValue.ofDirective(line)))
                .toList();
    }
}
