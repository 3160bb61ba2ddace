package org.bolabaden.outrider.features.outputs.render;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.core.config.settings.NodeSettings.Template;
import org.bolabaden.outrider.core.config.settings.ProxyKind;
import org.bolabaden.outrider.features.outputs.render.store.OutputState;
import org.bolabaden.outrider.features.outputs.render.store.OutputStateStore;
import org.bolabaden.outrider.features.outputs.render.store.OutputText;
import org.bolabaden.outrider.features.outputs.render.text.ErrorText;
import org.bolabaden.outrider.support.events.Event;

/**
 * Reloads the proxies after their files were written, running each reload once however many files it covers. If a proxy
 * refuses a file, the old one is restored; if it loads the file, that is recorded. A file that its proxy turns out not
 * to use is reported as such at each update, until the proxy uses it.
 *
 * <p>Traefik watches its files and refuses none at a reload, so its file stays whatever a command says.
 */
record ProxyReloadCoordinator(
        Map<ProxyKind, ReloadStrategy> reloads,
        ReloadStrategy byCommand,
        OutputWriter writer,
        OutputStateStore store,
        OutputStatusReporter reporter,
        OutputRetryBackoff retries,
        InstantSource clock) {
    private static final int MAX_NAMED = 5;

    ProxyReloadCoordinator {
        reloads = Map.copyOf(reloads);
    }

    /**
     * Identifies an attempt to reload with this text, so that its retry is delayed after a failure. For HAProxy, texts
     * that differ only in what the runtime socket can change, such as weights, are the same attempt.
     */
    static String attempt(OutputText text) {
        return "reload " + text.mark();
    }

    /** Returns true if HAProxy learns of servers' states by reloads alone. */
    boolean carriesStates(List<Template> templates) {
        return reloads.getOrDefault(ProxyKind.HAPROXY, byCommand).carriesStates(templates);
    }

    private static String pending(OutputText text) {
        return "pending " + text.mark();
    }

    /**
     * Reloads the proxies that read these outputs, and records each file's resulting status.
     *
     * @param templates all templates of this node
     */
    void reload(List<WrittenOutput> outputs, List<Template> templates) {
        Map<List<String>, List<WrittenOutput>> groups = new LinkedHashMap<>();
        Optional<Template> forHaproxy = withHaproxysCommand(templates);
        List<String> haproxys = forHaproxy.map(Template::reload).orElse(List.of());
        for (WrittenOutput output : outputs) {
            boolean joins = output.template().reload().isEmpty();
            if (output.reloadable()) {
                groups.computeIfAbsent(joins ? haproxys : output.template().reload(), none -> new ArrayList<>())
                        .add(output);
            } else {
                live(output, Optional.empty());
            }
        }
        groups.forEach((command, group) -> reload(group, command.equals(haproxys) ? forHaproxy : Optional.empty()));
    }

    /**
     * Finds the template whose command reloads HAProxy. HAProxy reads all its files at once, so that command also
     * serves the files without one.
     */
    private static Optional<Template> withHaproxysCommand(List<Template> templates) {
        return templates.stream()
                .filter(template -> ProxyKind.of(template) == ProxyKind.HAPROXY)
                .filter(template -> !template.reload().isEmpty())
                .findFirst();
    }

    private void reload(List<WrittenOutput> group, Optional<Template> forHaproxy) {
        if (group.stream().noneMatch(this::isReloadDue)) {
            group.forEach(this::stay);
            return;
        }
        ReloadStrategy.Outcome outcome = run(group, forHaproxy);
        for (WrittenOutput output : group) {
            if (!output.now() && !output.needsReload()) {
                live(output, Optional.empty());
                continue;
            }
            switch (outcome) {
                case ReloadStrategy.Outcome.Live live -> live(output, Optional.of(live.took()));
                case ReloadStrategy.Outcome.Idle idle
                when idle.runs() && !output.text().liveIn(output.after()) ->
                    pending(
                            output,
                            "is written, but the proxy has not loaded it: " + idle.reason() + "; reload the proxy");
                case ReloadStrategy.Outcome.Idle idle -> live(output, Optional.empty());
                case ReloadStrategy.Outcome.Failed failed
                when output.text().proxy() == ProxyKind.TRAEFIK -> watched(output, failed.reason());
                // The old file must not come back: a HAProxy that starts from it would offer an earlier primary.
                case ReloadStrategy.Outcome.Failed failed
                when output.text().byReload() && !output.isRestructured() ->
                    pending(output, "is written, but HAProxy was not reloaded: " + failed.reason());
                case ReloadStrategy.Outcome.Failed failed -> failed(output, failed.reason());
                case ReloadStrategy.Outcome.Cut cut
                when output.needsReload() ->
                    pending(
                            output,
                            "is written, but its reload was cut short, since Outrider is stopping; it is reloaded when"
                                    + " Outrider starts");
                case ReloadStrategy.Outcome.Cut cut -> live(output, Optional.empty());
            }
        }
    }

    private boolean isReloadDue(WrittenOutput output) {
        return output.needsReload() && !retries.waits(output.text().output(), pending(output.text()), clock.instant());
    }

    /**
     * Runs the reload for a group of files. HAProxy's reload is chosen if the group has a file for HAProxy, because it
     * proves its result.
     */
    private ReloadStrategy.Outcome run(List<WrittenOutput> group, Optional<Template> forHaproxy) {
        Template chosen = forHaproxy.orElseGet(() -> group.stream()
                .map(WrittenOutput::template)
                .filter(template -> ProxyKind.of(template) == ProxyKind.HAPROXY)
                .findFirst()
                .orElse(group.getFirst().template()));
        return reloads.getOrDefault(ProxyKind.of(chosen), byCommand).reload(chosen);
    }

    private void stay(WrittenOutput output) {
        if (output.needsReload()) {
            remember(output, output.after());
        } else {
            live(output, Optional.empty());
        }
    }

    private void live(WrittenOutput output, Optional<Duration> took) {
        Path path = output.text().output();
        remember(output, output.after().live(Optional.of(output.text().mark())));
        retries.passed(path);
        reporter.reloadWorks(output.template());
        reportLive(output, took);
    }

    /** The command is tried again later, for the rare Traefik that does need it. */
    private void watched(WrittenOutput output, String failure) {
        remember(output, output.after());
        retries.failed(output.text().output(), pending(output.text()), clock.instant());
        reportLive(output, Optional.empty());
        reporter.reloadIgnored(output.template(), failure);
    }

    private void reportLive(WrittenOutput output, Optional<Duration> took) {
        Path path = output.text().output();
        boolean hadFault = reporter.hasFault(output.template());
        if (hadFault) {
            store.accept(path);
        }
        List<String> missing = missing(output);
        if (!missing.isEmpty()) {
            notRun(output, missing);
            return;
        }
        if (output.now() && (output.isRestructured() || hadFault)) {
            Event event = Event.info("output_written").reason(path + ": " + output.summary());
            reporter.finish(
                    OutputUpdateResult.live(
                            output.template(), took.map(event::took).orElse(event)),
                    clock.instant());
        } else {
            reporter.finish(OutputUpdateResult.live(output.template(), result(output)), clock.instant());
        }
    }

    private List<String> missing(WrittenOutput output) {
        ReloadStrategy reload = reloads.getOrDefault(output.text().proxy(), byCommand);
        return reload.missing(output.text().text());
    }

    /**
     * Reports a file that the running HAProxy does not read. Another reload would not help, since HAProxy's command
     * line names its files.
     */
    private void notRun(WrittenOutput output, List<String> missing) {
        Path path = output.text().output();
        int more = missing.size() - MAX_NAMED;
        String names = String.join(", ", missing.stream().limit(MAX_NAMED).toList())
                + (more > 0 ? " and " + more + " more" : "");
        String whole = path + ": is written, but HAProxy does not run this file: the running configuration has no "
                + names + "; start it with -f " + path;
        reporter.finish(OutputUpdateResult.notRun(output.template(), whole, result(output)), clock.instant());
    }

    private void pending(WrittenOutput output, String how) {
        Path path = output.text().output();
        remember(output, output.after());
        retries.failed(path, pending(output.text()), clock.instant());
        reporter.finish(
                OutputUpdateResult.pending(output.template(), path + ": " + how, result(output)), clock.instant());
    }

    private void failed(WrittenOutput output, String reason) {
        OutputText text = output.text();
        Optional<Path> copy = store.reject(text);
        // A file that needed no reload did not cause the failure. So only this exact text has to wait for a retry, and
        // another text may be written at once.
        String what = output.needsReload() ? attempt(text) : OutputCommitter.attempt(text);
        retries.failed(text.output(), what, clock.instant());
        String undone;
        try {
            writer.undo(output);
            undone = "the previous file was restored";
        } catch (IOException fault) {
            undone = "the old file could not be put back (" + ErrorText.reason(fault) + ")";
        }
        String kept = copy.map(path -> ", the rejected configuration is kept as " + path)
                .orElse("");
        String whole = text.output() + ": was not applied: " + reason + "; " + undone + kept;
        reporter.finish(OutputUpdateResult.notReloaded(output.template(), whole), clock.instant());
    }

    private void remember(WrittenOutput output, OutputState state) {
        boolean changed = output.now() || !output.after().equals(output.before());
        OutputState whole = changed ? store.keep(state, output.text()) : state;
        if (changed || !whole.equals(output.before())) {
            store.save(output.text().output(), whole);
        }
    }

    private static RenderMetrics.Result result(WrittenOutput output) {
        return output.now() ? RenderMetrics.Result.SUCCESS : RenderMetrics.Result.UNCHANGED;
    }
}
