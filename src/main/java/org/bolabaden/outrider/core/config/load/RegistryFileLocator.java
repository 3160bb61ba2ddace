package org.bolabaden.outrider.core.config.load;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.core.config.settings.DistributionSettings;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.yaml.ErrorCollector;
import org.bolabaden.outrider.core.config.yaml.SourcePosition;

/**
 * Locates the registry's first file: at the path in watcher.yaml, or at the same relative path in the commit that was
 * pulled.
 *
 * @param directory the configuration directory
 */
record RegistryFileLocator(Path directory, NodeSettings settings, DistributionSettings distribution) {
    /** Returns the registry's first file. If it cannot be located, the error is reported and the result is empty. */
    Optional<Path> file(ErrorCollector errors) {
        return distribution.git().isEmpty() ? Optional.of(settings.source()) : pulled(errors);
    }

    /** Returns whether there is a registry to read. It is false only before the first commit has been fetched. */
    boolean isThere() {
        return distribution.git().isEmpty() || Files.exists(current());
    }

    /** Returns the link to the current commit, whose change means a new registry. Without git the set is empty. */
    Set<Path> watched() {
        return distribution.git().isEmpty() ? Set.of() : Set.of(current());
    }

    private Path current() {
        return DistributionSettings.current(settings.stateDir());
    }

    private Optional<Path> pulled(ErrorCollector errors) {
        Path home = directory.toAbsolutePath().normalize();
        Path source = settings.source().toAbsolutePath().normalize();
        if (!source.startsWith(home)) {
            errors.add(
                    SourcePosition.startOf(directory.resolve("watcher.yaml")),
                    "source: is outside of the configuration directory, but distribution.yaml has method: git; expected a"
                            + " file name relative to the repository directory ('path' in distribution.yaml),"
                            + " or method: none in distribution.yaml");
            return Optional.empty();
        }
        try {
            // The link is resolved once, so that all files of one load come from the same commit.
            return Optional.of(current().toRealPath().resolve(home.relativize(source)));
        } catch (IOException nothing) {
            errors.add(
                    SourcePosition.startOf(directory.resolve("distribution.yaml")),
                    "no commit was fetched yet, expected one in " + current() + "; start 'outrider run' to fetch it");
            return Optional.empty();
        }
    }
}
