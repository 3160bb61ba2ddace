package org.bolabaden.outrider.core.config.load.settings;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.load.common.FilePathSchemas;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.yaml.DuplicateNameChecker;
import org.bolabaden.outrider.core.config.yaml.ErrorCollector;
import org.bolabaden.outrider.core.config.yaml.ValueWithPosition;
import org.bolabaden.outrider.core.config.yaml.YamlNode;
import org.bolabaden.outrider.support.observe.ConfigExcerptRedactor;
import org.jspecify.annotations.Nullable;

/**
 * Checks that no two templates write the same file, where each would undo the other's work and reload a proxy, and that
 * none overwrites a file of the user's.
 */
public final class TemplateOutputPathValidator {
    private TemplateOutputPathValidator() {}

    /**
     * Reports each template whose output an earlier template also writes, or Outrider reads.
     *
     * @param watcher watcher.yaml as written
     * @param directory what relative paths are relative to
     */
    public static void check(YamlNode watcher, Path directory, ErrorCollector errors) {
        DuplicateNameChecker outputs = new DuplicateNameChecker("two templates write the same file", errors);
        List<YamlNode> templates =
                value(watcher, "templates") instanceof YamlNode.Sequence list ? list.items() : List.of();
        Set<Path> read = read(watcher, templates, directory);
        for (int i = 0; i < templates.size(); i++) {
            String key = "templates[" + i + "].output";
            path(templates.get(i), "output").ifPresent(written -> {
                ValueWithPosition<Path> output = new ValueWithPosition<>(written.value(), written.position(), key);
                Path file = absolute(directory, output.value());
                outputs.claim(file, output);
                if (read.contains(file)) {
                    errors.add(
                            output,
                            ConfigExcerptRedactor.name(output.value().toString())
                                    + " is a file that Outrider reads, expected a different output path");
                }
            });
        }
    }

    /**
     * Returns the files that Outrider reads: watcher.yaml, the registry and the user's templates. The registry's
     * includes are not known here.
     */
    private static Set<Path> read(YamlNode watcher, List<YamlNode> templates, Path directory) {
        Path source = path(watcher, "source").map(ValueWithPosition::value).orElse(Path.of("services.yaml"));
        Stream<Path> inputs = templates.stream()
                .flatMap(template -> path(template, "input").stream())
                .map(ValueWithPosition::value)
                .filter(input -> !input.toString().startsWith(NodeSettings.Template.BUILTIN));
        return Stream.concat(Stream.of(Path.of("watcher.yaml"), source), inputs)
                .map(file -> absolute(directory, file))
                .collect(Collectors.toSet());
    }

    private static Optional<ValueWithPosition<Path>> path(YamlNode mapping, String key) {
        return value(mapping, key) instanceof YamlNode.Scalar text
                ? FilePathSchemas.WRITTEN
                        .parse(text.text())
                        .map(path -> new ValueWithPosition<>(path, text.position(), key))
                : Optional.empty();
    }

    private static @Nullable YamlNode value(YamlNode mapping, String key) {
        return mapping instanceof YamlNode.Mapping written
                ? written.find(key).map(YamlNode.Entry::value).orElse(null)
                : null;
    }

    private static Path absolute(Path directory, Path file) {
        return directory.resolve(file).toAbsolutePath().normalize();
    }
}
