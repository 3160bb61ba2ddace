package org.bolabaden.outrider.cli.edit;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.bolabaden.outrider.cli.edit.YamlTextEditor.Member;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.ScalarNode;

/** Reads and completes the entry points of a traefik.yml for the installer. Pure. */
public final class TraefikEntryPoints {
    private static final String SHARED = "reusePort: true";

    private TraefikEntryPoints() {}

    /** Returns a line {@code NAME ADDRESS REUSEPORT} for each. A value that is not written is a dash. */
    public static List<String> of(String file) {
        return YamlLines.of(file).entryPoints().stream()
                .map(entryPoint -> String.join(
                        " ",
                        entryPoint.name(),
                        value(entryPoint, "address").orElse("-"),
                        value(entryPoint, "reusePort").orElse("-").toLowerCase(Locale.ROOT)))
                .toList();
    }

    /**
     * Adds {@code reusePort: true} to each entry point that lacks the key. Only then can a second Traefik start beside
     * the first.
     */
    public static String withSharedPorts(String file) {
        YamlLines lines = YamlLines.of(file);
        for (Member entryPoint : lines.entryPoints().reversed()) {
            if (!(entryPoint.value() instanceof MappingNode mapping)
                    || YamlLines.isAlias(entryPoint)
                    || !YamlLines.named(entryPoint.members(), "reusePort").isEmpty()) {
                continue;
            }
            lines = YamlLines.isBlock(mapping)
                    ? lines.insertedAfter(
                            lines.last(mapping),
                            List.of(lines.margin(mapping.getValue().getFirst().getKeyNode()) + SHARED))
                    : lines.withFirst(mapping, SHARED);
        }
        return lines.text();
    }

    private static Optional<String> value(Member entryPoint, String key) {
        return YamlLines.named(entryPoint.members(), key).stream()
                .map(member -> member.value() instanceof ScalarNode scalar ? scalar.getValue() : "")
                .filter(value -> value.matches("\\S+"))
                .findFirst();
    }
}
