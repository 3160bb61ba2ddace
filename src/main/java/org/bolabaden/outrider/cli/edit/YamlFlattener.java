package org.bolabaden.outrider.cli.edit;

import java.util.List;
import java.util.stream.Stream;
import org.bolabaden.outrider.cli.edit.YamlTextEditor.Entry;
import org.snakeyaml.engine.v2.nodes.ScalarNode;

/**
 * The keys and values of a YAML file in one spelling, so that a script need not know YAML's quotes, comments and
 * styles. Pure.
 */
public final class YamlFlattener {
    private YamlFlattener() {}

    /**
     * Returns a line such as {@code api:} for each mapping and list, and one such as {@code api: listen: 10.8.0.1:9180}
     * for each value. The items of a list have the keys of the list.
     */
    public static List<String> of(String file) {
        return new YamlTextEditor(file)
                .entries().stream().map(YamlFlattener::line).distinct().toList();
    }

    private static String line(Entry entry) {
        String value = entry.value() instanceof ScalarNode scalar ? scalar.getValue() : "";
        return String.join(
                        ": ",
                        Stream.concat(entry.path().stream(), Stream.of(value)).toList())
                .replaceAll("\\p{Cntrl}", " ")
                .strip();
    }
}
