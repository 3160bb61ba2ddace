package org.bolabaden.outrider.features.outputs.render;

import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.bolabaden.outrider.core.config.settings.NodeSettings.Template;
import org.bolabaden.outrider.features.outputs.render.check.CandidateOutput;
import org.bolabaden.outrider.features.outputs.render.check.ValidateResult;
import org.bolabaden.outrider.support.files.AtomicFile;

/**
 * One run of the user's validate command on a candidate.
 *
 * @param due the output that the candidate is to replace
 * @param file the candidate's file beside its output
 * @param result completes with the command's result
 */
record ValidateCommandExecution(
        FileOverwriteDecision.Due due, AtomicFile.Pending file, CompletableFuture<ValidateResult> result) {
    Template template() {
        return due.text().template();
    }

    Path output() {
        return due.text().output();
    }

    CandidateOutput candidate() {
        return candidate(due, file);
    }

    static CandidateOutput candidate(FileOverwriteDecision.Due due, AtomicFile.Pending file) {
        return new CandidateOutput(
                due.text().template(), file.path(), due.text().text());
    }
}
