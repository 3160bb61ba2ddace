package org.bolabaden.outrider.render;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.observe.Event;
import org.bolabaden.outrider.observe.EventSink;
import org.bolabaden.outrider.overview.Cause;
import org.bolabaden.outrider.overview.CauseSource;
import org.bolabaden.outrider.process.Commands;
import org.bolabaden.outrider.registry.NodeSettings.Template;

/**
 * The proxies' files as one transaction: rendered, compared, checked, written whole, made live, or left as they were with
 * an event that says why. Level-triggered: each round compares anew, and a round that finds all as it should be writes
 * nothing. Blocks while the proxies' checks and reloads run, and for a moment while the users' own judges do; what these
 * take longer for is left to the round after their verdict. One round at a time. The thread of a round is not to be
 * interrupted: it could then not put back what a proxy refuses.
 */
public final class Outputs implements AutoCloseable {
    private static final Duration COMMAND_LIMIT = Duration.ofSeconds(30);
    private static final String RENDERING = "rendering ";

    private final Renderer renderer;
    private final OutputStore store;
    private final InstantSource clock;
    private final OutputBackoff retries = new OutputBackoff();
    private final OutputEvents reports;
    private final CandidateChecks checking;
    private final List<CauseSource> noting;
    private volatile List<Template> inHand = List.of();
    private final ModelCompletion completing;
    private final DryRun previewing;
    private final Commands commands;
    private final ValidateCommands trials;
    private final OutputFileWriter writing;
    private final OutputCommit committing;
    private final ProxyReload reloading;
    private final LastRenderings renderings;
    private final ExposedOutputs exposed;
    private volatile Runnable lateVerdict = () -> {};

    /** What is done about files that somebody else edited. */
    public enum Mode {
        /** They are left alone, and it is said so. */
        NORMAL,
        /** They are overwritten, their content kept in the history; what failed lately is tried again. */
        FORCE
    }

    /**
     * With the usual clock and limits.
     *
     * @param checks by the proxy that reads the outputs; one without is judged by the user's commands alone
     * @param reloads by the proxy; one without is reloaded by the user's command
     * @param commands what runs the users' commands, and is closed with the outputs
     */
    public Outputs(
            Renderer renderer,
            OutputStore store,
            Map<Proxy, OutputCheck> checks,
            Map<Proxy, Reload> reloads,
            Commands commands,
            EventSink events,
            RenderMetrics metrics) {
        this(renderer, store, checks, reloads, commands, events, metrics, InstantSource.system(), COMMAND_LIMIT);
    }

    /**
     * As the other one.
     *
     * @param limit after which the user's commands are killed
     */
    Outputs(
            Renderer renderer,
            OutputStore store,
            Map<Proxy, OutputCheck> checks,
            Map<Proxy, Reload> reloads,
            Commands commands,
            EventSink events,
            RenderMetrics metrics,
            InstantSource clock,
            Duration limit) {
        this.renderer = renderer;
        this.renderings = new LastRenderings(renderer);
        this.store = store;
        this.clock = clock;
        this.reports = new OutputEvents(events, metrics);
        this.exposed = new ExposedOutputs(events);
        this.commands = commands;
        this.checking = new CandidateChecks(checks);
        this.noting = checks.values().stream()
                .flatMap(check -> check instanceof CauseSource source ? Stream.of(source) : Stream.empty())
                .toList();
        ValidateCommand validation = new ValidateCommand(commands, limit);
        this.completing = new ModelCompletion(store, checking);
        this.previewing = new DryRun(renderer, store, completing, checking, validation);
        this.trials = new ValidateCommands(validation, () -> lateVerdict.run());
        this.writing = new OutputFileWriter(store, reports, clock);
        this.committing =
                new OutputCommit(checking, trials, writing, store, reports, retries, clock, commands::stopped);
        this.reloading =
                new ProxyReload(reloads, new CommandReload(commands, limit), writing, store, reports, retries, clock);
    }

    /**
     * Makes the outputs what the models say.
     *
     * @param templates all of this node's, in their order
     * @param models what each is filled in with
     * @return how each output stands, in the same order
     */
    public synchronized List<OutputStatus> apply(
            List<Template> templates, Function<Template, TemplateModel> models, Mode mode) {
        return store.withLock(() -> round(templates, models, mode));
    }

    private List<OutputStatus> round(List<Template> templates, Function<Template, TemplateModel> models, Mode mode) {
        List<WrittenOutput> standing = new ArrayList<>();
        List<OutputAction.Due> due = new ArrayList<>();
        Map<Template, TemplateModel> used = new HashMap<>();
        trials.retain(templates);
        renderings.retain(templates);
        for (Template template : templates) {
            inHand = List.of(template);
            if (trials.pending(template)) {
                continue;
            }
            look(template, used.computeIfAbsent(template, models), mode).ifPresent(outlook -> {
                switch (outlook) {
                    case OutputAction.Settled settled -> standing.add(settled(settled));
                    case OutputAction.Due next -> due.add(next);
                    case OutputAction.Held held -> hold(held);
                }
            });
        }
        inHand = due.stream().map(next -> next.rendered().template()).toList();
        standing.addAll(committing.commit(due, templates));
        inHand = standing.stream()
                .filter(WrittenOutput::needsReload)
                .map(WrittenOutput::template)
                .toList();
        reloading.reload(standing, templates);
        standing.forEach(written -> exposed.look(written.rendered(), used.computeIfAbsent(written.template(), models)));
        for (Template template : templates) {
            inHand = List.of(template);
            restore(template);
        }
        inHand = List.of();
        retries.retain(templates.stream().map(Template::output).collect(Collectors.toSet()));
        return reports.statuses(templates);
    }

    /** The files that a template included when it was last rendered, and those that it did not find. Any thread. */
    public Set<Path> included(String input) {
        return renderer.included(input);
    }

    /**
     * The templates at work and their outputs, {@code TEMPLATE for OUTPUT, …}: when a round breaks off, whose fault it may
     * be. Empty: none in particular. Any thread.
     */
    public Optional<String> inProgress() {
        List<String> names = inHand.stream()
                .map(template -> template.input() + " for " + template.output())
                .toList();
        return names.isEmpty() ? Optional.empty() : Optional.of(ErrorText.listed(names));
    }

    /** What would be written, and what stands against it; changes nothing. */
    public List<Preview> preview(List<Template> templates, Function<Template, TemplateModel> models) {
        return previewing.preview(templates, models);
    }

    /** Empty: it is done with, because of a mistake or because it failed a moment ago. */
    private Optional<OutputAction> look(Template template, TemplateModel model, Mode mode) {
        Path output = template.output();
        if (mode == Mode.NORMAL && runsAway(template, model)) {
            return Optional.empty();
        }
        try {
            Optional<FileContent> file = FileContent.read(output);
            OutputRecord known = store.record(output);
            OutputRecord record = completing.withUsersEdit(template, known, file);
            TemplateModel whole = completing.complete(template, model, mode == Mode.FORCE);
            RenderedOutput rendered = renderings.of(template, whole, record, file);
            OutputAction outlook =
                    OutputAction.of(rendered, record, file, mode == Mode.FORCE, disk -> checking.lost(rendered, disk));
            if (!record.equals(known) && outlook instanceof OutputAction.Settled) {
                // Nobody has checked yet what the user wrote.
                outlook = new OutputAction.Due(rendered, record, file, OutputAction.Origin.US);
            }
            boolean tooSoon = outlook instanceof OutputAction.Due && mode == Mode.NORMAL && waits(rendered);
            return tooSoon ? Optional.empty() : Optional.of(outlook);
        } catch (TemplateException mistake) {
            if (mistake.runaway()) {
                retries.failed(output, rendering(template, model), clock.instant());
            }
            finish(OutputResult.rejected(template, mistake.getMessage() + "; " + output + " stays as it is"));
        } catch (IOException unreadable) {
            finish(OutputResult.notWritten(
                    template, output + ": what is there cannot be read: " + ErrorText.words(unreadable)));
        }
        return Optional.empty();
    }

    /** Rendering takes it seconds each time, in which all others wait; nothing but an edit would make it any better. */
    private boolean runsAway(Template template, TemplateModel model) {
        return retries.anyOf(template.output(), RENDERING)
                && retries.waits(template.output(), rendering(template, model), clock.instant());
    }

    private String rendering(Template template, TemplateModel model) {
        return RENDERING + renderer.sources(template.input()) + " " + model.registry();
    }

    private boolean waits(RenderedOutput rendered) {
        return retries.waits(rendered.output(), OutputCommit.hanging(rendered.template()), clock.instant())
                || retries.waits(rendered.output(), OutputCommit.attempt(rendered), clock.instant())
                || retries.waits(rendered.output(), ProxyReload.attempt(rendered), clock.instant());
    }

    private WrittenOutput settled(OutputAction.Settled settled) {
        OutputRecord before = settled.record();
        RenderedOutput rendered = settled.rendered();
        boolean remembered = before.written().equals(Optional.of(rendered.fingerprint()))
                && before.writing().isEmpty();
        OutputRecord after = remembered ? before : before.wrote(rendered, clock.instant());
        // Before we knew of it the file was as it is now, so that its proxy has read it.
        return new WrittenOutput(
                rendered,
                before,
                before.known() ? after : after.live(Optional.of(rendered.mark())),
                Optional.empty(),
                false);
    }

    private void hold(OutputAction.Held held) {
        writing.hold(held);
        finish(OutputResult.held(held));
    }

    /** A proxy that starts without its file serves nothing; ours from before is better than none. */
    private void restore(Template template) {
        boolean refused = reports.status(template)
                .map(status ->
                        status.state() == OutputStatus.State.REJECTED || status.state() == OutputStatus.State.FAILED)
                .orElse(false);
        if (!refused) {
            return;
        }
        Path output = template.output();
        try {
            writing.restore(output)
                    .ifPresent(from -> reports.once(
                            output,
                            Event.warn("output_restored")
                                    .reason(output + ": was missing; the last good content is back, from " + from)));
        } catch (IOException fault) {
            reports.once(output, Event.error("output_not_written").reason(ErrorText.notWritten(output, fault)));
        }
    }

    /** Has this run, on any thread, when a judge that a round did not wait for has judged: it is time for another round. */
    public void onValidated(Runnable round) {
        lateVerdict = round;
    }

    /**
     * Waits for the judges that the last round did not wait for, at most as long as they may take.
     *
     * @return whether there were any: then another round takes their verdicts up
     */
    public synchronized boolean awaitValidation() {
        boolean any = trials.anyPending();
        trials.awaitAll();
        return any;
    }

    /** Ends the users' commands at work, with all they have started. What a reload was for stays, known as unproven. */
    @Override
    public void close() {
        commands.close();
    }

    private void finish(OutputResult finish) {
        reports.finish(finish, clock.instant());
    }

    /** What the proxies' checks had to leave out of the files. Any thread may ask. */
    List<Cause> causes(Instant now) {
        return noting.stream().flatMap(source -> source.causes(now).stream()).toList();
    }
}
