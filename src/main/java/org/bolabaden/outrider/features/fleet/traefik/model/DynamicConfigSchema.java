package org.bolabaden.outrider.features.fleet.traefik.model;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.bolabaden.outrider.core.config.settings.TraefikVersion;

/**
 * The keys and types that Traefik's dynamic configuration may have, read from the table {@code traefik/keys.yaml},
 * which explains itself.
 *
 * <p>Tests compare this description with Traefik's schema and with a real Traefik. A JSON Schema library would be
 * larger than the description.
 */
public final class DynamicConfigSchema {

    private static final String SINCE = "since ";
    private static final String ANY_NAME = "NAME";

    /** The type of a whole dynamic configuration file. */
    public static final ConfigValueType.Mapping FILE = mapping(table("/traefik/keys.yaml"), false);

    /** The type of an entry point, as the API shows it. */
    static final ConfigValueType.Mapping ENTRY_POINT = mapping(table("/traefik/entry-point-keys.yaml"), false);

    private DynamicConfigSchema() {}

    private static TraefikConfigTree table(String resource) {
        try (InputStream in =
                Objects.requireNonNull(DynamicConfigSchema.class.getResourceAsStream(resource), resource)) {
            String text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
            return YamlTree.read(text);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    private static ConfigValueType.Mapping mapping(TraefikConfigTree table, boolean mayBeEmpty) {
        Map<String, ConfigValueType> keys = new LinkedHashMap<>();
        table.keys().forEach(written -> {
            ConfigValueType type = typeOf(table.at(written), written.endsWith("?"));
            if (written.startsWith(SINCE) && type instanceof ConfigValueType.Mapping newer) {
                TraefikVersion release = first(written.substring(SINCE.length()));
                newer.keys().forEach((key, known) -> keys.put(key, new ConfigValueType.Since(release, known)));
            } else {
                for (String key : written.replace("?", "").split(", ", -1)) {
                    keys.put(key.toLowerCase(Locale.ROOT), type);
                }
            }
        });
        return new ConfigValueType.Mapping(keys, mayBeEmpty);
    }

    /** Returns the first release of a version: {@code 3.6.0} for {@code 3.6}. */
    private static TraefikVersion first(String release) {
        boolean whole = release.indexOf('.') != release.lastIndexOf('.');
        return TraefikVersion.parse(whole ? release : release + ".0").orElseThrow();
    }

    private static ConfigValueType typeOf(TraefikConfigTree form, boolean mayBeEmpty) {
        if (form.node().isObject()) {
            return form.node().has(ANY_NAME)
                    ? new ConfigValueType.Named(typeOf(form.at(ANY_NAME), false))
                    : mapping(form, mayBeEmpty);
        }
        if (form.node().isArray()) {
            return new ConfigValueType.Many(mapping(form.items().getFirst(), false));
        }
        return form.text().equals("any")
                ? new ConfigValueType.Any()
                : ConfigValueType.Plain.valueOf(form.text().toUpperCase(Locale.ROOT));
    }
}
