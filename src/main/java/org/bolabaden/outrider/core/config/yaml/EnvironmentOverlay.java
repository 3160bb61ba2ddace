package org.bolabaden.outrider.core.config.yaml;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.support.observe.PrintableText;

/**
 * Overrides a file's values with environment variables: a single value at {@code api.listen} is replaced by
 * {@code OUTRIDER_API_LISTEN} when that is set and not empty. Lists and entries of lists have no variable.
 */
public final class EnvironmentOverlay {
    private static final String PREFIX = "OUTRIDER";

    private final Map<String, String> environment;

    public EnvironmentOverlay(Map<String, String> environment) {
        this.environment = environment;
    }

    /** Returns the file's mapping with the values that environment variables override. */
    public YamlNode over(YamlNode file, FixedKeyMappingSchema<?> schema) {
        return file instanceof YamlNode.Mapping mapping ? over(mapping, schema, PREFIX) : file;
    }

    private YamlNode.Mapping over(YamlNode.Mapping mapping, FixedKeyMappingSchema<?> schema, String prefix) {
        List<YamlNode.Entry> entries = new ArrayList<>(mapping.entries());
        for (Key<?> key : schema.keys()) {
            String variable = prefix + "_" + key.name().toUpperCase(Locale.ROOT).replace('-', '_');
            Optional<YamlNode.Entry> written = mapping.find(key.name());
            replacement(key.schema(), written.map(YamlNode.Entry::value), variable)
                    .ifPresent(value -> {
                        written.ifPresent(entries::remove);
                        entries.add(new YamlNode.Entry(name(key, value.position()), value));
                    });
        }
        return new YamlNode.Mapping(mapping.position(), entries);
    }

    private Optional<YamlNode> replacement(Schema<?> schema, Optional<YamlNode> written, String variable) {
        return switch (schema) {
            case PositionAwareSchema<?, ?> located -> replacement(located.inner(), written, variable);
            case ScalarSchema<?> scalar ->
                Optional.ofNullable(environment.get(variable))
                        .filter(text -> !text.isEmpty())
                        .map(text -> value(text, variable));
            case OneOrListSchema<?> list -> replacement(list.one(), written, variable);
            case ShorthandSchema<?> either ->
                replacement(either.brief(), written, variable).or(() -> replacement(either.full(), written, variable));
            case FixedKeyMappingSchema<?> inner -> {
                SourcePosition position = SourcePosition.startOf(Path.of(variable));
                YamlNode below = written.orElse(new YamlNode.Mapping(position, List.of()));
                yield below instanceof YamlNode.Mapping mapping
                        ? Optional.<YamlNode>of(over(mapping, inner, variable)).filter(laid -> !laid.equals(below))
                        : Optional.empty();
            }
            default -> Optional.empty();
        };
    }

    private static YamlNode.Scalar value(String text, String variable) {
        return new YamlNode.Scalar(
                SourcePosition.startOf(Path.of(variable)), PrintableText.text(text), YamlNode.Scalar.Type.ANY);
    }

    private static YamlNode.Scalar name(Key<?> key, SourcePosition position) {
        return new YamlNode.Scalar(position, key.name(), YamlNode.Scalar.Type.TEXT);
    }
}
