package org.bolabaden.outrider.features.outputs.haproxy.files;

import java.time.Instant;
import java.util.List;
import org.bolabaden.outrider.core.haproxy.cfg.HandWrittenConfigSections;
import org.bolabaden.outrider.features.outputs.render.check.CandidateOutput;
import org.bolabaden.outrider.features.outputs.render.check.OutputCheck;
import org.bolabaden.outrider.features.outputs.render.check.PreviousOutput;
import org.bolabaden.outrider.features.outputs.render.model.TemplateModel;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.DiagnosticsProvider;

/**
 * Combines the checks of HAProxy's files, and completes the template model with the user's earlier settings and this
 * machine's usable ports.
 *
 * @param checks the checks, in order. The first that finds an error ends the run, since an invalid file is not worth a
 *     trial bind.
 * @param environment supplies what our templates take from the machine and from the previous file
 */
public record CompositeHaproxyConfigCheck(List<OutputCheck> checks, TemplateEnvironment environment)
        implements OutputCheck, DiagnosticsProvider {
    @Override
    public List<Cause> causes(Instant now) {
        return environment.causes();
    }

    @Override
    public List<String> errors(List<CandidateOutput> candidates) {
        return checks.stream()
                .map(check -> check.errors(candidates))
                .filter(errors -> !errors.isEmpty())
                .findFirst()
                .orElse(List.of());
    }

    @Override
    public List<String> lost(String before, String after) {
        return HandWrittenConfigSections.lost(before, after);
    }

    @Override
    public TemplateModel complete(TemplateModel model, PreviousOutput previous) {
        return environment.complete(model, previous);
    }

    @Override
    public boolean sameButForUsersPart(String written, String file) {
        return PreservedUserSettings.sameOutside(written, file);
    }
}
