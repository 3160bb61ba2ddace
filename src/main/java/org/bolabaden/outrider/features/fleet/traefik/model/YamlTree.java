package org.bolabaden.outrider.features.fleet.traefik.model;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.yaml.BoundedYamlParser;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.Tag;
import org.snakeyaml.engine.v2.schema.CoreSchema;

/**
 * Reads YAML into a key tree, with aliases followed and merge keys merged. Every scalar becomes text, as in Traefik.
 */
final class YamlTree implements BoundedYamlParser.Builder<JsonNode> {
    private static final int MAX_VALUES = 1_000_000;

    private YamlTree() {}

    /**
     * Reads one document.
     *
     * @throws YamlEngineException if it is not valid
     */
    static TraefikConfigTree read(String text) {
        return new BoundedYamlParser<>(text, new CoreSchema(), MAX_VALUES, new YamlTree())
                .document()
                .map(TraefikConfigTree::new)
                .orElse(TraefikConfigTree.MISSING);
    }

    @Override
    public JsonNode scalar(Mark at, String text, Tag tag) {
        return tag.equals(Tag.NULL) ? JsonNodeFactory.instance.nullNode() : JsonNodeFactory.instance.textNode(text);
    }

    @Override
    public JsonNode sequence(Mark at, List<JsonNode> items, Tag tag) {
        return JsonNodeFactory.instance.arrayNode().addAll(items);
    }

    @Override
    public JsonNode mapping(Mark at, List<BoundedYamlParser.Pair<JsonNode>> pairs, List<JsonNode> merged, Tag tag) {
        ObjectNode mapping = JsonNodeFactory.instance.objectNode();
        for (BoundedYamlParser.Pair<JsonNode> pair : pairs) {
            if (mapping.putIfAbsent(pair.key().asText(), pair.value()) != null) {
                throw new YamlEngineException("duplicate key");
            }
        }
        merged.stream()
                .flatMap(value -> value.isArray() ? value.valueStream() : Stream.of(value))
                .forEach(other -> other.forEachEntry(mapping::putIfAbsent));
        return mapping;
    }
}
