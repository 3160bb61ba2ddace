package org.bolabaden.outrider.features.outputs.render;

import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.settings.NodeSettings.Template;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.CauseKind;
import org.bolabaden.outrider.support.events.Condition;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.EventSink;
import org.bolabaden.outrider.support.events.Fault;
import org.bolabaden.outrider.support.events.Faults;

/** Keeps the status of every output and emits its events: each distinct fault once, and its end. */
final class OutputStatusReporter {
    // How many events are remembered for an output, to avoid repeating them. They are then all forgotten, since a
    // template may fail with a new reason each time.
    private static final int MAX_REMEMBERED = 32;

    private final EventSink events;
    private final RenderMetrics metrics;
    private final Map<Path, OutputStatus> statuses = new HashMap<>();
    private final Map<Path, Set<Event>> emitted = new HashMap<>();
    private final Map<Path, Fault> ofOutputs = new HashMap<>();
    private final Map<Path, Fault> ignoredReloads = new HashMap<>();
    private final Faults faults;

    OutputStatusReporter(EventSink events, RenderMetrics metrics) {
        this.events = events;
        this.faults = new Faults(events);
        this.metrics = metrics;
    }

    void finish(OutputUpdateResult result, Instant now) {
        Template template = result.template();
        metrics.count(template, result.result());
        Optional<OutputStatus> before = Optional.ofNullable(statuses.get(template.output()));
        boolean same = before.map(OutputStatus::state).equals(Optional.of(result.state()));
        Instant since = same ? before.map(OutputStatus::since).orElse(now) : now;
        statuses.put(
                template.output(),
                new OutputStatus(
                        template,
                        result.state(),
                        result.reason(),
                        since,
                        result.event().map(Event::name)));
        Path output = template.output();
        if (result.state() == OutputStatus.State.LIVE) {
            emitted.remove(output);
            ofOutputs.remove(output);
            result.event().ifPresent(event -> faults.endBy(event.about(output)));
        } else {
            result.event().ifPresent(event -> ofOutputs.put(output, Fault.of(named(output, event))));
        }
        publish();
    }

    private void publish() {
        faults.set(Stream.concat(ofOutputs.values().stream(), ignoredReloads.values().stream())
                .toList());
    }

    /** Tells, the first time, that the reload command of a file for Traefik has failed and is not needed. */
    void reloadIgnored(Template template, String failure) {
        Path output = template.output();
        Cause note = Cause.of(
                        CauseKind.RELOAD,
                        output.toString(),
                        "the reload command of " + output.getFileName() + " fails, and Traefik needs none",
                        output + ": is written, but " + failure,
                        "Delete 'reload' from this template in watcher.yaml, because Traefik reloads changed files by itself."
                                + " If you have turned that off (providers.file.watch: false), repair the reload command.")
                .as(Condition.WELL);
        ignoredReloads.put(
                output,
                Fault.of(Event.warn("reload_ignored").about(output).reason(note.why() + "; " + note.next()))
                        .shownAs(note));
    }

    /** Notes that the output's reload command has worked, or that it has none. */
    void reloadWorks(Template template) {
        ignoredReloads.remove(template.output());
    }

    /** Returns true if the output has a reported fault, or has no status yet. */
    boolean hasFault(Template template) {
        return !statuses.containsKey(template.output()) || ofOutputs.containsKey(template.output());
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

    /** Puts the output's path in front of the event's reason, once. */
    private static Event named(Path output, Event event) {
        String reason = event.reason().orElse("");
        return event.about(output).reason(reason.startsWith(output + ": ") ? reason : output + ": " + reason);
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
        ofOutputs.keySet().retainAll(outputs);
        ignoredReloads.keySet().retainAll(outputs);
        publish();
        return templates.stream().flatMap(template -> status(template).stream()).toList();
    }
}
