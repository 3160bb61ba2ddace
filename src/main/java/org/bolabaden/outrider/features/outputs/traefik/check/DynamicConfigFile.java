package org.bolabaden.outrider.features.outputs.traefik.check;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.features.fleet.traefik.model.ConfigElementKind;
import org.bolabaden.outrider.features.outputs.traefik.check.YamlValue.Entry;
import org.bolabaden.outrider.features.outputs.traefik.check.YamlValue.Table;

/** One parsed file of Traefik's file provider. */
public record DynamicConfigFile(Path path, Table root) {
    // Begins an action of Go's templates, through which Traefik runs its files before it reads them as YAML.
    private static final String TEMPLATED = "{{";

    /** Parses a file's text. If it cannot be read or checked, adds the reason to the errors and returns empty. */
    static Optional<DynamicConfigFile> read(Path path, String text, ConfigFileErrors errors) {
        int templated = text.indexOf(TEMPLATED);
        if (templated >= 0) {
            int line = 1
                    + (int) text.substring(0, templated)
                            .chars()
                            .filter(c -> c == '\n')
                            .count();
            errors.add(
                    line,
                    "has '{{', which Traefik treats as a Go template, so Outrider cannot check the result;"
                            + " expected plain YAML (inside double quotes \"\\u007b\\u007b\" gives literal braces)");
            return Optional.empty();
        }
        return TraefikYamlReader.read(text, errors).map(root -> new DynamicConfigFile(path, root));
    }

    /** Returns true if Traefik runs the text through Go's templates before it reads it. */
    public static boolean isTemplated(String text) {
        return text.contains(TEMPLATED);
    }

    /** Returns the file's definitions of one kind, by name. */
    Map<String, Entry> defined(ConfigElementKind kind) {
        return root.table(kind.section())
                .flatMap(section -> section.table(kind.key()))
                .map(Table::entries)
                .orElse(Map.of());
    }
}
