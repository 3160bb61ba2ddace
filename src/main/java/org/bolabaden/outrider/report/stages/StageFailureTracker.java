package org.bolabaden.outrider.report.stages;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.bolabaden.outrider.config.registry.Configuration;
import org.bolabaden.outrider.config.registry.Stage;
import org.bolabaden.outrider.config.registry.settings.DiscoverySettings;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.CauseKind;
import org.bolabaden.outrider.support.events.DiagnosticsProvider;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.EventLog;
import org.bolabaden.outrider.support.events.EventNames;
import org.bolabaden.outrider.support.events.RecordedEvent;
import org.bolabaden.outrider.support.observe.ThreadHeartbeat;

/**
 * Makes a cause of every source, file and thread that keeps failing. A part needs no code for that: it fails from its
 * event {@code NAME_failed} until its event {@code NAME_recovered}, and a thread while its iterations end with a bug.
 * Safe for use by several threads.
 */
public final class StageFailureTracker implements Stage, DiagnosticsProvider {

    private static final String FAILED = "_failed";
    private static final String RECOVERED = "_recovered";
    // These have causes that say more, or only carry the overview to others.
    private static final Set<String> REPORTED_ELSEWHERE =
            Set.of("front_door", "dns", "certificate_order", "traefik_api", "notification", "otlp");
    private static final Map<String, String> RELEASED_NAMES = Map.of(
            "state_not_written",
            "state_failed",
            "state_written",
            "state_recovered",
            "peer_store_lost",
            "peer_store_failed",
            "peer_store_back",
            "peer_store_recovered");
    private static final Map<String, FaultText> TEXTS = Map.of(
            "docker",
                    new FaultText(
                            "Docker does not answer",
                            "Start Docker, so that new containers are found. If 'docker ps' works, restart the socket proxy, or correct discovery.docker in watcher.yaml."),
            "state",
                    new FaultText(
                            "the state directory cannot be written",
                            "Check that state_dir has free space, and is writable by Outrider's user. If this persists, restart Outrider."),
            "traefik_metrics",
                    new FaultText(
                            "Traefik's request metrics cannot be read",
                            "Switch on Traefik's metrics for Prometheus, or correct traefik.metrics in watcher.yaml."),
            "certificate_account",
                    new FaultText(
                            "this node cannot register its account at the CA",
                            "Check certificates.directory and certificates.external_account in watcher.yaml. Outrider retries by itself."),
            "event_file",
                    new FaultText(
                            "the event log cannot be written",
                            "Check that its directory has free space, and is writable by Outrider's user."),
            "heartbeat",
                    new FaultText(
                            "the outside monitor gets no heartbeat from this node",
                            "Correct 'heartbeat:' in watcher.yaml, or let this node reach the monitor."),
            "peer_store",
                    new FaultText(
                            "the nodes' shared store (Redis or etcd) does not answer",
                            "Start the store, or correct 'peers:' in watcher.yaml."));

    private final Supplier<Stream<ThreadHeartbeat>> threads;
    private final Map<String, Cause> failing = new ConcurrentHashMap<>();

    private record FaultText(String title, String remedy) {}

    /** Follows the events from now on, so make it before the parts. */
    public StageFailureTracker(EventLog events, Supplier<Stream<ThreadHeartbeat>> threads) {
        this.threads = threads;
        events.witness(this::take);
    }

    private void take(RecordedEvent recorded) {
        Event event = recorded.event();
        String name = RELEASED_NAMES.getOrDefault(event.name(), event.name());
        if (name.endsWith(RECOVERED)) {
            failing.remove(name.replace(RECOVERED, ""));
        } else if (name.endsWith(FAILED)) {
            String part = name.replace(FAILED, "");
            if (!REPORTED_ELSEWHERE.contains(part)
                    && (TEXTS.containsKey(part) || EventNames.ALL.contains(part + RECOVERED))) {
                FaultText text = TEXTS.getOrDefault(
                        part, new FaultText(part.replace('_', ' ') + " keeps failing", "'outrider events' says more."));
                failing.putIfAbsent(
                        part,
                        Cause.ofConfiguration(
                                CauseKind.PART,
                                part,
                                text.title(),
                                event.reason().orElse(""),
                                text.remedy(),
                                recorded.at()));
            }
        }
    }

    /** A source that watcher.yaml no longer names will never recover. */
    @Override
    public void configure(Configuration running) {
        if (running.settings().discovery().flatMap(DiscoverySettings::docker).isEmpty()) {
            failing.remove("docker");
        }
        if (running.settings().traefik().metrics().isEmpty()) {
            failing.remove("traefik_metrics");
        }
    }

    @Override
    public List<Cause> causes(Instant now) {
        Stream<Cause> bugs = threads.get()
                .filter(ThreadHeartbeat::keepsFailing)
                .map(thread -> Cause.ofConfiguration(
                        CauseKind.PART,
                        "thread " + thread.name(),
                        "a part of Outrider keeps failing",
                        "each iteration of the thread " + thread.name() + " ends with an error",
                        "'outrider events --level error' has the error. Restart Outrider, and report it.",
                        now));
        return Stream.concat(failing.values().stream(), bugs).toList();
    }
}
