package org.bolabaden.outrider.features.outputs.render;

import java.io.IOException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.settings.NodeSettings.Template;
import org.bolabaden.outrider.core.config.settings.ProxyKind;
import org.bolabaden.outrider.features.outputs.render.check.CandidateOutput;
import org.bolabaden.outrider.features.outputs.render.check.ValidateResult;
import org.bolabaden.outrider.features.outputs.render.store.OutputStateStore;
import org.bolabaden.outrider.features.outputs.render.store.OutputText;
import org.bolabaden.outrider.features.outputs.render.text.ErrorText;
import org.bolabaden.outrider.support.files.AtomicFile;
import org.bolabaden.outrider.support.files.FileContent;

/**
 * Writes newly rendered texts to temporary files beside the proxies' files, checks them together, and moves them into
 * place. A refused text leaves no file there.
 *
 * @param stopped true when Outrider is stopping; then no check's result counts
 */
record OutputCommitter(
        OutputValidator validator,
        ParallelValidateCommandRunner validations,
        OutputWriter writer,
        OutputStateStore store,
        OutputStatusReporter reporter,
        OutputRetryBackoff retries,
        InstantSource clock,
        BooleanSupplier stopped) {
    /**
     * Identifies an attempt to write this text, so that its retry is delayed after a refusal. Another text or another
     * validate command is another attempt, and is tried at once.
     */
    static String attempt(OutputText text) {
        return "text " + text.fingerprint() + " " + text.template().validate();
    }

    /**
     * Identifies a validate command that hung, so that its retry is delayed. The rendered text is not part of the
     * result, since the command would hang on any text.
     */
    static String hanging(Template template) {
        return "judge " + template.validate();
    }

    /**
     * Groups the templates in the order in which they are rendered and written. Traefik learns of a stopped copy only
     * by its file, which therefore waits for no other.
     */
    static List<List<Template>> batches(List<Template> templates) {
        // The user's commands run side by side, and one that has ended late is checked together with the new files.
        if (templates.stream().anyMatch(template -> !template.validate().isEmpty())) {
            return List.of(templates);
        }
        Map<Boolean, List<Template>> forTraefik = templates.stream()
                .collect(Collectors.partitioningBy(template -> ProxyKind.of(template) == ProxyKind.TRAEFIK));
        return List.of(forTraefik.getOrDefault(true, List.of()), forTraefik.getOrDefault(false, List.of()));
    }

    /**
     * Validates and writes the outputs that need replacing, and those whose validate command has finished since
     * an earlier update. Returns the files that were written.
     */
    List<WrittenOutput> commit(List<FileOverwriteDecision.Due> due, List<Template> templates) {
        List<ValidateCommandExecution> resumed = validations.resumed();
        if (due.isEmpty() && resumed.isEmpty()) {
            return List.of();
        }
        Map<FileOverwriteDecision.Due, AtomicFile.Pending> fresh = prepare(due);
        List<AtomicFile.Pending> left = new ArrayList<>(fresh.values());
        resumed.forEach(run -> left.add(run.file()));
        try {
            Map<Template, List<String>> problems = validator.problems(candidates(resumed, fresh), present(templates));
            if (stopped.getAsBoolean()) {
                return List.of();
            }
            List<ValidateCommandExecution> all = begin(fresh, problems);
            validations.await(all);
            all.addAll(resumed);
            List<WrittenOutput> written = new ArrayList<>();
            for (ValidateCommandExecution run : all) {
                if (run.result().isDone()) {
                    finish(run, problems.getOrDefault(run.template(), List.of()), written);
                } else {
                    left.remove(run.file());
                    postpone(run);
                }
            }
            return List.copyOf(written);
        } finally {
            left.forEach(ParallelValidateCommandRunner::discard);
        }
    }

    private Map<FileOverwriteDecision.Due, AtomicFile.Pending> prepare(List<FileOverwriteDecision.Due> due) {
        Map<FileOverwriteDecision.Due, AtomicFile.Pending> pending = new LinkedHashMap<>();
        for (FileOverwriteDecision.Due next : due) {
            try {
                pending.put(next, writer.prepare(next.text()));
            } catch (IOException fault) {
                notWritten(next.text(), fault);
            }
        }
        return pending;
    }

    /** Starts the user's validate commands, but only for the candidates that the proxy's own check has passed. */
    private List<ValidateCommandExecution> begin(
            Map<FileOverwriteDecision.Due, AtomicFile.Pending> fresh, Map<Template, List<String>> problems) {
        List<ValidateCommandExecution> begun = new ArrayList<>();
        fresh.forEach((next, file) -> {
            List<String> against = problems.get(next.text().template());
            if (against == null) {
                begun.add(validations.begin(next, file));
            } else {
                reject(next.text(), against, attempt(next.text()));
            }
        });
        return begun;
    }

    private void finish(ValidateCommandExecution run, List<String> errors, List<WrittenOutput> written) {
        OutputText text = run.due().text();
        if (!errors.isEmpty()) {
            reject(text, errors, attempt(text));
            return;
        }
        switch (run.result().join()) {
            case ValidateResult.Passed passed -> replace(run, written);
            case ValidateResult.Refused refused -> reject(text, refused.errors(), attempt(text));
            case ValidateResult.Hung hung -> reject(text, hung.errors(), hanging(run.template()));
            case ValidateResult.Unknown stopping -> {}
        }
    }

    private void replace(ValidateCommandExecution run, List<WrittenOutput> written) {
        try {
            written.add(writer.commit(run.due(), run.file()));
        } catch (IOException fault) {
            notWritten(run.due().text(), fault);
        }
    }

    private void postpone(ValidateCommandExecution run) {
        validations.postpone(run);
        String reason = run.output() + ": its validate command ("
                + run.template().validate().getFirst()
                + ") is still checking the new file, for at most "
                + validations.timeout().toSeconds()
                + " s; the file stays as it is until then";
        reporter.finish(OutputUpdateResult.checking(run.template(), reason), clock.instant());
    }

    private static List<CandidateOutput> candidates(
            List<ValidateCommandExecution> resumed, Map<FileOverwriteDecision.Due, AtomicFile.Pending> fresh) {
        List<CandidateOutput> candidates = new ArrayList<>();
        fresh.forEach((next, file) -> candidates.add(ValidateCommandExecution.candidate(next, file)));
        resumed.forEach(run -> candidates.add(run.candidate()));
        return candidates;
    }

    /**
     * Returns the present files of the built-in templates, as context for the checks. Unreadable files are left out.
     */
    private static List<CandidateOutput> present(List<Template> templates) {
        List<CandidateOutput> candidates = new ArrayList<>();
        for (Template template : templates) {
            try {
                if (OutputValidator.builtin(template)) {
                    FileContent.read(template.output())
                            .ifPresent(content ->
                                    candidates.add(new CandidateOutput(template, template.output(), content.text())));
                }
            } catch (IOException toldAlready) {
                // Skip the unreadable file. The error was reported when that file itself was to be updated.
            }
        }
        return candidates;
    }

    private void reject(OutputText text, List<String> errors, String attempt) {
        retries.failed(text.output(), attempt, clock.instant());
        String kept = store.reject(text)
                .map(path -> "; the rejected configuration is kept as " + path)
                .orElse("");
        reporter.finish(
                OutputUpdateResult.rejected(
                        text.template(), text.output() + ": stays as it is: " + ErrorText.joined(errors) + kept),
                clock.instant());
    }

    /** Each round tries it again, since a disk can be mended without any change of the text. */
    private void notWritten(OutputText text, IOException fault) {
        reporter.finish(
                OutputUpdateResult.notWritten(text.template(), ErrorText.notWritten(text.output(), fault)),
                clock.instant());
    }
}
