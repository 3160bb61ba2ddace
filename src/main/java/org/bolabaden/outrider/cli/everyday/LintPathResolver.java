package org.bolabaden.outrider.cli.everyday;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.load.ConfigFileKind;
import org.bolabaden.outrider.core.config.load.ConfigurationDirectory;
import org.bolabaden.outrider.core.config.load.warnings.SecretFilePaths;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.yaml.ConfigurationException;

/** Finds the configuration that {@code outrider lint} checks for the path that it was given. */
final class LintPathResolver {
    private LintPathResolver() {}

    /**
     * Returns the files to check. An included file, a template or a secret means something only as a part of its
     * configuration, so that whole configuration is checked.
     *
     * @param configured the value of {@code --config}
     */
    static ConfigurationDirectory of(Path given, Path configured) {
        if (Files.isDirectory(given)
                || (!Files.exists(given) && !given.toString().matches(".*\\.ya?ml"))) {
            return directory(given);
        }
        Stream<Path> above = Stream.iterate(
                given.toAbsolutePath().normalize(),
                path -> path.getNameCount() > 0,
                path -> path.resolve("..").normalize());
        return Stream.concat(Stream.of(configured), above)
                .filter(place -> Stream.of(ConfigFileKind.values()).anyMatch(kind -> Files.exists(kind.in(place))))
                .map(LintPathResolver::directory)
                .filter(directory -> hasPart(directory, given))
                .findFirst()
                .orElseGet(() -> alone(given));
    }

    private static ConfigurationDirectory directory(Path path) {
        return new ConfigurationDirectory(path, System.getenv());
    }

    private static ConfigurationDirectory alone(Path file) {
        if (String.valueOf(file.getFileName()).matches("haproxy.*\\.cfg|(docker-)?compose\\.ya?ml")) {
            throw new IllegalArgumentException(file + " is not one of Outrider's files; 'outrider import " + file
                    + "' prints a services.yaml for it");
        }
        return ConfigurationDirectory.ofFile(file, System.getenv());
    }

    private static boolean hasPart(ConfigurationDirectory directory, Path file) {
        try {
            NodeSettings settings = directory.settings();
            if (Stream.of(settings.source(), directory.watcherFile(), directory.distributionFile())
                    .anyMatch(own -> isSame(own, file))) {
                return false;
            }
            List<Path> parts = new ArrayList<>(List.of(Path.of(directory.location(), "secrets.env")));
            directory.lint(registry ->
                    parts.addAll(SecretFilePaths.of(settings, registry).values()));
            parts.addAll(directory.watched());
            settings.templates().forEach(template -> parts.add(Path.of(template.input())));
            return parts.stream().anyMatch(part -> isSame(part, file));
        } catch (ConfigurationException partsUnknown) {
            return false;
        }
    }

    private static boolean isSame(Path one, Path other) {
        try {
            return Files.isSameFile(one, other);
        } catch (IOException missing) {
            return false;
        }
    }
}
