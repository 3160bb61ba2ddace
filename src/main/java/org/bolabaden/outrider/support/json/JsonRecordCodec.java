package org.bolabaden.outrider.support.json;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.stream.Collectors;
import org.bolabaden.outrider.support.observe.PrintableText;

/** Converts between JSON and {@link JsonRecord}s. */
public final class JsonRecordCodec {
    private static final int MAX_PLACE = 200;

    private JsonRecordCodec() {}

    /**
     * Binds a JSON object to a record. Any other JSON counts as an object without keys.
     *
     * @throws IllegalArgumentException if the object is invalid; the message names the key, and never quotes a value
     */
    public static <T extends JsonRecord> T read(JsonNode json, Class<T> type) {
        try {
            return JsonRecordObjectMapper.MAPPER.treeToValue(json.isObject() ? json : JsonTrees.object(), type);
        } catch (JsonProcessingException invalid) {
            throw new IllegalArgumentException(place(invalid) + " is missing or invalid", invalid);
        }
    }

    /** Works like {@link #read}, but returns empty if the JSON is invalid or no object. */
    public static <T extends JsonRecord> Optional<T> readIfValid(JsonNode json, Class<T> type) {
        try {
            return json.isObject() ? Optional.of(read(json, type)) : Optional.empty();
        } catch (IllegalArgumentException invalid) {
            return Optional.empty();
        }
    }

    private static String place(JsonProcessingException invalid) {
        if (!(invalid instanceof JsonMappingException mapping)
                || mapping.getPath().isEmpty()) {
            return "a value";
        }
        return PrintableText.line(
                mapping.getPath().stream()
                        .map(step -> step.getIndex() >= 0 ? "/" + step.getIndex() : "/" + step.getFieldName())
                        .collect(Collectors.joining()),
                MAX_PLACE);
    }

    /** Returns the record as a tree, for a place that holds any JSON. */
    public static ObjectNode tree(JsonRecord record) {
        return JsonRecordObjectMapper.MAPPER.valueToTree(record);
    }

    /** Prints the record on one line. Equal records give equal text if their maps are sorted. */
    public static String text(JsonRecord record) {
        try {
            return JsonRecordObjectMapper.MAPPER.writeValueAsString(record);
        } catch (JsonProcessingException bug) {
            throw new UncheckedIOException(bug);
        }
    }

    /**
     * Prints the record in UTF-8.
     *
     * @param indented whether each key gets a line of its own
     * @throws JsonProcessingException if a tree in the record is nested too deeply
     */
    public static byte[] bytes(JsonRecord record, boolean indented) throws JsonProcessingException {
        return (indented
                        ? JsonRecordObjectMapper.MAPPER.writerWithDefaultPrettyPrinter()
                        : JsonRecordObjectMapper.MAPPER.writer())
                .writeValueAsBytes(record);
    }
}
