package org.bolabaden.outrider.features.fleet.docker;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.yaml.SpellingSuggester;
import org.bolabaden.outrider.features.fleet.traefik.model.ConfigValueType;
import org.bolabaden.outrider.features.fleet.traefik.model.DynamicConfigSchema;

/**
 * Compares the names of labels with the keys that Traefik knows, and finds the key that a misspelt name is nearest to.
 * Pure.
 */
public final class LabelSpellChecker {
    // No label of Traefik has this many dot-separated keys.
    private static final int MAX_KEYS = 12;
    private static final Pattern DECODED = Pattern.compile("(?is)traefik\\.(?:http|tcp|udp|tls).*");
    private static final Pattern INDEX = Pattern.compile("\\[[0-9]{1,4}]$");

    /** A label describes one {@code server} by these keys, where a file lists {@code servers}. */
    private static final ConfigValueType SERVER = new ConfigValueType.Mapping(
            Stream.of("port", "scheme", "url", "weight", "preservepath", "tls")
                    .collect(Collectors.toMap(key -> key, _ -> ConfigValueType.Plain.TEXT)),
            false);

    private LabelSpellChecker() {}

    /**
     * Returns true if Traefik reads the label as a part of a router, service or middleware. It drops a container if it
     * cannot.
     */
    public static boolean isDecoded(String label) {
        return DECODED.matcher(label).matches();
    }

    /**
     * Returns the label itself if Traefik knows it, or else the known label that differs by misspelt keys and one
     * missing key. Empty if there is none.
     */
    public static Optional<String> known(String label) {
        List<String> keys = List.of(label.split("\\.", MAX_KEYS));
        return below(new ConfigValueType.Mapping(Map.of("traefik", DynamicConfigSchema.FILE), false), keys, true)
                .map(found -> String.join(".", found));
    }

    private static Optional<List<String>> below(ConfigValueType type, List<String> keys, boolean mayInsert) {
        return switch (type) {
            case ConfigValueType.Any _ -> Optional.of(keys);
            case ConfigValueType.Since since -> below(since.type(), keys, mayInsert);
            case ConfigValueType.Many many -> below(many.each(), keys, mayInsert);
            case ConfigValueType.Plain _ -> keys.isEmpty() ? Optional.of(keys) : Optional.empty();
            case ConfigValueType.Named named ->
                keys.isEmpty() ? Optional.empty() : step(keys.getFirst(), named.each(), rest(keys), mayInsert);
            case ConfigValueType.Mapping mapping
            when keys.isEmpty() -> mapping.mayBeEmpty() ? Optional.of(keys) : Optional.empty();
            case ConfigValueType.Mapping mapping -> among(children(mapping), keys, mayInsert);
        };
    }

    private static Optional<List<String>> among(
            Map<String, ConfigValueType> children, List<String> keys, boolean mayInsert) {
        String plain = INDEX.matcher(keys.getFirst()).replaceFirst("").toLowerCase(Locale.ROOT);
        ConfigValueType exact = children.get(plain);
        if (exact != null) {
            return step(keys.getFirst(), exact, rest(keys), mayInsert);
        }
        return SpellingSuggester.of(plain, List.copyOf(children.keySet()))
                .flatMap(near -> step(near, Objects.requireNonNull(children.get(near)), rest(keys), mayInsert))
                .or(() -> mayInsert ? withMissingKey(children, keys) : Optional.empty());
    }

    /**
     * A key that the user chooses can be anything, so it is never the missing one. A port is the server's rather than a
     * health check's.
     */
    private static Optional<List<String>> withMissingKey(Map<String, ConfigValueType> children, List<String> keys) {
        return children.entrySet().stream()
                .filter(child -> child.getValue() instanceof ConfigValueType.Mapping)
                .sorted(Comparator.comparing(child -> !child.getKey().equals("server")))
                .flatMap(child -> step(child.getKey(), child.getValue(), keys, false).stream())
                .findFirst();
    }

    private static Map<String, ConfigValueType> children(ConfigValueType.Mapping mapping) {
        Map<String, ConfigValueType> children = new TreeMap<>(mapping.keys());
        if (children.remove("servers") != null) {
            children.put("server", SERVER);
        }
        return children;
    }

    private static Optional<List<String>> step(String key, ConfigValueType type, List<String> rest, boolean mayInsert) {
        return below(type, rest, mayInsert)
                .map(found -> Stream.concat(Stream.of(key), found.stream()).toList());
    }

    private static List<String> rest(List<String> keys) {
        return keys.subList(1, keys.size());
    }
}
