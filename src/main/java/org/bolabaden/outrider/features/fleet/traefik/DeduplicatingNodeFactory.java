package org.bolabaden.outrider.features.fleet.traefik;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.TextNode;
import org.bolabaden.outrider.support.observe.ValueDeduplicator;

/** Makes the JSON trees of Traefik's API, whose thousands of entries repeat the same few texts. Thread-safe. */
final class DeduplicatingNodeFactory extends JsonNodeFactory {
    private static final long serialVersionUID = 1;
    private static final ValueDeduplicator<TextNode> TEXTS = new ValueDeduplicator<>();

    @Override
    public TextNode textNode(String text) {
        return TEXTS.of(super.textNode(text));
    }
}
