package org.bolabaden.outrider.core.config.yaml;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.bolabaden.outrider.support.observe.ConfigExcerptRedactor;

/** A YAML document as a tree: aliases followed, keys unique strings, every value with its place. */
public sealed interface YamlNode {
    /** Where the value begins. */
    SourcePosition position();

    /** Counts this value and all keys and values in it. */
    default int size() {
        return switch (this) {
            case Sequence list ->
                1 + list.items().stream().mapToInt(YamlNode::size).sum();
            case Mapping mapping ->
                1
                        + mapping.entries().stream()
                                .mapToInt(entry -> 1 + entry.value().size())
                                .sum();
            case Scalar _, Refused _ -> 1;
        };
    }

    /** The value for an error message: quoted if it is harmless. */
    default String shown() {
        return switch (this) {
            case Scalar scalar -> ConfigExcerptRedactor.isName(scalar.text()) ? scalar.quoted() : scalar.length();
            case Sequence list -> "a list";
            case Mapping mapping -> "a mapping";
            case Refused refused -> "a refused value";
        };
    }

    /**
     * A single value.
     *
     * @param position where it begins
     * @param text without quotes, escapes resolved
     * @param type what YAML takes it for
     */
    record Scalar(SourcePosition position, String text, Type type) implements YamlNode {
        // Matches a variable and captures only its name, because its default value may be a secret.
        private static final Pattern VARIABLE =
                Pattern.compile("\\$(?:\\{([A-Za-z_][A-Za-z0-9_]*)[^}]*}|([A-Za-z_][A-Za-z0-9_]*))");

        /**
         * The type of a scalar in YAML 1.2 (JSON schema). {@code ANY} is a value from the environment, which has no
         * types. {@code VARIABLE} is a value that consists only of a variable, which Compose would expand.
         */
        public enum Type {
            TEXT("text"),
            LINES("several lines"),
            WHOLE_NUMBER("a number"),
            NUMBER("a number"),
            TRUTH("a boolean"),
            NOTHING("nothing"),
            VARIABLE("a variable"),
            ANY("text");

            private final String noun;

            Type(String noun) {
                this.noun = noun;
            }

            String noun() {
                return noun;
            }
        }

        /**
         * Describes the first Compose-style variable in the text, {@code ${NAME}} or {@code $NAME}. The name is shown
         * only if it looks like a variable's, because a password may contain a dollar sign too.
         */
        Optional<String> variable() {
            return variable(text);
        }

        static Optional<String> variable(String text) {
            return VARIABLE.matcher(text).results().findFirst().map(found -> {
                boolean braced = found.group(1) != null;
                String name = braced ? found.group(1) : found.group(2);
                boolean known = (braced || found.group().length() == text.length() || name.matches("[A-Z0-9_]+"))
                        && ConfigExcerptRedactor.isKey(name.replaceFirst("[0-9]{1,2}$", ""));
                return known ? "the variable " + (braced ? "${" + name + "}" : "$" + name) : "a variable in it";
            });
        }

        /** Returns the value for a message. Call it only if the value is known not to be a secret. */
        String quoted() {
            return isText() ? "'" + text + "'" : text;
        }

        /** Describes the value by its length, for a message that must not quote it. */
        String length() {
            return isText() ? ConfigExcerptRedactor.length(text) : "a number of " + text.length() + " characters";
        }

        private boolean isText() {
            return type == Type.TEXT || type == Type.LINES || type == Type.ANY;
        }
    }

    /** A YAML list. */
    record Sequence(SourcePosition position, List<YamlNode> items) implements YamlNode {
        public Sequence {
            items = List.copyOf(items);
        }
    }

    /** Keys and values, in the file's order. */
    record Mapping(SourcePosition position, List<Entry> entries) implements YamlNode {
        public Mapping {
            entries = List.copyOf(entries);
        }

        public Optional<Entry> find(String key) {
            for (Entry entry : entries) {
                if (entry.key().text().equals(key)) {
                    return Optional.of(entry);
                }
            }
            return Optional.empty();
        }
    }

    /** A value that has already been reported as an error, so that no decoder reports it again. */
    record Refused(SourcePosition position) implements YamlNode {}

    /** One key with its value. */
    record Entry(Scalar key, YamlNode value) {}
}
