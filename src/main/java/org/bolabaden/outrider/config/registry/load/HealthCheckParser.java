package org.bolabaden.outrider.config.registry.load;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.bolabaden.outrider.config.registry.checks.HealthCheckDefinition;
import org.bolabaden.outrider.config.registry.load.checks.CheckSchema;
import org.bolabaden.outrider.config.registry.yaml.ErrorCollector;
import org.bolabaden.outrider.config.registry.yaml.SourceFile;
import org.bolabaden.outrider.config.registry.yaml.YamlDecodeCursor;
import org.bolabaden.outrider.config.registry.yaml.YamlFileDecodeOptions;
import org.bolabaden.outrider.config.registry.yaml.YamlReader;

/** Makes a check of the keys that {@code check:} has in services.yaml. */
public final class HealthCheckParser {
    private HealthCheckParser() {}

    /** Returns the single check that the YAML or JSON describes; empty if it has an error, or no {@code type}. */
    public static Optional<HealthCheckDefinition> parse(String text, HealthCheckDefinition.Schedule schedule) {
        ErrorCollector errors = new ErrorCollector();
        Path nowhere = Path.of("");
        YamlDecodeCursor cursor = new YamlDecodeCursor(
                errors, new YamlFileDecodeOptions(nowhere, KnownConfigKeys::has, Optional.empty()));
        return new YamlReader(errors, KnownConfigKeys::has)
                .read(SourceFile.of(nowhere, text.getBytes(StandardCharsets.UTF_8)))
                .flatMap(tree -> CheckSchema.SCHEMA.decode(tree, cursor))
                .filter(_ -> errors.none())
                .flatMap(raw -> raw.kind()
                        .map(kind -> kind.build(raw.common(schedule, UnaryOperator.identity()), raw.written())));
    }
}
