package org.bolabaden.outrider.core.config.yaml;

import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.bolabaden.outrider.core.config.settings.RegistryRightsCheck;

/**
 * The settings that apply while a whole file is decoded.
 *
 * @param directory the base of relative paths in the file
 * @param keys tests whether a word is a key of Outrider's files, which a message may quote because it is no secret
 * @param rightsCheck what a registry file may name on this node; empty for this node's own files
 * @param namesFile is told each place at which the registry names a file
 */
public record YamlFileDecodeOptions(
        Path directory,
        Predicate<String> keys,
        Optional<RegistryRightsCheck> rightsCheck,
        Consumer<SourcePosition> namesFile) {
    /** Creates options that do not record where files are named. */
    public YamlFileDecodeOptions(Path directory, Predicate<String> keys, Optional<RegistryRightsCheck> rightsCheck) {
        this(directory, keys, rightsCheck, _ -> {});
    }

    /** Returns these options with another listener for the places at which files are named. */
    public YamlFileDecodeOptions telling(Consumer<SourcePosition> listener) {
        return new YamlFileDecodeOptions(directory, keys, rightsCheck, listener);
    }

    /** Resolves a path in the file against the base directory. */
    public Path resolve(Path written) {
        return directory.resolve(written);
    }
}
