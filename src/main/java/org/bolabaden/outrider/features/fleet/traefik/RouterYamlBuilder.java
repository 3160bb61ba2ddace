package org.bolabaden.outrider.features.fleet.traefik;

import java.util.Collection;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.bolabaden.outrider.features.fleet.traefik.model.ConfigElementKind;
import org.bolabaden.outrider.support.files.ProxyConfigQuoting;

/**
 * Collects what one {@link OutriderOwnedRouterFile} defines, and prints it as YAML. Every text is quoted here, and
 * nowhere else.
 */
final class RouterYamlBuilder {
    private final String purpose;
    private final Map<ConfigElementKind, Map<String, Map<String, ?>>> definitions =
            new EnumMap<>(ConfigElementKind.class);

    /** Begins a file whose first line tells its purpose. */
    RouterYamlBuilder(String purpose) {
        this.purpose = purpose;
    }

    RouterYamlBuilder add(OutriderOwnedRouter router) {
        return define(router.kind(), router.name(), router.keys());
    }

    /** Adds a service, a middleware or TLS options. */
    RouterYamlBuilder define(ConfigElementKind kind, String name, Map<String, ?> keys) {
        OutriderOwnedRouterFile.requireOwnName(name);
        definitions.computeIfAbsent(kind, _ -> new LinkedHashMap<>()).put(name, keys);
        return this;
    }

    String text() {
        Map<String, StringBuilder> sections = new TreeMap<>();
        definitions.forEach((kind, byName) -> {
            StringBuilder section = sections.computeIfAbsent(kind.section(), name -> new StringBuilder(name + ":\n"));
            section.append("  ").append(kind.key()).append(":\n");
            byName.forEach((name, keys) -> {
                section.append("    ").append(ProxyConfigQuoting.yaml(name)).append(":\n");
                sorted(keys).forEach((key, value) -> section.append("      " + key + ": " + inOneLine(value) + "\n"));
            });
        });
        return "# Written by Outrider: " + purpose + "\n" + String.join("", sections.values());
    }

    private static String inOneLine(Object value) {
        return switch (value) {
            case Map<?, ?> map ->
                sorted(map).entrySet().stream()
                        .map(entry -> entry.getKey() + ": " + inOneLine(entry.getValue()))
                        .collect(Collectors.joining(", ", "{", "}"));
            case Collection<?> list ->
                list.stream().map(RouterYamlBuilder::inOneLine).collect(Collectors.joining(", ", "[", "]"));
            case Number number -> number.toString();
            case Boolean truth -> truth.toString();
            default -> ProxyConfigQuoting.yaml(value.toString());
        };
    }

    /**
     * Equal values must give equal text, also in another process, or Traefik would load the file anew after each
     * restart.
     */
    private static Map<String, Object> sorted(Map<?, ?> keys) {
        Map<String, Object> sorted = new TreeMap<>();
        keys.forEach((key, value) -> sorted.put(key.toString(), value));
        return sorted;
    }
}
