package org.bolabaden.outrider.cli.checktraefik;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.util.List;

/** A key of Traefik's static configuration, with the value that it needs. */
record RequiredTraefikSetting(List<String> keys, JsonNode value) {
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    /** Creates an empty section, such as {@code api}, whose presence switches a Traefik feature on. */
    static RequiredTraefikSetting section(String... keys) {
        return new RequiredTraefikSetting(List.of(keys), NODES.objectNode());
    }

    static RequiredTraefikSetting on(String... keys) {
        return new RequiredTraefikSetting(List.of(keys), NODES.booleanNode(true));
    }

    static RequiredTraefikSetting text(String text, String... keys) {
        return new RequiredTraefikSetting(List.of(keys), NODES.textNode(text));
    }

    static RequiredTraefikSetting list(List<String> texts, String... keys) {
        ArrayNode list = NODES.arrayNode();
        texts.forEach(list::add);
        return new RequiredTraefikSetting(List.of(keys), list);
    }

    boolean isSection() {
        return value.isObject();
    }
}
