package org.bolabaden.outrider.features.outputs.render.store;

import java.nio.file.Path;
import java.util.Optional;
import org.bolabaden.outrider.core.config.settings.NodeSettings.Template;
import org.bolabaden.outrider.core.config.settings.ProxyKind;

/**
 * The text that a template renders from the present model.
 *
 * @param fingerprint the text's fingerprint
 * @param structure the fingerprint of the text without the parts that HAProxy takes over its runtime socket
 * @param byReload true if HAProxy has no runtime socket, so that those parts need a reload too
 */
public record OutputText(Template template, String text, String fingerprint, String structure, boolean byReload) {
    public OutputText(Template template, String text, String fingerprint, String structure) {
        this(template, text, fingerprint, structure, false);
    }

    public OutputText withoutSocket() {
        return new OutputText(template, text, fingerprint, structure, proxy() == ProxyKind.HAPROXY);
    }

    public Path output() {
        return template.output();
    }

    public ProxyKind proxy() {
        return ProxyKind.of(template);
    }

    /**
     * Returns the hash that is compared to tell whether the proxy has loaded this text. For HAProxy it leaves out what
     * the runtime socket can change.
     */
    public String mark() {
        return switch (proxy()) {
            case HAPROXY -> byReload ? fingerprint : structure;
            case TRAEFIK, OTHER -> fingerprint;
        };
    }

    public boolean liveIn(OutputState state) {
        return state.live().equals(Optional.of(mark()));
    }
}
