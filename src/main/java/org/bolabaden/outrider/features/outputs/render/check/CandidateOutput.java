package org.bolabaden.outrider.features.outputs.render.check;

import java.nio.file.Path;
import java.util.List;
import org.bolabaden.outrider.core.config.settings.NodeSettings.Template;
import org.bolabaden.outrider.core.config.settings.ProxyKind;

/**
 * A newly rendered text that may replace a proxy's configuration file, once every check has passed it.
 *
 * @param file where the text is written for the checks: beside the output, under a name that no proxy reads
 * @param text the rendered text
 */
public record CandidateOutput(Template template, Path file, String text) {
    /** The program that will read this candidate. */
    public ProxyKind proxy() {
        return ProxyKind.of(template);
    }

    /**
     * Replaces the candidates' temporary paths in the errors by the outputs' paths, which are stable and known to the
     * operator.
     */
    public static List<String> settledPlaces(List<String> errors, List<CandidateOutput> candidates) {
        return errors.stream()
                .map(error -> {
                    String settled = error;
                    for (CandidateOutput candidate : candidates) {
                        settled = settled.replace(
                                candidate.file().toString(),
                                candidate.template().output().toString());
                    }
                    return settled;
                })
                .toList();
    }
}
