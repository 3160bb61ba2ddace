package org.bolabaden.outrider.features.fleet.peers;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParseException;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** A JSON object from which some lists of objects are cut out as texts, without a tree being built of them. */
final class SplitJson {
    private static final JsonFactory FACTORY = new JsonFactory();

    private final byte[] whole;
    private final Set<String> pointers;
    private final Map<String, List<String>> lists = new HashMap<>();
    private final ByteArrayOutputStream rest = new ByteArrayOutputStream();
    private int copied;

    private SplitJson(byte[] whole, Set<String> pointers) {
        this.whole = whole;
        this.pointers = pointers;
    }

    /**
     * Cuts out the lists at those JSON pointers, such as {@code /holders/places}.
     *
     * @throws IOException unless the bytes are an object in UTF-8 that has only lists of objects there, and no key
     *     twice on the way to them
     */
    static SplitJson of(byte[] json, Set<String> pointers) throws IOException {
        SplitJson split = new SplitJson(json, pointers);
        try (JsonParser parser = FACTORY.createParser(json)) {
            require(parser, parser.nextToken() == JsonToken.START_OBJECT && tokenStart(parser) >= 0);
            split.passObject(parser, "");
        }
        split.copyUntil(json.length);
        return split;
    }

    /** Returns the JSON in which those lists are empty. */
    byte[] rest() {
        return rest.toByteArray();
    }

    /** Returns the texts of a list's entries; none if the JSON lacks the list. */
    List<String> entries(String pointer) {
        return lists.getOrDefault(pointer, List.of());
    }

    private void passObject(JsonParser parser, String at) throws IOException {
        Set<String> keys = new HashSet<>();
        while (parser.nextToken() == JsonToken.FIELD_NAME) {
            String key = parser.currentName();
            require(parser, keys.add(key) && !key.contains("/"));
            String pointer = at + "/" + key;
            JsonToken value = parser.nextToken();
            if (pointers.contains(pointer)) {
                require(parser, value == JsonToken.START_ARRAY);
                lists.put(pointer, cutList(parser));
            } else if (value == JsonToken.START_OBJECT && leadsToAList(pointer)) {
                passObject(parser, pointer);
            } else {
                parser.skipChildren();
            }
        }
    }

    private boolean leadsToAList(String pointer) {
        return pointers.stream().anyMatch(list -> list.startsWith(pointer + "/"));
    }

    private List<String> cutList(JsonParser parser) throws IOException {
        copyUntil(tokenStart(parser) + 1);
        List<String> entries = new ArrayList<>();
        while (parser.nextToken() == JsonToken.START_OBJECT) {
            int begin = tokenStart(parser);
            int end = tokenStart(parser.skipChildren()) + 1;
            entries.add(new String(whole, begin, end - begin, StandardCharsets.UTF_8));
        }
        require(parser, parser.currentToken() == JsonToken.END_ARRAY);
        copied = tokenStart(parser);
        return entries;
    }

    private void copyUntil(int end) {
        rest.write(whole, copied, end - copied);
        copied = end;
    }

    /** Returns -1 for an encoding other than UTF-8. */
    private static int tokenStart(JsonParser parser) {
        return (int) parser.currentTokenLocation().getByteOffset();
    }

    private static void require(JsonParser parser, boolean usual) throws JsonParseException {
        if (!usual) {
            throw new JsonParseException(parser, "the JSON has an unusual form");
        }
    }
}
