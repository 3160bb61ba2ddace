package org.bolabaden.outrider.core.config.load;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import org.bolabaden.outrider.core.config.load.services.RegistrySchema;
import org.bolabaden.outrider.core.config.yaml.ConfigurationError;
import org.bolabaden.outrider.core.config.yaml.ErrorCollector;
import org.bolabaden.outrider.core.config.yaml.SourceFile;
import org.bolabaden.outrider.core.config.yaml.YamlDecodeCursor;
import org.bolabaden.outrider.core.config.yaml.YamlFileDecodeOptions;
import org.bolabaden.outrider.core.config.yaml.YamlReader;

/** Checks a text for services.yaml that is in no file yet. */
public final class RegistryTextValidator {
    private RegistryTextValidator() {}

    /**
     * Returns the first error in a registry's text, or empty if there is none. Each key is checked by itself only.
     */
    public static Optional<String> error(String yaml) {
        ErrorCollector errors = new ErrorCollector();
        new YamlReader(errors, KnownConfigKeys::has)
                .read(SourceFile.of(Path.of(""), yaml.getBytes(StandardCharsets.UTF_8)))
                .ifPresent(tree -> RegistrySchema.INCLUDED.decode(
                        tree,
                        new YamlDecodeCursor(
                                errors,
                                new YamlFileDecodeOptions(Path.of(""), KnownConfigKeys::has, Optional.empty()))));
        return errors.sorted().stream().findFirst().map(ConfigurationError::message);
    }
}
