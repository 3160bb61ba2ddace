package org.bolabaden.outrider.core.config.load;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.bolabaden.outrider.core.config.load.services.RegistrySchema;
import org.bolabaden.outrider.core.config.load.settings.DistributionSchema;
import org.bolabaden.outrider.core.config.load.settings.NodeSettingsSchema;

/**
 * The names of all keys in Outrider's configuration files. An error message may quote such a name from a broken line,
 * because it cannot be a secret.
 */
public final class KnownConfigKeys {
    private KnownConfigKeys() {}

    public static boolean has(String name) {
        return All.NAMES.contains(name);
    }

    /** Holds the names of all configuration keys, so that they are computed only when a file first has an error. */
    private static final class All {
        private static final Set<String> NAMES = names();

        private static Set<String> names() {
            Set<String> names = new HashSet<>();
            List.of(RegistrySchema.ROOT, NodeSettingsSchema.SCHEMA, DistributionSchema.SCHEMA)
                    .forEach(schema ->
                            schema.jsonSchema().findValues("properties").forEach(keys -> add(keys, names)));
            return Set.copyOf(names);
        }

        // Collects the key names of a JSON Schema at every depth. Jackson's findValues does not search inside a
        // "properties" that it has found, so this recurses.
        private static void add(JsonNode keys, Set<String> names) {
            keys.fieldNames().forEachRemaining(names::add);
            keys.findValues("properties").forEach(inner -> add(inner, names));
        }
    }
}
