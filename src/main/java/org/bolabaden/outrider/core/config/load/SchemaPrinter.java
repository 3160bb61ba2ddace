package org.bolabaden.outrider.core.config.load;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.core.config.load.services.RegistrySchema;
import org.bolabaden.outrider.core.config.load.settings.DistributionSchema;
import org.bolabaden.outrider.core.config.load.settings.NodeSettingsSchema;
import org.bolabaden.outrider.core.config.yaml.FixedKeyMappingSchema;

/** The JSON Schemas (draft 2020-12) of the files that users write, made from the descriptions that decode them. */
public final class SchemaPrinter {
    /** The names of the files for which {@link #of} has a JSON Schema. */
    public static final List<String> NAMES = List.of("services", "watcher", "distribution");

    private SchemaPrinter() {}

    /**
     * The schema of a file, as indented JSON; empty for a name that is not in {@link #NAMES}.
     *
     * @param name the file's name without its extension
     */
    public static Optional<String> of(String name) {
        Optional<FixedKeyMappingSchema<?>> schema = switch (name) {
            case "services" -> Optional.of(RegistrySchema.ROOT);
            case "watcher" -> Optional.of(NodeSettingsSchema.SCHEMA);
            case "distribution" -> Optional.of(DistributionSchema.SCHEMA);
            default -> Optional.empty();
        };
        return schema.map(described -> complete(name, described).toPrettyString() + "\n");
    }

    private static ObjectNode complete(String name, FixedKeyMappingSchema<?> fileSchema) {
        ObjectNode schema = JsonNodeFactory.instance.objectNode();
        schema.put("$schema", "https://json-schema.org/draft/2020-12/schema");
        schema.put("title", name + ".yaml of Outrider");
        schema.setAll(fileSchema.jsonSchema());
        schema.putObject("patternProperties").putObject("^x-");
        return schema;
    }
}
