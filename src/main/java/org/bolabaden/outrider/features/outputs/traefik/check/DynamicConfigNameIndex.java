package org.bolabaden.outrider.features.outputs.traefik.check;

import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.features.fleet.traefik.model.ConfigElementKind;
import org.bolabaden.outrider.features.outputs.traefik.check.YamlValue.Table;

/**
 * The named routers, services and other elements in the files of one provider. If a name occurs twice, the first
 * definition counts, as in Traefik.
 */
public final class DynamicConfigNameIndex {
    private static final Set<String> INTERNAL_SERVICES = Set.of(
            "noop@internal",
            "api@internal",
            "dashboard@internal",
            "rest@internal",
            "ping@internal",
            "prometheus@internal",
            "acme-http@internal");

    private final Map<ConfigElementKind, Map<String, Definition>> byName = new EnumMap<>(ConfigElementKind.class);
    private final boolean complete;
    private final Set<String> tolerated;

    /**
     * Collects the definitions of the files.
     *
     * @param complete false if an unreadable file may define more
     */
    DynamicConfigNameIndex(List<DynamicConfigFile> files, boolean complete) {
        this(files, complete, Set.of());
    }

    /**
     * Collects the definitions of the files.
     *
     * @param tolerated middlewares and TLS options that may be missing
     */
    DynamicConfigNameIndex(List<DynamicConfigFile> files, boolean complete, Set<String> tolerated) {
        this.complete = complete;
        this.tolerated = Set.copyOf(tolerated);
        for (ConfigElementKind kind : ConfigElementKind.values()) {
            Map<String, Definition> names = new HashMap<>();
            files.forEach(file -> file.defined(kind).forEach((name, entry) -> {
                if (entry.value() instanceof Table table) {
                    names.putIfAbsent(name, new Definition(file, entry.line(), table));
                }
            }));
            byName.put(kind, names);
        }
    }

    /** The file, line and content of one definition. */
    record Definition(DynamicConfigFile file, int line, Table table) {}

    /** Finds the definition that a reference ({@code name} or {@code name@file}) names, if these files have it. */
    Optional<Definition> find(ConfigElementKind kind, String reference) {
        return Optional.ofNullable(names(kind).get(localName(reference)));
    }

    /** Returns true if the element that a reference names exists, or may exist where Outrider cannot see it. */
    boolean exists(ConfigElementKind kind, String reference) {
        if (reference.endsWith("@internal")) {
            return kind != ConfigElementKind.HTTP_SERVICE || INTERNAL_SERVICES.contains(reference);
        }
        return isForeign(reference)
                || !complete
                || ((kind == ConfigElementKind.HTTP_MIDDLEWARE || kind == ConfigElementKind.TLS_OPTIONS)
                        && tolerated.contains(reference))
                || (kind == ConfigElementKind.TLS_OPTIONS && reference.equals("default"))
                || names(kind).containsKey(localName(reference));
    }

    /** Returns the reference without the suffix {@code @file}. */
    public static String localName(String reference) {
        return reference.endsWith("@file") ? reference.substring(0, reference.length() - "@file".length()) : reference;
    }

    /** Returns true if the reference names an element of another provider, which this check cannot see. */
    static boolean isForeign(String reference) {
        return reference.indexOf('@') >= 0 && !reference.endsWith("@file");
    }

    private Map<String, Definition> names(ConfigElementKind kind) {
        return byName.getOrDefault(kind, Map.of());
    }
}
