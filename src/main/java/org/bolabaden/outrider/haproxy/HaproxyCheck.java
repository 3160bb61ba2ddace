package org.bolabaden.outrider.haproxy;

import java.time.Instant;
import java.util.List;
import org.bolabaden.outrider.overview.Cause;
import org.bolabaden.outrider.overview.CauseSource;
import org.bolabaden.outrider.render.Candidate;
import org.bolabaden.outrider.render.OutputCheck;
import org.bolabaden.outrider.render.PreviousOutput;
import org.bolabaden.outrider.render.TemplateModel;

/**
 * All that is particular to HAProxy's files: who judges them, one after the other, and what they take over.
 *
 * @param judges the first that has something to say is the last: what is no configuration is not worth binding
 * @param surroundings what our templates take from where they are rendered
 */
public record HaproxyCheck(List<OutputCheck> judges, RenderingContext surroundings)
        implements OutputCheck, CauseSource {
    @Override
    public List<Cause> causes(Instant now) {
        return surroundings.causes(now);
    }

    @Override
    public List<String> problems(List<Candidate> candidates) {
        return judges.stream()
                .map(judge -> judge.problems(candidates))
                .filter(problems -> !problems.isEmpty())
                .findFirst()
                .orElse(List.of());
    }

    @Override
    public List<String> lost(String before, String after) {
        return UserSections.lost(before, after);
    }

    @Override
    public TemplateModel complete(TemplateModel model, PreviousOutput earlier) {
        return surroundings.complete(model, earlier);
    }

    @Override
    public boolean sameButForUsersPart(String written, String file) {
        return KeptSettings.sameOutside(written, file);
    }
}
