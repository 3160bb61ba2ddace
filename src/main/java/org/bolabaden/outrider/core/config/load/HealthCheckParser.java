package org.bolabaden.outrider.core.config.load;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.bolabaden.outrider.core.config.checks.HealthCheckDefinition;
import org.bolabaden.outrider.core.config.load.checks.CheckSchema;
import org.bolabaden.outrider.core.config.yaml.ErrorCollector;
import org.bolabaden.outrider.core.config.yaml.SourceFile;
import org.bolabaden.outrider.core.config.yaml.YamlDecodeCursor;
import org.bolabaden.outrider.core.config.yaml.YamlFileDecodeOptions;
import org.bolabaden.outrider.core.config.yaml.YamlReader;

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
