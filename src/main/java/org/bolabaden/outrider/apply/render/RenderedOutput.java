package org.bolabaden.outrider.apply.render;

import java.nio.file.Path;
import java.util.Optional;
import org.bolabaden.outrider.config.registry.NodeSettings.Template;

/**
 * The text that a template renders from the present model.
 *
 * @param fingerprint the text's fingerprint
 * @param structure the fingerprint of the text without the parts that HAProxy takes over its runtime socket
 */
record RenderedOutput(Template template, String text, String fingerprint, String structure) {
    Path output() {
        return template.output();
    }

    Proxy proxy() {
        return Proxy.of(template);
    }

    /**
     * Returns the hash that is compared to tell whether the proxy has loaded this text. For HAProxy it leaves out what
     * the runtime socket can change.
     */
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
