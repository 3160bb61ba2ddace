package org.bolabaden.outrider.core.config.settings;

import java.nio.file.Path;
import java.util.Locale;
import org.bolabaden.outrider.core.config.settings.NodeSettings.Template;

/** Which program reads an output, and so how it is checked. */
public enum ProxyKind {
    /** HAProxy: checked by {@code haproxy -c} and by binding its addresses, live after a reload. */
    HAPROXY,
    /** Traefik's file provider: checked by schema and references, live when Traefik sees the file. */
    TRAEFIK,
    /** Any other program: its file is checked and reloaded by the user's commands alone. */
    OTHER;

    /**
     * Finds the program that reads a template's output. A built-in template's name says it, also for a copy. Among
     * other templates, a {@code .cfg} file is HAProxy's, and a YAML file below a directory with {@code traefik} in its
     * name is Traefik's.
     */
    public static ProxyKind of(Template template) {
        if (template.isBuiltinOrCopy()) {
            return template.kind().startsWith("traefik", Template.BUILTIN.length()) ? TRAEFIK : HAPROXY;
        }
        String name = template.output().getFileName().toString().toLowerCase(Locale.ROOT);
        if (name.endsWith(".cfg")) {
            return HAPROXY;
        }
        boolean yaml = name.endsWith(".yaml") || name.endsWith(".yml");
        return yaml && below(template.output(), "traefik") ? TRAEFIK : OTHER;
    }

    private static boolean below(Path file, String word) {
        for (Path part : file.toAbsolutePath()) {
            if (part.toString().toLowerCase(Locale.ROOT).contains(word)) {
                return true;
            }
        }
        return false;
    }
}
