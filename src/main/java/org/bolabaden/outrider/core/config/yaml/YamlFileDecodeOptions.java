package org.bolabaden.outrider.core.config.yaml;

import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Predicate;
import org.bolabaden.outrider.core.config.settings.RegistryRightsCheck;

/**
 * The settings that apply while a whole file is decoded.
 *
 * @param directory the base of relative paths in the file
 * @param keys tests whether a word is a key of Outrider's files, which a message may quote because it is no secret
 * @param rightsCheck what a registry file may name on this node; empty for this node's own files
 */
public record YamlFileDecodeOptions(Path directory, Predicate<String> keys, Optional<RegistryRightsCheck> rightsCheck) {
    /** Resolves a path in the file against the base directory. */
    public Path resolve(Path written) {
        return directory.resolve(written);
    }
}
