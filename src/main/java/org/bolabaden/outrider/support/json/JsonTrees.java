package org.bolabaden.outrider.support.json;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Parses and builds JSON as a tree, for formats that are not {@link JsonRecord}s. */
public final class JsonTrees {
    private JsonTrees() {}

    /**
     * Parses the bytes; empty input gives a missing node.
     *
     * @throws IOException if they are no JSON
     */
    public static JsonNode parse(byte[] json) throws IOException {
        return JsonRecordObjectMapper.MAPPER.readTree(json);
    }

    /**
     * Parses the text; an empty one gives a missing node.
     *
     * @throws JsonProcessingException if it is no JSON
     */
    public static JsonNode parse(String json) throws JsonProcessingException {
        return JsonRecordObjectMapper.MAPPER.readTree(json);
    }

    public static JsonNode parse(String json, JsonNodeFactory nodes) throws JsonProcessingException {
        return JsonRecordObjectMapper.MAPPER.reader(nodes).readTree(json);
    }

    /**
     * Parses the stream, and closes it; empty input gives a missing node.
     *
     * @throws IOException if it cannot be read, or is no JSON
     */
    public static JsonNode parse(InputStream json) throws IOException {
        return JsonRecordObjectMapper.MAPPER.readTree(json);
    }

    /**
     * Returns the text of each element of an array, without building its tree; empty if the text is other JSON.
     *
     * @throws IOException if it is no JSON
     */
    public static Optional<List<String>> elementTexts(String json) throws IOException {
        try (JsonParser parser = JsonRecordObjectMapper.MAPPER.createParser(json)) {
            if (parser.nextToken() != JsonToken.START_ARRAY) {
                parser.skipChildren();
                return Optional.empty();
            }
            List<String> elements = new ArrayList<>();
            while (parser.nextToken() != JsonToken.END_ARRAY) {
                int begin = (int) parser.currentTokenLocation().getCharOffset();
                parser.skipChildren().finishToken();
                elements.add(
                        json.substring(begin, (int) parser.currentLocation().getCharOffset()));
            }
            return Optional.of(elements);
        }
    }

    /** Returns a new, empty object. */
    public static ObjectNode object() {
        return JsonRecordObjectMapper.MAPPER.createObjectNode();
    }

    /** Returns a new, empty array. */
    public static ArrayNode array() {
        return JsonRecordObjectMapper.MAPPER.createArrayNode();
    }

    /**
     * Prints the tree in UTF-8, without white space.
     *
     * @throws JsonProcessingException if the tree is nested too deeply
     */
    public static byte[] bytes(JsonNode tree) throws JsonProcessingException {
        return JsonRecordObjectMapper.MAPPER.writeValueAsBytes(tree);
    }
}
