package org.bolabaden.outrider.registry.running;

import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.observe.Event;
import org.bolabaden.outrider.observe.EventSink;
import org.bolabaden.outrider.registry.NodeSettings;
import org.bolabaden.outrider.registry.Registry;
import org.bolabaden.outrider.registry.Service;
import org.bolabaden.outrider.registry.load.OwnPortWarning;
import org.bolabaden.outrider.registry.yaml.ConfigurationError;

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
                .reason(OwnPortWarning.of(service).orElseThrow());
    }

    /**
     * Reports that an earlier registry stays in force.
     *
     * @param pinned the registry that an operator rolled back to
     * @param before the registry in force until now; empty at the start
     */
    void stay(
            RegistryDecision.Stay stay,
            Optional<PinnedRegistry> pinned,
            Optional<Registry> before,
            NodeSettings settings) {
        switch (stay) {
            case RegistryDecision.RolledBack back -> fault = "";
            case RegistryDecision.Hold hold -> held(hold, settings.source());
            case RegistryDecision.Reject reject -> rejected(reject);
        }
        if (pinned.isPresent()) {
            rolledBack(
                    pinned.get(),
                    before.map(Registry::version).orElse(pinned.get().overrides()));
        } else {
            rollback = "";
            if (before.isEmpty()) {
                lastGood(stay.stays());
            }
        }
        String lines = String.join(
                "\n", Stream.of(fault, rollback).filter(line -> !line.isEmpty()).toList());
        error = Optional.of(lines);
    }

    private void rolledBack(PinnedRegistry pinned, String from) {
        LastGood to = pinned.lastGood();
        String text = "rolled back to " + to + "; a change of services.yaml ends it";
        if (!rollback.equals(text)) {
            events.emit(Event.warn("registry_rolled_back")
                    .change(from, to.registry().version())
                    .reason(text));
        }
        rollback = text;
    }

    private void rejected(RegistryDecision.Reject reject) {
        String mistakes = reject.mistakes().errors().stream()
                .map(ConfigurationError::toString)
                .collect(Collectors.joining("; "));
        String stays = "the last good registry " + reject.stays().registry().version() + " stays";
        fault(mistakes, Event.error("registry_rejected").reason(mistakes + "; " + stays));
    }

    private void held(RegistryDecision.Hold hold, Path source) {
        String text = source + ": version " + hold.version() + " is held, because it lacks " + hold.loss()
                + " of what runs; if that is meant, set 'allow_shrink: true' in services.yaml, or run 'outrider render"
                + " --allow-shrink'";
        fault(
                text,
                Event.warn("registry_held")
                        .change(hold.stays().registry().version(), hold.version())
                        .reason(text));
    }

    private void fault(String text, Event event) {
        if (!fault.equals(text)) {
            events.emit(event);
        }
        fault = text;
    }

    private void lastGood(LastGood serves) {
        events.emit(Event.warn("registry_last_good")
                .change("none", serves.registry().version())
                .reason("serving the last good registry " + serves + " until the files can be used"));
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
                    .reason("node, haproxy, api, otlp, events or state_dir changed in watcher.yaml: they take effect"
                            + " at the next start"));
        }
    }

    private static boolean differ(NodeSettings one, NodeSettings other) {
        return !other.haproxy().equals(one.haproxy())
                || !other.api().equals(one.api())
                || !other.otlp().equals(one.otlp())
                || !other.node().equals(one.node())
                || !other.events().equals(one.events())
                || !other.stateDir().equals(one.stateDir());
    }
}
