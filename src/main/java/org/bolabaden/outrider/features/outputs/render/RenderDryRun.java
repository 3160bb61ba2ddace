package org.bolabaden.outrider.features.outputs.render;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.bolabaden.outrider.core.config.settings.NodeSettings.Template;
import org.bolabaden.outrider.features.outputs.render.check.CandidateOutput;
import org.bolabaden.outrider.features.outputs.render.check.ValidateCommand;
import org.bolabaden.outrider.features.outputs.render.check.ValidateResult;
import org.bolabaden.outrider.features.outputs.render.engine.Renderer;
import org.bolabaden.outrider.features.outputs.render.engine.TemplateException;
import org.bolabaden.outrider.features.outputs.render.model.TemplateModel;
import org.bolabaden.outrider.features.outputs.render.store.OutputState;
import org.bolabaden.outrider.features.outputs.render.store.OutputStateStore;
import org.bolabaden.outrider.features.outputs.render.store.OutputText;
import org.bolabaden.outrider.features.outputs.render.text.ErrorText;
import org.bolabaden.outrider.support.files.DirectoryListing;
import org.bolabaden.outrider.support.files.FileContent;
import org.bolabaden.outrider.support.files.ScratchDirectory;

/** Renders and checks in a directory of its own, so that nothing changes and no output's directory need exist. */
record RenderDryRun(
        Renderer renderer,
        OutputStateStore store,
        UserConfigSectionsMerger merger,
        OutputValidator validator,
        ValidateCommand command) {
    List<RenderPreview> preview(List<Template> templates, Function<Template, TemplateModel> models) {
        Map<Template, List<String>> problems = new HashMap<>();
        Map<Template, String> texts = new HashMap<>();
        for (Template template : templates) {
            try {
                TemplateModel model =
                        merger.complete(template, models.apply(template), FileContent.read(template.output()), false);
                texts.put(template, renderer.render(template.input(), model));
            } catch (TemplateException error) {
                problems.put(template, List.of(String.valueOf(error.getMessage())));
            } catch (IOException toldBelow) {
                // The existing file cannot be read, which the preview reports below.
            }
        }
        problems.putAll(check(templates, texts));
        return templates.stream()
                .map(template -> preview(
                        template, Optional.ofNullable(texts.get(template)), problems.getOrDefault(template, List.of())))
                .toList();
    }

    private RenderPreview preview(Template template, Optional<String> text, List<String> errors) {
        try {
            Optional<FileContent> current = FileContent.read(template.output());
            Optional<String> held = text.flatMap(next -> held(template, next, current));
            return new RenderPreview(template, text, errors, current.map(FileContent::text), held);
        } catch (IOException unreadable) {
            List<String> more = new ArrayList<>(errors);
            more.add(template.output() + ": cannot be read: " + ErrorText.reason(unreadable));
            return new RenderPreview(template, text, more, Optional.empty(), Optional.empty());
        }
    }

    /**
     * Returns why Outrider would refuse to overwrite the file outside a dry run, such as a user's edit; empty if no
     * reason is known.
     */
    private Optional<String> held(Template template, String text, Optional<FileContent> file) {
        if (store.isClosed(template.output())) {
            return Optional.empty();
        }
        OutputState state = merger.withUsersEdit(template, store.state(template.output()), file);
        OutputText outputText =
                new OutputText(template, text, FileContent.of(text).fingerprint(), "");
        return FileOverwriteDecision.of(outputText, state, file, false, disk -> validator.lost(outputText, disk))
                        instanceof FileOverwriteDecision.Held held
                ? OutputUpdateResult.held(held).reason()
                : Optional.empty();
    }

    private Map<Template, List<String>> check(List<Template> templates, Map<Template, String> texts) {
        if (texts.isEmpty()) {
            return Map.of();
        }
        try {
            Path directory = ScratchDirectory.create("outrider-render", store.stateDirectory());
            try {
                List<CandidateOutput> candidates = new ArrayList<>();
                for (Template template : templates) {
                    String text = texts.get(template);
                    if (text != null) {
                        // Each text to check gets its own directory, since two outputs may have the same name.
                        Path subdirectory = Files.createDirectory(directory.resolve(String.valueOf(candidates.size())));
                        Path file = subdirectory.resolve(
                                String.valueOf(template.output().getFileName()));
                        candidates.add(new CandidateOutput(template, Files.writeString(file, text), text));
                    }
                }
                return validated(candidates, validator.problems(candidates, List.of()));
            } finally {
                DirectoryListing.delete(directory);
            }
        } catch (IOException full) {
            throw new UncheckedIOException(
                    "cannot validate the rendered files" + " in a temporary directory: " + ErrorText.reason(full),
                    full);
        }
    }

    /**
     * Adds the errors that the users' validate commands find in the candidates that passed. The commands run in
     * parallel, so the wait is at most one time limit.
     */
    private Map<Template, List<String>> validated(List<CandidateOutput> candidates, Map<Template, List<String>> found) {
        Map<Template, List<String>> problems = new HashMap<>(found);
        Map<Template, CompletableFuture<ValidateResult>> results = new HashMap<>();
        candidates.stream()
                .filter(candidate -> !found.containsKey(candidate.template()))
                .forEach(candidate -> results.put(candidate.template(), command.begin(candidate)));
        results.forEach((template, result) -> {
            switch (result.join()) {
                case ValidateResult.Passed passed -> {}
                case ValidateResult.Refused refused -> problems.put(template, refused.errors());
                case ValidateResult.Hung hung -> problems.put(template, hung.errors());
                case ValidateResult.Unknown stopping -> problems.put(template, List.of("was not fully validated"));
            }
        });
        return problems;
    }
}
