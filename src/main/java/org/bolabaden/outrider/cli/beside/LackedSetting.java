package org.bolabaden.outrider.cli.beside;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.util.List;

/** A key of Traefik's static configuration, with the value that it needs. */
record LackedSetting(List<String> keys, JsonNode value) {
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    /** Creates an empty section, such as {@code api}, whose presence switches a Traefik feature on. */
    static LackedSetting section(String... keys) {
        return new LackedSetting(List.of(keys), NODES.objectNode());
    }

    static LackedSetting on(String... keys) {
        return new LackedSetting(List.of(keys), NODES.booleanNode(true));
    }

    static LackedSetting text(String text, String... keys) {
        return new LackedSetting(List.of(keys), NODES.textNode(text));
    }

    static LackedSetting list(List<String> texts, String... keys) {
        ArrayNode list = NODES.arrayNode();
        texts.forEach(list::add);
        return new LackedSetting(List.of(keys), list);
    }

    boolean isSection() {
        return value.isObject();
    }
}
