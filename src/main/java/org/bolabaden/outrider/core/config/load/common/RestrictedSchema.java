package org.bolabaden.outrider.core.config.load.common;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import org.bolabaden.outrider.core.config.settings.RegistryRightsCheck;
import org.bolabaden.outrider.core.config.yaml.Schema;
import org.bolabaden.outrider.core.config.yaml.YamlDecodeCursor;
import org.bolabaden.outrider.core.config.yaml.YamlNode;

/**
 * A schema whose values {@code registry_may} restricts. Every key of the registry that names a file, a command or a
 * host to connect to uses one.
 *
 * @param inner the schema without the restriction
 * @param refusal returns why a value is not allowed, or empty if it is allowed
 */
public record RestrictedSchema<T>(Schema<T> inner, BiFunction<RegistryRightsCheck, T, Optional<String>> refusal)
        implements Schema<T> {
    /** Restricts a path to the files that the registry may read. */
    public static Schema<Path> file(Schema<Path> inner) {
        return new RestrictedSchema<>(inner, RegistryRightsCheck::ofFile);
    }

    /** Restricts a host to those that the registry may connect to. */
    public static Schema<String> host(Schema<String> inner) {
        return new RestrictedSchema<>(inner, RegistryRightsCheck::ofHost);
    }

    /** Allows a command only if the registry may run commands. */
    public static Schema<List<String>> command(Schema<List<String>> inner) {
        return new RestrictedSchema<>(inner, RegistryRightsCheck::ofCommand);
    }

    @Override
    public Optional<T> decode(YamlNode value, YamlDecodeCursor cursor) {
        Optional<T> decoded = inner.decode(value, cursor);
        decoded.flatMap(read -> cursor.file().rightsCheck().flatMap(rightsCheck -> refusal.apply(rightsCheck, read)))
                .ifPresent(refused -> cursor.error(value.position(), refused));

        return decoded;
    }

    @Override
    public ObjectNode jsonSchema() {
        return inner.jsonSchema();
    }

    @Override
    public String expected() {
        return inner.expected();
    }
}
