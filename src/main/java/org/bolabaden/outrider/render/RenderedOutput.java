package org.bolabaden.outrider.render;

import java.nio.file.Path;
import java.util.Optional;
import org.bolabaden.outrider.registry.NodeSettings.Template;

/**
 * What a template makes of the model now.
 *
 * @param template which
 * @param text the output
 * @param fingerprint of the text
 * @param structure fingerprint of the text without what HAProxy takes over its runtime socket
 */
record RenderedOutput(Template template, String text, String fingerprint, String structure) {
    Path output() {
        return template.output();
    }

    Proxy proxy() {
        return Proxy.of(template);
    }

    /** What the proxy must have read for this text to be live. */
    String mark() {
        return switch (proxy()) {
            case HAPROXY -> structure;
            case TRAEFIK, OTHER -> fingerprint;
        };
    }

    boolean liveIn(OutputRecord record) {
        return record.live().equals(Optional.of(mark()));
    }
}
