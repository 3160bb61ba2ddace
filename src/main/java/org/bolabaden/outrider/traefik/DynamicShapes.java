package org.bolabaden.outrider.traefik;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.bolabaden.outrider.registry.TraefikVersion;

/**
 * What the dynamic configuration of Traefik may have, read from the table {@code traefik/keys.yaml}, which explains itself.
 *
 * <p>Tests compare this description with Traefik's schema and with a real Traefik. A JSON Schema library would be
 * larger than the description.
 */
final class DynamicShapes {
    private static final String TABLE = "/traefik/keys.yaml";
    private static final String SINCE = "since ";
    private static final String ANY_NAME = "NAME";

    /** The whole file. */
    static final Shape.Mapping FILE = mapping(table(), false);

    private DynamicShapes() {}

    private static Value.Table table() {
        try (InputStream in = Objects.requireNonNull(DynamicShapes.class.getResourceAsStream(TABLE), TABLE)) {
            String text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
            return ValueReader.read(text, new FileFindings(Path.of(TABLE))).orElseThrow();
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    private static Shape.Mapping mapping(Value.Table table, boolean mayBeEmpty) {
        Map<String, Shape> keys = new LinkedHashMap<>();
        table.entries().forEach((written, entry) -> {
            Shape shape = shape(entry.value(), written.endsWith("?"));
            if (written.startsWith(SINCE) && shape instanceof Shape.Mapping newer) {
                TraefikVersion release = first(written.substring(SINCE.length()));
                newer.keys().forEach((key, known) -> keys.put(key, new Shape.Since(release, known)));
            } else {
                for (String key : written.replace("?", "").split(", ", -1)) {
                    keys.put(key.toLowerCase(Locale.ROOT), shape);
                }
            }
        });
        return new Shape.Mapping(keys, mayBeEmpty);
    }

    /** The first one of that name: {@code 3.6.0} of {@code 3.6}. */
    private static TraefikVersion first(String release) {
        boolean whole = release.indexOf('.') != release.lastIndexOf('.');
        return TraefikVersion.parse(whole ? release : release + ".0").orElseThrow();
    }

    private static Shape shape(Value value, boolean mayBeEmpty) {
        return switch (value) {
            case Value.Table table ->
                Optional.ofNullable(table.entries().get(ANY_NAME))
                        .<Shape>map(each -> new Shape.Named(shape(each.value(), false)))
                        .orElseGet(() -> mapping(table, mayBeEmpty));
            case Value.Items list ->
                new Shape.Many(mapping((Value.Table) list.values().getFirst(), false));
            case Value.Scalar word when word.text().equals("any") -> new Shape.Any();
            case Value.Scalar word -> Shape.Plain.valueOf(word.text().toUpperCase(Locale.ROOT));
            case Value.Nothing nothing -> throw new IllegalStateException(TABLE + " has a key without a form");
        };
    }
}
