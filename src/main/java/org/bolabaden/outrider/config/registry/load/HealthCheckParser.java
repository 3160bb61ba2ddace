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

    /** Returns the single check that the YAML or JSON describes; empty if it has a mistake, or no {@code type}. */
    public static Optional<HealthCheckDefinition> parse(String text, HealthCheckDefinition.Schedule schedule) {
        ErrorCollector mistakes = new ErrorCollector();
        Path nowhere = Path.of("");
        YamlDecodeCursor where = new YamlDecodeCursor(
                mistakes, new YamlFileDecodeOptions(nowhere, KnownConfigKeys::has, Optional.empty()));
        return new YamlReader(mistakes, KnownConfigKeys::has)
                .read(SourceFile.of(nowhere, text.getBytes(StandardCharsets.UTF_8)))
                .flatMap(tree -> CheckSchema.FORM.decode(tree, where))
                .filter(_ -> mistakes.none())
                .flatMap(raw -> raw.kind()
                        .map(kind -> kind.build(raw.common(schedule, UnaryOperator.identity()), raw.written())));
    }
}
