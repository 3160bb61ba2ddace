package org.bolabaden.outrider.cli.checktraefik;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** The four forms in which Traefik takes its static configuration. */
enum StaticConfigFormat {
    FLAGS,
    ENVIRONMENT,
    YAML,
    TOML;

    boolean isFile() {
        return this == YAML || this == TOML;
    }

    /** Spells a Traefik setting's name as a flag, an environment variable or a dotted key, according to this form. */
    String name(List<String> keys) {
        return switch (this) {
            case FLAGS -> "--" + String.join(".", keys);
            case ENVIRONMENT -> "TRAEFIK_" + String.join("_", keys).toUpperCase(Locale.ROOT);
            case YAML, TOML -> String.join(".", keys);
        };
    }

    /**
     * Formats Traefik settings as lines of flags, environment variables, YAML or TOML. Settings with the same parent
     * keys must be adjacent in the list.
     */
    List<String> lines(List<RequiredTraefikSetting> settings) {
        List<String> lines = new ArrayList<>();
        List<String> open = List.of();
        for (RequiredTraefikSetting setting : settings) {
            List<String> keys = setting.keys();
            List<String> parents = setting.isSection() ? keys : keys.subList(0, keys.size() - 1);
            switch (this) {
                case FLAGS, ENVIRONMENT -> lines.add(name(keys) + "=" + plain(setting));
                case YAML -> lines.addAll(yaml(setting, open));
                case TOML -> lines.addAll(toml(setting, parents, open));
            }
            open = parents;
        }
        return lines;
    }

    private static List<String> yaml(RequiredTraefikSetting setting, List<String> open) {
        List<String> keys = setting.keys();
        List<String> lines = new ArrayList<>();
        for (int depth = 0; depth < keys.size(); depth++) {
            if (depth >= open.size() || !keys.subList(0, depth + 1).equals(open.subList(0, depth + 1))) {
                String value = depth == keys.size() - 1 ? " " + typed(setting) : "";
                lines.add("  ".repeat(depth) + keys.get(depth) + ":" + value);
            }
        }
        return lines;
    }

    private static List<String> toml(RequiredTraefikSetting setting, List<String> table, List<String> open) {
        List<String> lines = new ArrayList<>();
        if (!table.equals(open)) {
            lines.add("[" + String.join(".", table) + "]");
        }
        if (!setting.isSection()) {
            lines.add("  " + setting.keys().getLast() + " = " + typed(setting));
        }
        return lines;
    }

    private static String plain(RequiredTraefikSetting setting) {
        return setting.value().isArray()
                ? setting.value().valueStream().map(item -> item.asText()).collect(Collectors.joining(","))
                : setting.isSection() ? "true" : setting.value().asText();
    }

    /** Formats the setting's value in a syntax that is valid in JSON, YAML and TOML alike. */
    private static String typed(RequiredTraefikSetting setting) {
        return setting.value().isArray()
                ? setting.value().valueStream().map(Object::toString).collect(Collectors.joining(", ", "[", "]"))
                : setting.value().toString();
    }
}
