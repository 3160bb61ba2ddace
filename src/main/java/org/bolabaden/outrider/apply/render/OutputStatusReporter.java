package org.bolabaden.outrider.apply.render;

import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.bolabaden.outrider.config.registry.settings.NodeSettings.Template;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.CauseKind;
import org.bolabaden.outrider.support.events.Condition;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.EventSink;

/** Keeps the status of every output and emits its events: each distinct fault once, and its end. */
final class OutputStatusReporter {
    // How many events are remembered for an output, to avoid repeating them. They are then all forgotten, since a
    // template may fail with a new reason each time.
    private static final int MAX_REMEMBERED = 32;

    private final EventSink events;
    private final RenderMetrics metrics;
    private final Map<Path, OutputStatus> statuses = new HashMap<>();
    private final Map<Path, Set<Event>> emitted = new HashMap<>();
    private final Map<Path, OutputStatus.State> faults = new HashMap<>();

    // Other threads read these.
    private final Map<Path, Cause> ignoredReloads = new ConcurrentHashMap<>();

    OutputStatusReporter(EventSink events, RenderMetrics metrics) {
        this.events = events;
        this.metrics = metrics;
    }

    void finish(OutputUpdateResult result, Instant now) {
        Template template = result.template();
        metrics.count(template, result.result());
        Optional<OutputStatus> before = Optional.ofNullable(statuses.get(template.output()));
        boolean same = before.map(OutputStatus::state).equals(Optional.of(result.state()));
        Instant since = same ? before.map(OutputStatus::since).orElse(now) : now;
        statuses.put(template.output(), new OutputStatus(template, result.state(), result.reason(), since));
        switch (result.state()) {
            case LIVE -> {
                emitted.remove(template.output());
                Optional<OutputStatus.State> over = Optional.ofNullable(faults.remove(template.output()));
                result.event()
                        .or(() -> over.map(fault -> recovery(template, fault)))
                        .ifPresent(events::emit);
            }
            case CHECKING -> {}
            case PENDING, HELD, REJECTED, FAILED -> {
                faults.put(template.output(), result.state());
                result.event().ifPresent(event -> once(template.output(), event));
            }
        }
    }

    /**
     * Returns the event {@code output_recovered}, for an output whose fault ended without a write, as when the
     * operator reloaded the proxy or undid an edit.
     */
    private static Event recovery(Template template, OutputStatus.State fault) {
        String how = switch (fault) {
            case PENDING -> "the proxy has loaded this file now";
            case HELD -> "matches the template again, and is kept up to date";
            case REJECTED, FAILED, CHECKING, LIVE -> "the file is up to date, so nothing was written";
        };
        return Event.info("output_recovered").reason(template.output() + ": " + how);
    }

    /** Tells, the first time, that the reload command of a file for Traefik has failed and is not needed. */
    void reloadIgnored(Template template, String failure, Instant now) {
        Path output = template.output();
        Cause note = new Cause(
                CauseKind.RELOAD,
                output.toString(),
                Condition.WELL,
                "the reload command of " + output.getFileName() + " fails, and Traefik needs none",
                "",
                output + ": is written, but " + failure,
                "Delete 'reload' from this template in watcher.yaml, because Traefik reloads changed files by itself."
                        + " If you have turned that off (providers.file.watch: false), repair the reload command.",
                now,
                Cause.About.CONFIGURATION,
                List.of());
        if (ignoredReloads.putIfAbsent(output, note) == null) {
            events.emit(Event.warn("reload_ignored").reason(note.why() + "; " + note.next()));
        }
    }

    /** Notes that the output's reload command has worked, or that it has none. */
    void reloadWorks(Template template) {
        ignoredReloads.remove(template.output());
    }

    /** Returns a note for each reload command that fails and is not needed. Thread-safe. */
    Stream<Cause> notes() {
        return ignoredReloads.values().stream();
    }

    /** Returns true if the output has a reported fault, or has no status yet. */
    boolean hasFault(Template template) {
        return !statuses.containsKey(template.output()) || faults.containsKey(template.output());
    }

    /** Emits the event, unless it was already emitted since the output was last live. */
    void once(Path output, Event event) {
        Set<Event> before = emitted.computeIfAbsent(output, none -> new HashSet<>());
        if (before.size() >= MAX_REMEMBERED) {
            before.clear();
        }
        if (before.add(event)) {
            events.emit(named(output, event));
        }
    }

    /** Puts the output's path in front of the event's reason, so that a fault and its recovery can be matched. */
    private static Event named(Path output, Event event) {
        String reason = event.reason().orElse("");
        return reason.startsWith(output + ": ") ? event : event.reason(output + ": " + reason);
    }

    /** Returns the status of the template's output after the last update. */
    Optional<OutputStatus> status(Template template) {
        return Optional.ofNullable(statuses.get(template.output()));
    }

    /** Returns the statuses of these templates' outputs in order, and forgets all other outputs. */
    List<OutputStatus> statuses(List<Template> templates) {
        Set<Path> outputs = new HashSet<>();
        templates.forEach(template -> outputs.add(template.output()));
        statuses.keySet().retainAll(outputs);
        emitted.keySet().retainAll(outputs);
        faults.keySet().retainAll(outputs);
        ignoredReloads.keySet().retainAll(outputs);
        return templates.stream().flatMap(template -> status(template).stream()).toList();
    }
}
