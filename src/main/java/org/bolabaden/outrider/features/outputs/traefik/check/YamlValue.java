package org.bolabaden.outrider.features.outputs.traefik.check;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.support.observe.ConfigExcerptRedactor;
import org.bolabaden.outrider.support.observe.PrintableText;
import org.bolabaden.outrider.support.observe.ProgramOutputRedactor;
import org.bolabaden.outrider.support.observe.TraefikRuleRedactor;

/** A value of a YAML file with its line number. Aliases and merge keys are already resolved. */
sealed interface YamlValue {
    /** The line on which the value begins, counted from 1. */
    int line();

    /** Describes the value for an error message. */
    default String shown() {
        return switch (this) {
            case Scalar scalar -> ConfigExcerptRedactor.name(scalar.text());
            case Nothing nothing -> "nothing";
            case Items items -> "a list";
            case Table table -> "a mapping";
        };
    }

    /**
     * A single value. Traefik turns all of them into text before it looks at their types: {@code "42"} is a number too.
     *
     * @param text without quotes
     */
    record Scalar(int line, String text) implements YamlValue {
        private static final int MAX_SHOWN = 60;

        /** Returns a rule or a regular expression for a message, which has to quote it to be understood. */
        String expression() {
            return "'"
                    + PrintableText.line(ProgramOutputRedactor.ofAny().shown(TraefikRuleRedactor.of(text)), MAX_SHOWN)
                    + "'";
        }
    }

    /** YAML's null, which Traefik treats like a missing key. */
    record Nothing(int line) implements YamlValue {}

    record Items(int line, List<YamlValue> values) implements YamlValue {
        public Items {
            values = List.copyOf(values);
        }
    }

    /**
     * A mapping, in the file's order. Its own line is that of its first key.
     *
     * @param entries by key, as it is spelt
     */
    record Table(int line, Map<String, Entry> entries) implements YamlValue {
        /** The value of a key; Traefik does not tell upper from lower case in keys that it knows. */
        Optional<YamlValue> get(String key) {
            for (Map.Entry<String, Entry> entry : entries.entrySet()) {
                if (entry.getKey().equalsIgnoreCase(key) && !(entry.getValue().value() instanceof Nothing)) {
                    return Optional.of(entry.getValue().value());
                }
            }
            return Optional.empty();
        }

        Optional<Table> table(String key) {
            return get(key).filter(Table.class::isInstance).map(Table.class::cast);
        }

        Optional<Scalar> scalar(String key) {
            return get(key).filter(Scalar.class::isInstance).map(Scalar.class::cast);
        }

        /** Returns a key's value as a list. A single value is split at its commas. */
        List<YamlValue> list(String key) {
            return get(key).map(YamlValue::asList).orElse(List.of());
        }

        /** Returns the scalars in a key's list. */
        List<Scalar> scalars(String key) {
            return list(key).stream()
                    .filter(Scalar.class::isInstance)
                    .map(Scalar.class::cast)
                    .toList();
        }

        /** Returns the mappings in a key's list. */
        List<Table> tables(String key) {
            return list(key).stream()
                    .filter(Table.class::isInstance)
                    .map(Table.class::cast)
                    .toList();
        }
    }

    /** The line number and the value of one key in a mapping. */
    record Entry(int line, YamlValue value) {}

    private static List<YamlValue> asList(YamlValue value) {
        return switch (value) {
            case Items items -> items.values();
            case Scalar scalar ->
                Stream.of(scalar.text().split(",", -1))
                        .map(part -> (YamlValue) new Scalar(scalar.line(), part.strip()))
                        .toList();
            case Table table -> List.of();
            case Nothing nothing -> List.of();
        };
    }
}
