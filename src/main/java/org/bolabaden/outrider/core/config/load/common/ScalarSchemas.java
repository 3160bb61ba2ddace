package org.bolabaden.outrider.core.config.load.common;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bolabaden.outrider.core.config.values.Percent;
import org.bolabaden.outrider.core.config.yaml.DurationText;
import org.bolabaden.outrider.core.config.yaml.ErrorHints;
import org.bolabaden.outrider.core.config.yaml.Key;
import org.bolabaden.outrider.core.config.yaml.ScalarSchema;
import org.bolabaden.outrider.core.config.yaml.YamlNode.Scalar;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.names.HostName;

/** The schemas of single values that several configuration files share. */
public final class ScalarSchemas {
    static final String HOST_SCHEMA_PATTERN =
            "^[A-Za-z0-9_\\u0080-\\uffff]([A-Za-z0-9_.\\u0080-\\uffff-]*[A-Za-z0-9_\\u0080-\\uffff])?\\.?$|^[0-9A-Fa-f:.]+$";

    public static final ScalarSchema<Integer> PORT = wholeNumber("a port", 1, 65_535);
    public static final ScalarSchema<String> HOST = ScalarSchema.text(
                    "a host",
                    "a DNS name or an IP address",
                    HostName::parse,
                    s -> s.put("pattern", HOST_SCHEMA_PATTERN).put("maxLength", 253))
            .hinting(ErrorHints::host);
    public static final ScalarSchema<Endpoint> ENDPOINT = ScalarSchema.text(
                    "an address",
                    "host:port such as 10.8.0.1:9180 or [fd00::1]:9180",
                    ScalarSchemas::endpoint,
                    s -> s.put("pattern", "^(\\[[0-9A-Fa-f:.]+\\]|[A-Za-z0-9_.\\u0080-\\uffff-]+):[0-9]{1,5}$"))
            .hinting(ErrorHints::endpoint);
    /** A percentage from 1 to 100. */
    public static final ScalarSchema<Percent> PERCENT = ScalarSchema.text(
                    "a percentage",
                    "a whole percentage from 1% to 100%",
                    Percent::parse,
                    s -> s.put("pattern", "^([1-9][0-9]?|100)%$"))
            .ofAmounts()
            .onlyIf(share -> share.points() > 0);

    private static final Pattern ENDPOINT_TEXT = Pattern.compile("(?:\\[([^\\]]+)\\]|([^:\\[\\]]+)):([0-9]{1,5})");

    private static final Pattern SIZE = Pattern.compile("([1-9][0-9]{0,5})(kB|MB|GB)");

    private ScalarSchemas() {}

    public static ScalarSchema<Integer> wholeNumber(String noun, int min, int max) {
        return new ScalarSchema<>(
                noun,
                min == max ? String.valueOf(min) : "a whole number from " + min + " to " + max,
                Set.of(Scalar.Type.WHOLE_NUMBER),
                text -> Optional.of(Integer.parseInt(text)).filter(n -> n >= min && n <= max),
                s -> s.put("type", "integer").put("minimum", min).put("maximum", max),
                ScalarSchema.Repeated.AMOUNTS);
    }

    /** Returns the schema of a value that is {@code true} or {@code false}. */
    public static ScalarSchema<Boolean> truth(String noun) {
        return new ScalarSchema<>(
                noun,
                "true or false",
                Set.of(Scalar.Type.TRUTH),
                // YAML 1.2 reads yes and on as text, but a user who writes them means true.
                text -> switch (text.toLowerCase(Locale.ROOT)) {
                    case "true", "yes", "on" -> Optional.of(true);
                    case "false", "no", "off" -> Optional.of(false);
                    default -> Optional.empty();
                },
                s -> s.put("type", "boolean"),
                ScalarSchema.Repeated.AMOUNTS);
    }

    /** A key that is true or false. */
    public static Key<Boolean> flag(String name, boolean defaultValue, String documentation) {
        return Key.optional(name, truth("a switch"), defaultValue, documentation);
    }

    /** Returns the schema of a text that must be one of the given words, ignoring case. */
    public static <T> ScalarSchema<T> word(String noun, List<T> values, Function<T, String> spelling) {
        List<String> words = values.stream().map(spelling).toList();
        return ScalarSchema.text(
                noun,
                words.size() == 1 ? words.getFirst() : "one of " + String.join(", ", words),
                text -> values.stream()
                        .filter(v -> spelling.apply(v).equalsIgnoreCase(text))
                        .findFirst(),
                s -> {
                    ArrayNode listed = s.putArray("enum");
                    words.forEach(listed::add);
                });
    }

    /** Returns the schema of an enum whose constants are written in lower case. */
    public static <T extends Enum<T>> ScalarSchema<T> word(String noun, Class<T> values) {
        return word(
                noun, List.of(values.getEnumConstants()), value -> value.name().toLowerCase(Locale.ROOT));
    }

    /** Returns the schema of a duration within bounds, which are given in the file's notation, such as {@code 50ms}. */
    public static ScalarSchema<Duration> duration(String minText, String maxText) {
        Duration min = DurationText.parse(minText).orElseThrow();
        Duration max = DurationText.parse(maxText).orElseThrow();
        return ScalarSchema.text(
                        "a duration in range",
                        "a duration from " + minText + " to " + maxText + ", such as 500ms, 2s or 1m30s",
                        text -> DurationText.parse(text).filter(d -> d.compareTo(min) >= 0 && d.compareTo(max) <= 0),
                        s -> s.put("pattern", DurationText.SCHEMA_PATTERN))
                .ofAmounts()
                .hinting(ErrorHints::duration);
    }

    /** Returns the schema of a non-empty text of limited length. */
    public static ScalarSchema<String> text(String noun, String expected, int max) {
        return ScalarSchema.text(
                noun,
                expected,
                onlyIf(text -> !text.isEmpty() && text.length() <= max),
                s -> s.put("minLength", 1).put("maxLength", max));
    }

    /**
     * Returns the schema of a text that must match the expression in full. The expression must mean the same in Java
     * and in JSON Schema.
     */
    public static ScalarSchema<String> matching(String noun, String expected, String expression) {
        Pattern pattern = Pattern.compile(expression);
        return ScalarSchema.text(
                noun,
                expected,
                onlyIf(text -> pattern.matcher(text).matches()),
                s -> s.put("pattern", "^(?:" + expression + ")$"));
    }

    private static Function<String, Optional<String>> onlyIf(Predicate<String> valid) {
        return text -> Optional.of(text).filter(valid);
    }

    private static Optional<Endpoint> endpoint(String text) {
        Matcher matcher = ENDPOINT_TEXT.matcher(text);
        if (!matcher.matches()) {
            return Optional.empty();
        }
        boolean bracketed = matcher.group(1) != null;
        String host = bracketed ? matcher.group(1) : matcher.group(2);
        return bracketed && !HostName.isIpv6(host)
                ? Optional.empty()
                : HostName.parse(host).map(name -> new Endpoint(name, Integer.parseInt(matcher.group(3))));
    }

    /**
     * Returns the schema of a switch that is on or off. YAML 1.2 reads these words as text; true and false are accepted
     * too.
     */
    public static <T> ScalarSchema<T> onOrOff(T on, T off) {
        return new ScalarSchema<>(
                "a switch",
                "on or off",
                Set.of(Scalar.Type.TEXT, Scalar.Type.TRUTH),
                text -> switch (text) {
                    case "on", "true" -> Optional.of(on);
                    case "off", "false" -> Optional.of(off);
                    default -> Optional.empty();
                },
                schema -> schema.putArray("enum").add("on").add("off").add(true).add(false),
                ScalarSchema.Repeated.AMOUNTS);
    }

    /** Extends a schema so that it also accepts {@code off}. */
    public static <T> ScalarSchema<T> orOff(ScalarSchema<T> inner, T off) {
        return new ScalarSchema<>(
                inner.noun(),
                inner.expected() + ", or off",
                Set.of(Scalar.Type.TEXT, Scalar.Type.TRUTH),
                text -> text.equals("off") || text.equals("false") ? Optional.of(off) : inner.parse(text),
                schema -> {
                    ArrayNode any = schema.putArray("anyOf");
                    any.add(inner.jsonSchema());
                    ObjectNode word = any.addObject();
                    word.putArray("type").add("string").add("boolean");
                    word.putArray("enum").add("off").add(false);
                },
                inner.repeated());
    }

    /**
     * Returns the schema of a size in bytes within bounds, which are given in the file's notation, such as
     * {@code 10MB}.
     */
    public static ScalarSchema<Long> size(String minText, String maxText) {
        long min = bytes(minText).orElseThrow();
        long max = bytes(maxText).orElseThrow();
        return ScalarSchema.text(
                        "a size in range",
                        "a size from " + minText + " to " + maxText + ", such as 500kB, 10MB or 1GB",
                        text -> bytes(text).filter(bytes -> bytes >= min && bytes <= max),
                        schema -> schema.put("pattern", "^" + SIZE.pattern() + "$"))
                .ofAmounts();
    }

    private static Optional<Long> bytes(String text) {
        Matcher size = SIZE.matcher(text);
        if (!size.matches()) {
            return Optional.empty();
        }
        long unit = switch (size.group(2)) {
            case "kB" -> 1_000L;
            case "MB" -> 1_000_000L;
            default -> 1_000_000_000L;
        };
        return Optional.of(Long.parseLong(size.group(1)) * unit);
    }
}
