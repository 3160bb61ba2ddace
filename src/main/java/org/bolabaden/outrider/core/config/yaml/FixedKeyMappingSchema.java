package org.bolabaden.outrider.core.config.yaml;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.bolabaden.outrider.support.observe.ConfigExcerptRedactor;

/**
 * The schema of a mapping with a fixed set of keys.
 *
 * @param expected the description of the mapping in error messages
 * @param keys all keys that it may have
 * @param either groups of keys, of which exactly one must be present in full; may be empty
 * @param refused keys that get a better message than "unknown", each with its reason
 * @param prepare rewrites an alternative notation into the usual one
 * @param build makes the value from the fields; it returns empty if a needed field is missing, which has already been
 *     reported
 */
public record FixedKeyMappingSchema<T>(
        String expected,
        List<Key<?>> keys,
        List<List<Key<?>>> either,
        Map<String, String> refused,
        UnaryOperator<YamlNode.Mapping> prepare,
        Function<DecodedMapping, Optional<T>> build)
        implements Schema<T> {

    /** Returns a schema whose value is built only if all required keys are present and valid. */
    public static <T> FixedKeyMappingSchema<T> of(
            String expected, List<Key<?>> keys, Function<DecodedMapping, T> build) {
        return checked(
                expected,
                keys,
                mapping -> keys.stream()
                                .filter(Key::required)
                                .allMatch(key -> mapping.located(key).isPresent())
                        ? Optional.of(build.apply(mapping))
                        : Optional.empty());
    }

    /**
     * Returns a schema whose builder runs even if required keys are missing, so that other errors are reported too.
     */
    public static <T> FixedKeyMappingSchema<T> checked(
            String expected, List<Key<?>> keys, Function<DecodedMapping, Optional<T>> build) {
        return new FixedKeyMappingSchema<>(expected, keys, List.of(), Map.of(), UnaryOperator.identity(), build);
    }

    public FixedKeyMappingSchema<T> eitherOf(List<List<Key<?>>> groups) {
        return new FixedKeyMappingSchema<>(expected, keys, groups, refused, prepare, build);
    }

    public FixedKeyMappingSchema<T> refusing(Map<String, String> reasons) {
        return new FixedKeyMappingSchema<>(expected, keys, either, reasons, prepare, build);
    }

    public FixedKeyMappingSchema<T> preparedBy(UnaryOperator<YamlNode.Mapping> other) {
        return new FixedKeyMappingSchema<>(expected, keys, either, refused, other, build);
    }

    @Override
    public Optional<T> decode(YamlNode value, YamlDecodeCursor cursor) {
        if (!(value instanceof YamlNode.Mapping written)) {
            cursor.unexpected(value, expected);
            return Optional.empty();
        }
        YamlNode.Mapping mapping = prepare.apply(written);
        mapping.entries().forEach(entry -> refuseUnknown(entry.key(), cursor));
        keys.stream()
                .filter(Key::required)
                .filter(key -> mapping.find(key.name()).isEmpty())
                .forEach(key -> cursor.error(
                        mapping.position(),
                        "'" + key.name() + "' is missing, expected "
                                + key.schema().expected()));
        DecodedMapping fields = DecodedMapping.decode(mapping, keys, cursor);
        requireOneGroup(fields);
        return build.apply(fields);
    }

    private void refuseUnknown(YamlNode.Scalar key, YamlDecodeCursor cursor) {
        for (Key<?> known : keys) {
            if (known.name().equals(key.text())) {
                return;
            }
        }
        // As in Compose files, top-level keys that begin with x- are ignored. They are for anchors and other programs.
        if (cursor.path().isEmpty() && key.text().startsWith("x-")) {
            return;
        }
        List<String> names = keys.stream().map(Key::name).toList();
        String reason = refused.get(key.text());
        if (reason != null) {
            cursor.error(key.position(), "'" + key.text() + "' " + reason);
            return;
        }
        int colon = key.text().indexOf(':');
        if (colon > 0 && names.contains(key.text().substring(0, colon))) {
            cursor.error(
                    key.position(), "there is no space after '" + key.text().substring(0, colon) + ":', expected one");
            return;
        }
        String remedy = SpellingSuggester.of(key.text(), names)
                .map(near -> "did you mean '" + near + "'?")
                .orElse("expected " + (names.size() == 1 ? "" : "one of ") + String.join(", ", names));
        String named = ConfigExcerptRedactor.isKey(key.text()) ? " '" + key.text() + "'" : "";
        cursor.error(key.position(), "unknown key" + named + ", " + remedy);
    }

    private void requireOneGroup(DecodedMapping mapping) {
        if (either.isEmpty()) {
            return;
        }
        List<List<Key<?>>> begun = either.stream()
                .filter(group -> group.stream().anyMatch(mapping::has))
                .toList();

        if (begun.size() != 1) {
            String found = begun.isEmpty() ? "incomplete, " : "too many keys, ";
            mapping.error(found + expectedGroups());
            return;
        }
        for (Key<?> key : begun.getFirst()) {
            if (!mapping.has(key)) {
                mapping.error("'" + key.name() + "' is missing, " + expectedGroups());
            }
        }
    }

    private String expectedGroups() {
        return "expected either "
                + String.join(
                        " or ",
                        either.stream().map(FixedKeyMappingSchema::names).toList());
    }

    private static String names(List<Key<?>> group) {
        return String.join(" and ", group.stream().map(Key::name).toList());
    }

    @Override
    public ObjectNode jsonSchema() {
        ObjectNode node = JsonNodeFactory.instance.objectNode().put("type", "object");
        ObjectNode properties = node.putObject("properties");
        for (Key<?> key : keys) {
            ObjectNode property = key.schema().jsonSchema();
            property.put("description", key.documentation());
            key.shown().ifPresent(value -> property.set("default", value));
            properties.set(key.name(), property);
        }
        names(node, keys.stream().filter(Key::required).map(Key::name).toList());
        node.put("additionalProperties", false);
        if (!either.isEmpty()) {
            ArrayNode groups = node.putArray("oneOf");
            either.forEach(group ->
                    names(groups.addObject(), group.stream().map(Key::name).toList()));
        }
        return node;
    }

    private static void names(ObjectNode node, List<String> required) {
        if (!required.isEmpty()) {
            ArrayNode listed = node.putArray("required");
            required.forEach(listed::add);
        }
    }
}
