package org.bolabaden.outrider.features.outputs.render;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.settings.NodeSettings.Template;
import org.bolabaden.outrider.core.config.settings.ProxyKind;
import org.bolabaden.outrider.features.outputs.render.check.OutputCheck;
import org.bolabaden.outrider.features.outputs.render.check.ValidateCommand;
import org.bolabaden.outrider.features.outputs.render.engine.Renderer;
import org.bolabaden.outrider.features.outputs.render.engine.TemplateException;
import org.bolabaden.outrider.features.outputs.render.model.TemplateModel;
import org.bolabaden.outrider.features.outputs.render.store.OutputState;
import org.bolabaden.outrider.features.outputs.render.store.OutputStateStore;
import org.bolabaden.outrider.features.outputs.render.store.OutputText;
import org.bolabaden.outrider.features.outputs.render.text.ErrorText;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.DiagnosticsProvider;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.EventSink;
import org.bolabaden.outrider.support.files.FileContent;
import org.bolabaden.outrider.support.process.ProcessRunner;

/**
 * Updates the proxies' files as one transaction: each is rendered, compared, checked, written whole and loaded by its
 * proxy, or left as it was with an event that says why. One such update of all files is called a round. Each round
 * compares anew, and writes nothing if all is as it should be.
 *
 * <p>A round blocks while the proxies' checks and reloads run, and for a moment while the user's validate commands do.
 * An output whose command takes longer is left to the round after the command's end. Only one round runs at a time. Its
 * thread must not be interrupted, because it could then not put back a file that a proxy refuses.
 */
public final class OutputUpdater implements AutoCloseable {
    private static final Duration COMMAND_TIMEOUT = Duration.ofSeconds(30);
    private static final String RENDERING = "rendering ";

    private final Renderer renderer;
    private final OutputStateStore store;
    private final InstantSource clock;
    private final OutputRetryBackoff retries = new OutputRetryBackoff();
    private final OutputStatusReporter reporter;
    private final OutputValidator validator;
    private final List<DiagnosticsProvider> causeSources;
    private volatile List<Template> current = List.of();
    private final UserConfigSectionsMerger merger;
    private final RenderDryRun dryRun;
    private final ProcessRunner runner;
    private final ParallelValidateCommandRunner validations;
    private final OutputWriter writer;
    private final OutputCommitter committer;
    private final ProxyReloadCoordinator reloadCoordinator;
    private final RenderCache cache;
    private final OutputPermissions permissions;
    private final SocketlessHaproxyReloadPolicy reloadPolicy;

    /** How an update treats outputs that a user has edited. */
    public enum Mode {
        /** Edited files are left alone and reported. */
        NORMAL,
        /** The same at an operator's request: no change waits for the pause between two reloads. */
        ASKED,
        /**
         * Edited files are overwritten, and their content is kept in the history. Recent failures are tried again at
         * once.
         */
        FORCE
    }

    /**
     * Creates the updater with the system's clock and the usual time limit.
     *
     * @param checks the check for each proxy; an output without one is checked by the user's command alone
     * @param reloads the reload for each proxy; a proxy without one is reloaded by the user's command
     * @param runner runs the user's commands, and is closed with the updater
     * @param onLateResult asks for another round; it is run, on any thread, at the end of a validate command that
     *     outlasted its round
     */
    public OutputUpdater(
            Renderer renderer,
            OutputStateStore store,
            Map<ProxyKind, OutputCheck> checks,
            Map<ProxyKind, ReloadStrategy> reloads,
            ProcessRunner runner,
            Runnable onLateResult,
            EventSink events,
            RenderMetrics metrics) {
        this(
                renderer,
                store,
                checks,
                reloads,
                runner,
                onLateResult,
                events,
                metrics,
                InstantSource.system(),
                COMMAND_TIMEOUT);
    }

    /**
     * Creates the updater with the given clock and time limit.
     *
     * @param timeout the time after which the user's commands are killed
     */
    OutputUpdater(
            Renderer renderer,
            OutputStateStore store,
            Map<ProxyKind, OutputCheck> checks,
            Map<ProxyKind, ReloadStrategy> reloads,
            ProcessRunner runner,
            Runnable onLateResult,
            EventSink events,
            RenderMetrics metrics,
            InstantSource clock,
            Duration timeout) {
        this.renderer = renderer;
        this.cache = new RenderCache(renderer);
        this.reloadPolicy = new SocketlessHaproxyReloadPolicy(clock);
        this.store = store;
        this.clock = clock;
        this.reporter = new OutputStatusReporter(events, metrics);
        this.permissions = new OutputPermissions(events);
        this.runner = runner;
        this.validator = new OutputValidator(checks);
        this.causeSources = checks.values().stream()
                .flatMap(check -> check instanceof DiagnosticsProvider source ? Stream.of(source) : Stream.empty())
                .toList();
        ValidateCommand command = new ValidateCommand(runner, timeout);
        this.merger = new UserConfigSectionsMerger(store, validator);
        this.dryRun = new RenderDryRun(renderer, store, merger, validator, command);
        this.validations = new ParallelValidateCommandRunner(command, onLateResult);
        this.writer = new OutputWriter(store, reporter, permissions, clock);
        this.committer =
                new OutputCommitter(validator, validations, writer, store, reporter, retries, clock, runner::stopped);
        this.reloadCoordinator = new ProxyReloadCoordinator(
                reloads, new ReloadCommandRunner(runner, timeout), writer, store, reporter, retries, clock);
    }

    /**
     * Updates all outputs once: renders each template, and checks, writes and reloads what has changed.
     *
     * @param templates all templates of this node, in their order
     * @param models gives the model for each template
     * @return the status of each output, in the same order
     */
    public synchronized List<OutputStatus> apply(
            List<Template> templates, Function<Template, TemplateModel> models, Mode mode) {
        return store.withLock(() -> round(templates, models, mode));
    }

    private List<OutputStatus> round(List<Template> templates, Function<Template, TemplateModel> models, Mode mode) {
        List<WrittenOutput> present = new ArrayList<>();
        List<WrittenOutput> committed = new ArrayList<>();

        validations.retain(templates);
        cache.retain(templates);
        reloadPolicy.begin(templates);
        boolean byReload = reloadCoordinator.carriesStates(templates);
        for (List<Template> batch : OutputCommitter.batches(templates)) {
            List<FileOverwriteDecision.Due> due = new ArrayList<>();
            for (Template template : batch) {
                current = List.of(template);
                if (!validations.pending(template)) {
                    decide(template, models.apply(template), mode, byReload)
                            .ifPresent(decision -> take(decision, present, due));
                }
            }
            current = due.stream().map(next -> next.text().template()).toList();
            committed.addAll(committer.commit(due, templates));
        }
        reloadPolicy.wrote(committed);
        present.addAll(committed);
        current = present.stream()
                .filter(WrittenOutput::needsReload)
                .map(WrittenOutput::template)
                .toList();
        reloadCoordinator.reload(present, templates);
        present.forEach(written -> permissions.close(written.template().output()));
        for (Template template : templates) {
            current = List.of(template);
            restore(template);
        }
        current = List.of();
        Set<Path> outputs = templates.stream().map(Template::output).collect(Collectors.toSet());
        retries.retain(outputs);
        permissions.retain(outputs);
        return reporter.statuses(templates);
    }

    private void take(
            FileOverwriteDecision decision, List<WrittenOutput> present, List<FileOverwriteDecision.Due> due) {
        switch (decision) {
            case FileOverwriteDecision.Settled settled -> present.add(settled(settled));
            case FileOverwriteDecision.Due next -> due.add(next);
            case FileOverwriteDecision.Held held -> hold(held);
        }
    }

    /** Returns true if the last update has put a change off, to spare HAProxy a reload. */
    synchronized boolean isUnfinished() {
        return reloadPolicy.isUnfinished();
    }

    /** The files that a template included when it was last rendered, and those that it did not find. Thread-safe. */
    public Set<Path> included(String input) {
        return renderer.included(input);
    }

    /**
     * Returns the templates whose files are being updated now, as {@code TEMPLATE for OUTPUT, …}, for the error message
     * if the update breaks off. It is empty if there are none in particular. Thread-safe.
     */
    public Optional<String> inProgress() {
        List<String> names = current.stream()
                .map(template -> template.input() + " for " + template.output())
                .toList();
        return names.isEmpty() ? Optional.empty() : Optional.of(ErrorText.listed(names));
    }

    /** Returns the texts that an update of the outputs would write, with their errors. It changes nothing. */
    public List<RenderPreview> preview(List<Template> templates, Function<Template, TemplateModel> models) {
        return dryRun.preview(templates, models);
    }

    /**
     * Renders a template and decides what to do with its output. It is empty if the rendering has failed, or the same
     * attempt failed a moment ago.
     */
    private Optional<FileOverwriteDecision> decide(
            Template template, TemplateModel model, Mode mode, boolean byReload) {
        Path output = template.output();
        if (mode != Mode.FORCE && runsAway(template, model)) {
            return Optional.empty();
        }
        try {
            Optional<FileContent> file = cache.onDisk(template);
            OutputState known = store.state(output);
            OutputState state = merger.withUsersEdit(template, known, file);
            TemplateModel whole = merger.complete(template, model, file, mode == Mode.FORCE);
            OutputText text = cache.of(template, whole, state, file);
            permissions.expect(output, model, text::text);
            OutputText outputText = byReload ? text.withoutSocket() : text;
            FileOverwriteDecision decision = FileOverwriteDecision.of(
                    outputText, state, file, mode == Mode.FORCE, disk -> validator.lost(outputText, disk));
            if (!state.equals(known) && decision instanceof FileOverwriteDecision.Settled) {
                // The user has edited their part of the file. Treat it as changed, so that the edit is validated.
                decision = new FileOverwriteDecision.Due(outputText, state, file, FileOverwriteDecision.Origin.US);
            }
            boolean tooSoon = decision instanceof FileOverwriteDecision.Due && mode != Mode.FORCE && waits(outputText);
            if (tooSoon) {
                return Optional.empty();
            }
            return outputText.byReload()
                    ? reloadPolicy.adapt(decision, whole, mode != Mode.NORMAL)
                    : Optional.of(decision);
        } catch (TemplateException error) {
            OutputUpdateResult rejected =
                    OutputUpdateResult.rejected(template, error.getMessage() + "; " + output + " stays as it is");
            if (error.runaway()) {
                retries.failed(output, rendering(template, model), clock.instant());
                finish(rejected);
            } else {
                finishWithoutBackoff(rejected);
            }
        } catch (IOException unreadable) {
            finishWithoutBackoff(OutputUpdateResult.notWritten(
                    template, output + ": the existing file cannot be read: " + ErrorText.reason(unreadable)));
        }
        return Optional.empty();
    }

    /**
     * Returns true if the template is to be skipped, because rendering it recently exceeded the limits, as an endless
     * loop does. Each try would hold up all other files for seconds, and only an edit can help.
     */
    private boolean runsAway(Template template, TemplateModel model) {
        return retries.anyOf(template.output(), RENDERING)
                && retries.waits(template.output(), rendering(template, model), clock.instant());
    }

    private String rendering(Template template, TemplateModel model) {
        return RENDERING + renderer.sources(template.input()) + " " + model.registry();
    }

    private boolean waits(OutputText text) {
        return retries.waits(text.output(), OutputCommitter.hanging(text.template()), clock.instant())
                || retries.waits(text.output(), OutputCommitter.attempt(text), clock.instant())
                || retries.waits(text.output(), ProxyReloadCoordinator.attempt(text), clock.instant());
    }

    private WrittenOutput settled(FileOverwriteDecision.Settled settled) {
        OutputState before = settled.state();
        OutputText text = settled.text();
        boolean remembered = before.written().equals(Optional.of(text.fingerprint()))
                && before.writing().isEmpty();
        OutputState after = remembered ? before : before.wrote(text, clock.instant());
        // If Outrider has no saved state for the file and it already has the right text, assume that the proxy has
        // loaded it.
        return new WrittenOutput(
                text, before, before.known() ? after : after.live(Optional.of(text.mark())), Optional.empty(), false);
    }

    private void hold(FileOverwriteDecision.Held held) {
        writer.hold(held);
        finishWithoutBackoff(OutputUpdateResult.held(held));
    }

    /**
     * Reports a fault that each round checks again. The backoff of an earlier failure ends, because the status would
     * otherwise keep this fault until that retry, also after it is fixed.
     */
    private void finishWithoutBackoff(OutputUpdateResult fault) {
        retries.passed(fault.template().output());
        finish(fault);
    }

    /**
     * Restores a missing output whose new text was refused. A proxy that starts without its file serves nothing, so the
     * last good text is better than none.
     */
    private void restore(Template template) {
        boolean refused = reporter.status(template)
                .map(status ->
                        status.state() == OutputStatus.State.REJECTED || status.state() == OutputStatus.State.FAILED)
                .orElse(false);
        if (!refused) {
            return;
        }
        Path output = template.output();
        try {
            writer.restore(template)
                    .ifPresent(from -> reporter.once(
                            output,
                            Event.warn("output_restored")
                                    .reason(output + ": was missing or empty; restored the last good content from "
                                            + from)));
        } catch (IOException fault) {
            finish(OutputUpdateResult.notWritten(template, ErrorText.notWritten(output, fault)));
        }
    }

    /**
     * Waits for the user's validate commands that still run after the last update of the outputs, at most for
     * their time limit.
     *
     * @return true if there were any; the next update then uses their results
     */
    public synchronized boolean awaitValidation() {
        boolean any = validations.anyPending();
        validations.awaitAll();
        return any;
    }

    /**
     * Kills the user's running commands and all processes that they started. A file whose reload is cut short stays on
     * disk, but is not recorded as loaded by its proxy.
     */
    @Override
    public void close() {
        runner.close();
    }

    private void finish(OutputUpdateResult result) {
        reporter.finish(result, clock.instant());
    }

    /**
     * Returns the causes for which the proxies' checks had to leave something out of the files, and the notes.
     * Thread-safe.
     */
    List<Cause> causes(Instant now) {
        return Stream.of(causeSources.stream().flatMap(source -> source.causes(now).stream()), permissions.notes())
                .flatMap(causes -> causes)
                .toList();
    }
}
