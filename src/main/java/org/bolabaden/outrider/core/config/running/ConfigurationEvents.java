package org.bolabaden.outrider.core.config.running;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.load.warnings.PortConflictWarning;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.yaml.ConfigurationError;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.EventSink;

/**
 * Emits the events about loading the configuration: each fault once, and its end. Only {@link #error} is thread-safe.
 */
final class ConfigurationEvents {
    private final EventSink events;
    private String fault = "";
    private String rollback = "";
    private volatile Optional<String> error = Optional.empty();

    ConfigurationEvents(EventSink events) {
        this.events = events;
    }

    /** Returns why the registry in force differs from the files, or empty if it does not. */
    Optional<String> error() {
        return error;
    }

    /**
     * Reports that the files have taken effect.
     *
     * @param before the registry in force until now; empty at the start
     * @param changed whether the configuration differs from the previous one
     */
    void taken(Optional<Registry> before, Registry now, boolean changed) {
        boolean was = error.isPresent();
        fault = "";
        rollback = "";
        error = Optional.empty();
        String from = before.map(Registry::version).orElse("none");
        if (was || changed) {
            events.emit(Event.info("registry_loaded").change(from, now.version()));
            now.services().values().stream()
                    .filter(service -> !service.ownBinds().isEmpty())
                    .forEach(service -> events.emit(ownBind(service)));
        }
    }

    private static Event ownBind(Service service) {
        String backend = service.ownBinds().getFirst().endpoint().toString();
        return Event.warn("port_not_bound")
                .service(service.name())
                .backend(backend)
                .reason(PortConflictWarning.of(service).orElseThrow());
    }

    /**
     * Reports that an earlier registry stays in force.
     *
     * @param pinned the registry that an operator rolled back to
     * @param before the registry in force until now; empty at the start
     */
    void stay(
            RegistryReloadDecision.Stay stay,
            Optional<RollbackPinnedRegistry> pinned,
            Optional<Registry> before,
            NodeSettings settings) {
        List<Event> pending = new ArrayList<>();
        switch (stay) {
            case RegistryReloadDecision.RolledBack back -> fault = "";
            case RegistryReloadDecision.Hold hold ->
                held(hold, settings.source()).ifPresent(pending::add);
            case RegistryReloadDecision.Reject reject -> rejected(reject).ifPresent(pending::add);
        }
        if (pinned.isPresent()) {
            rolledBack(
                            pinned.get(),
                            before.map(Registry::version).orElse(pinned.get().overrides()))
                    .ifPresent(pending::add);
        } else {
            rollback = "";
            if (before.isEmpty()) {
                pending.add(lastGood(stay.stays()));
            }
        }
        String lines = String.join(
                "\n", Stream.of(fault, rollback).filter(line -> !line.isEmpty()).toList());
        error = Optional.of(lines);
        // Set the error before emitting, so that a client which reads the status after an event sees the error.
        pending.forEach(events::emit);
    }

    private Optional<Event> rolledBack(RollbackPinnedRegistry pinned, String from) {
        LastGoodRegistry to = pinned.lastGood();
        String text = "rolled back to " + to + "; the next change to services.yaml ends the rollback";
        boolean known = rollback.equals(text);
        rollback = text;
        return known
                ? Optional.empty()
                : Optional.of(Event.warn("registry_rolled_back")
                        .change(from, to.registry().version())
                        .reason(text));
    }

    private Optional<Event> rejected(RegistryReloadDecision.Reject reject) {
        String errors = reject.errors().errors().stream()
                .map(ConfigurationError::toString)
                .collect(Collectors.joining("; "));
        String stays =
                "the last good services.yaml " + reject.stays().registry().version() + " stays in use";
        return fault(errors, Event.error("registry_rejected").reason(errors + "; " + stays));
    }

    private Optional<Event> held(RegistryReloadDecision.Hold hold, Path source) {
        String text = source + ": version " + hold.version() + " needs confirmation, because "
                + hold.change().why()
                + "; if that is intended, set 'allow_shrink: true' in services.yaml, or run 'outrider render --allow-shrink'";
        return fault(
                text,
                Event.warn("registry_held")
                        .change(hold.stays().registry().version(), hold.version())
                        .reason(text));
    }

    /** Returns the event unless the fault has been reported. */
    private Optional<Event> fault(String text, Event event) {
        boolean known = fault.equals(text);
        fault = text;
        return known ? Optional.empty() : Optional.of(event);
    }

    private static Event lastGood(LastGoodRegistry serves) {
        return Event.warn("registry_last_good")
                .change("none", serves.registry().version())
                .reason("serving the last good services.yaml " + serves + " until the current files are"
                        + " corrected or confirmed");
    }

    /**
     * Warns if a setting has changed that is read only at the start.
     *
     * @param startedWith the settings that the sidecar started with
     * @param before the settings that were read last time
     */
    void settings(NodeSettings startedWith, NodeSettings before, NodeSettings now) {
        if (differ(before, now) && differ(startedWith, now)) {
            events.emit(Event.warn("restart_needed")
                    .reason("node, haproxy, api, otlp, events or state_dir changed in watcher.yaml: restart"
                            + " Outrider to apply the change"));
        }
    }

    private static boolean differ(NodeSettings one, NodeSettings other) {
        return !other.haproxy().withoutTcpBind().equals(one.haproxy().withoutTcpBind())
                || !other.api().equals(one.api())
                || !other.otlp().equals(one.otlp())
                || !other.node().equals(one.node())
                || !other.events().equals(one.events())
                || !other.stateDir().equals(one.stateDir());
    }
}
