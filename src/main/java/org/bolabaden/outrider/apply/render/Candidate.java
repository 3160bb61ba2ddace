package org.bolabaden.outrider.apply.render;

import java.nio.file.Path;
import org.bolabaden.outrider.config.registry.NodeSettings.Template;

/**
 * A newly rendered text that may replace a proxy's configuration file, once every check has passed it.
 *
 * @param file where the text is written for the checks: beside the output, under a name that no proxy reads
 * @param text the rendered text
 */
public record Candidate(Template template, Path file, String text) {
    /** The program that will read this candidate. */
    public Proxy proxy() {
        return Proxy.of(template);
    }
}
