package org.bolabaden.outrider.core.config.yaml;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.bolabaden.outrider.core.config.checks.ConfigValueOverLimitException;
import org.bolabaden.outrider.core.config.yaml.YamlNode.Scalar;
import org.bolabaden.outrider.support.observe.ConfigExcerptRedactor;

/**
 * The schema of a single value.
 *
 * @param noun what the value is, as in "is not a port"
 * @param expected what is expected, as in "a whole number from 1 to 65535"
 * @param types the YAML types that it may be written as
 * @param parser returns empty, or throws {@link IllegalArgumentException}, for an invalid text
 * @param schemaWriter fills in its JSON Schema
 * @param repeated which values an error message may quote
 * @param hint returns what to write instead of an invalid text, or "" if the user's intention cannot be guessed
 */
public record ScalarSchema<T>(
        String noun,
        String expected,
        Set<Scalar.Type> types,
        Function<String, Optional<T>> parser,
        Consumer<ObjectNode> schemaWriter,
        Repeated repeated,
        UnaryOperator<String> hint)
        implements Schema<T> {

    public ScalarSchema(
            String noun,
            String expected,
            Set<Scalar.Type> types,
            Function<String, Optional<T>> parser,
            Consumer<ObjectNode> schemaWriter,
            Repeated repeated) {
        this(noun, expected, types, parser, schemaWriter, repeated, ErrorHints::any);
    }

    /**
     * Which invalid values an error message may quote: those that look like an attempt at the expected kind of value.
     */
    public enum Repeated {
        NAMES,
        AMOUNTS,
        /** No value is quoted, because it is or contains a credential. */
        NONE;

        private boolean covers(String text) {
            return switch (this) {
                case NAMES -> ConfigExcerptRedactor.isName(text);
                case AMOUNTS -> ConfigExcerptRedactor.isAmount(text);
                case NONE -> false;
            };
        }
    }

    public static <T> ScalarSchema<T> text(
            String noun, String expected, Function<String, Optional<T>> parser, Consumer<ObjectNode> schema) {
        return new ScalarSchema<>(
                noun,
                expected,
                Set.of(Scalar.Type.TEXT),
                parser,
                schema.andThen(s -> s.put("type", "string")),
                Repeated.NAMES);
    }

    /**
     * Returns a copy of this schema whose errors quote an invalid value only if it begins with a number, since anything
     * else might be a secret.
     */
    public ScalarSchema<T> ofAmounts() {
        return new ScalarSchema<>(noun, expected, types, parser, schemaWriter, Repeated.AMOUNTS, hint);
    }

    public ScalarSchema<T> ofLines() {
        return new ScalarSchema<>(
                noun, expected, Set.of(Scalar.Type.TEXT, Scalar.Type.LINES), parser, schemaWriter, repeated, hint);
    }

    /** Returns this schema for credentials, which errors never quote. */
    public ScalarSchema<T> neverShown() {
        return new ScalarSchema<>(noun, expected, types, parser, schemaWriter, Repeated.NONE, hint);
    }

    /** Returns this schema with a further condition on the value. The JSON Schema is not narrowed. */
    public ScalarSchema<T> onlyIf(Predicate<T> valid) {
        return new ScalarSchema<>(
                noun, expected, types, t -> parser.apply(t).filter(valid), schemaWriter, repeated, hint);
    }

    /** Returns this schema with another source of hints for invalid values. */
    public ScalarSchema<T> hinting(UnaryOperator<String> other) {
        return new ScalarSchema<>(noun, expected, types, parser, schemaWriter, repeated, other);
    }

    public <R> ScalarSchema<R> map(Function<T, R> to) {
        return new ScalarSchema<>(noun, expected, types, t -> parser.apply(t).map(to), schemaWriter, repeated, hint);
    }

    /** Decodes a scalar. Unneeded or missing quotes are accepted, because the meaning is still clear. */
    @Override
    public Optional<T> decode(YamlNode value, YamlDecodeCursor cursor) {
        if (!(value instanceof Scalar scalar)
                || scalar.type() == Scalar.Type.NOTHING
                || scalar.type() == Scalar.Type.VARIABLE) {
            cursor.unexpected(value, expected);
            return Optional.empty();
        }
        if (scalar.type() == Scalar.Type.LINES && !types.contains(Scalar.Type.LINES)) {
            cursor.error(
                    scalar.position(),
                    "has several lines, expected " + expected + " on one line; > joins lines, where | keeps them");
            return Optional.empty();
        }
        try {
            Optional<T> decoded = parser.apply(scalar.text());
            if (decoded.isEmpty()) {
                refuse(scalar, cursor);
            }
            return decoded;
        } catch (ConfigValueOverLimitException beyond) {
            cursor.error(scalar.position(), String.valueOf(beyond.getMessage()));
        } catch (IllegalArgumentException invalid) {
            refuse(scalar, cursor);
        }
        return Optional.empty();
    }

    private void refuse(Scalar scalar, YamlDecodeCursor cursor) {
        boolean shownByName = repeated != Repeated.NONE || scalar.text().contains("${");
        if (shownByName && scalar.variable().isPresent()) {
            cursor.variable(scalar, expected);
            return;
        }
        boolean ofItsKind = scalar.type() == Scalar.Type.ANY || types.contains(scalar.type());
        boolean shown = repeated.covers(scalar.text());
        String found = !ofItsKind && !shown && repeated != Repeated.NONE
                ? scalar.length()
                : shown(scalar, shown)
                        + (ofItsKind
                                ? " is not " + noun
                                : " is " + scalar.type().noun());
        String remedy = shown ? hint.apply(scalar.text()) : ErrorHints.any(scalar.text());
        cursor.error(
                scalar.position(),
                found + ", expected " + expected
                        + (remedy.isEmpty() || repeated == Repeated.NONE ? "" : "; " + remedy));
    }

    public Optional<T> parse(String text) {
        try {
            return parser.apply(text);
        } catch (IllegalArgumentException refused) {
            return Optional.empty();
        }
    }

    private String shown(Scalar scalar, boolean repeats) {
        if (repeated == Repeated.NONE) {
            return "this";
        }
        if (scalar.text().isEmpty()) {
            return "an empty text";
        }
        return repeats ? scalar.quoted() : scalar.length();
    }

    @Override
    public ObjectNode jsonSchema() {
        ObjectNode node = JsonNodeFactory.instance.objectNode();
        schemaWriter.accept(node);
        return node;
    }
}
