package org.bolabaden.outrider.core.config.yaml;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Tells a faulty configuration file from an unrelated file, such as a file of secrets that a glob matched. Only the
 * name of an unrelated file is reported, never its lines or keys.
 */
public final class NonConfigFileDetector {
    private NonConfigFileDetector() {}

    /** Returns whether a parsed file is unrelated: it has no key of the schema, not even a misspelt one. */
    public static boolean is(YamlNode file, FixedKeyMappingSchema<?> schema) {
        return file instanceof YamlNode.Mapping mapping
                && !mapping.entries().isEmpty()
                && mapping.entries().stream()
                        .map(entry -> entry.key().text())
                        .noneMatch(key -> key.startsWith("x-")
                                || SpellingSuggester.of(key, names(schema)).isPresent());
    }

    /**
     * Returns whether an included file is not part of a registry: none of its keys is exactly a key of the schema.
     *
     * @param file the parsed file; empty if it is not valid YAML
     */
    public static boolean isNoPartOf(FixedKeyMappingSchema<?> schema, SourceFile source, Optional<YamlNode> file) {
        List<String> names = names(schema);
        if (file.isPresent()) {
            return !(file.get() instanceof YamlNode.Mapping mapping)
                    || mapping.entries().stream()
                            .noneMatch(entry -> names.contains(entry.key().text()));
        }
        Pattern begun = Pattern.compile("(?m)^[{\"' \\t]*(?:" + String.join("|", names) + ")[\"']?\\s*(?::|$)");
        return !YamlReader.isBlank(source)
                && source.text(new ErrorCollector())
                        .filter(text -> !begun.matcher(text).find())
                        .isPresent();
    }

    private static List<String> names(FixedKeyMappingSchema<?> schema) {
        return java.util.stream.Stream.concat(schema.keys().stream().map(Key::name), schema.refused().keySet().stream())
                .toList();
    }
}
