package org.bolabaden.outrider.features.fleet.docker;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Configuration;
import org.bolabaden.outrider.core.config.Stage;
import org.bolabaden.outrider.core.config.settings.DiscoverySettings;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.EventSink;
import org.bolabaden.outrider.support.events.Fault;
import org.bolabaden.outrider.support.events.Faults;
import org.bolabaden.outrider.support.observe.KeyedMemoizer;
import org.bolabaden.outrider.support.observe.PeriodicWorker;
import org.bolabaden.outrider.support.observe.Signal;
import org.bolabaden.outrider.support.observe.ThreadHeartbeat;

/**
 * Follows the containers that Docker runs on this node, on a thread of its own. It subscribes to events first and lists
 * the containers then, so that nothing is missed in between. While Docker does not answer, its last list counts.
 */
public final class DockerContainerWatcher implements Stage {
    /**
     * After this time without an event Docker is asked anew, because an idle Docker and a hung one are equally silent.
     */
    private static final Duration SILENCE = Duration.ofSeconds(30);

    private static final Duration AFTER_FAULT = Duration.ofSeconds(1);
    private static final Duration MAX_ITERATION = Duration.ofMinutes(10);
    private static final int REPORTED_AT = 3;

    /** Fires when a container starts, ends, or is about to end. */
    public final Signal changes = new Signal();

    private final Runnable eventListener;

    private final InstantSource clock;
    private final PeriodicWorker worker;
    private volatile Optional<Path> socket = Optional.empty();

    private volatile Optional<LocalPublishedServices> seen = Optional.empty();

    private volatile boolean subscribed;
    private boolean working;
    private final EarlyHealthVerdicts early = new EarlyHealthVerdicts();
    private final Object reading = new Object();
    // The fields below are guarded by the lock "reading".
    private final ContainerTransitionTracker transitions = new ContainerTransitionTracker();
    private final ContainerExitReasons exits = new ContainerExitReasons();
    private final ContainerUpdateTracker updates = new ContainerUpdateTracker();
    private final AutoRemovedContainerCrashes crashes = new AutoRemovedContainerCrashes();
    private final RemovedComposeContainerDetector vanishedDetector = new RemovedComposeContainerDetector();
    private final PrunedContainers pruned = new PrunedContainers();
    private final StuckContainerDetector stuckDetector = new StuckContainerDetector();
    private final KeyedMemoizer<String, ContainerStates.Requester> askers = new KeyedMemoizer<>();
    private final KeyedMemoizer<String, Set<String>> settingKeys = new KeyedMemoizer<>();

    private Map<String, String> vanished = Map.of();
    private ContainerConditions stuck = ContainerConditions.NONE;
    private Map<String, ContainerState> removed = Map.of();
    private List<Container> running = List.of();
    private ContainerStates states =
            new ContainerStates(Map.of(), RequesterIndex.of(List.of()), Set.of(), List.of(), ContainerActivity.NONE);
    private Instant listedAt = Instant.EPOCH;

    private final Faults faults;

    /** Docker's list of all containers, as it came and as it was read. */
    public record Listing(JsonNode json, List<ListedContainer> containers) {}

    /**
     * Creates the stage, which does not ask Docker yet.
     *
     * @param eventListener is run after each event that may change Traefik's routers, and must not block
     */
    public DockerContainerWatcher(Runnable eventListener, EventSink events, InstantSource clock) {

        this.eventListener = eventListener;
        this.faults = new Faults(events);
        this.clock = clock;
        this.worker = new PeriodicWorker(
                "docker",
                MAX_ITERATION,
                AFTER_FAULT,
                Duration.ZERO,
                this::iterate,
                bug -> events.emit(Event.error("discovery_fault").reason(bug.toString())));
    }

    /**
     * Returns the services that this node's container labels publish; empty if Docker was not asked or never answered.
     */
    public Optional<LocalPublishedServices> seen() {
        return seen;
    }

    /** Returns true while Docker's events arrive. */
    public boolean isSubscribed() {
        return subscribed;
    }

    @Override
    public synchronized void configure(Configuration configured) {

        socket = configured.settings().discovery().flatMap(DiscoverySettings::docker);
        if (!working && socket.isPresent()) {
            working = true;
            worker.start();
        }
    }

    private Duration iterate() {
        Optional<Path> path = socket;
        if (path.isEmpty()) {
            seen = Optional.empty();
            faults.clear();
            return SILENCE;
        }
        DockerApi api = new DockerApi(path.get());
        Instant begun = clock.instant();
        try {
            String version = api.version();
            api.follow(version, SILENCE, () -> list(api, version), event -> {
                // On a busy host the stream never falls silent, so one iteration lasts for ever.
                worker.heartbeat().beat();
                synchronized (reading) {
                    onEvent(event, api, version);
                }
            });
            return AFTER_FAULT;
        } catch (IOException gone) {
            // A silent event stream is no fault yet. A hung Docker will not answer the next request either, while an
            // idle one will.
            if (gone instanceof SocketTimeoutException && faults.isEmpty() && !listedAt.isBefore(begun)) {
                return Duration.ZERO;
            }

            faults.set(Fault.ofPart(
                            Event.warn("docker_failed")
                                    .reason(gone.getMessage()
                                            + "; Outrider uses the last known containers; check that Docker is running"
                                            + " and that discovery.docker in watcher.yaml names Docker's socket"),
                            "Docker does not answer",
                            "Start Docker, so that new containers are found. If 'docker ps' works, restart the socket proxy, or correct discovery.docker in watcher.yaml.")
                    .inARow(REPORTED_AT));
            return AFTER_FAULT;
        } finally {
            subscribed = false;
        }
    }

    /**
     * Asks Docker on the caller's thread. The containers may be newer than those that were {@link #seen}.
     *
     * @param last the parsed labels of the caller's last listing
     * @throws IOException if Docker does not answer
     */
    public Listing listNow(KeyedMemoizer<String, ContainerStates.Requester> last) throws IOException {
        DockerApi api = api();
        JsonNode all = api.listAll(api.version());
        return new Listing(all, ListedContainer.read(all, last));
    }

    /**
     * Has a container that Docker calls starting count as healthy, since its health check has passed. Blocks.
     *
     * @throws IOException if Docker does not answer
     */
    public void passedEarly(String id) throws IOException {
        DockerApi api = api();
        early.passed(id);
        list(api, api.version());
        eventListener.run();
    }

    /** Returns the ids of the containers that count as healthy before Docker says so. */
    public Set<String> healthyEarly() {
        return early.ids();
    }

    private DockerApi api() throws IOException {
        return new DockerApi(socket.orElseThrow(() -> new IOException("discovery.docker is not set")));
    }

    private void list(DockerApi api, String version) throws IOException {
        synchronized (reading) {
            read(api, version);
        }
    }

    private void read(DockerApi api, String version) throws IOException {
        Instant now = clock.instant();
        JsonNode all = api.listAll(version);
        early.correct(all);

        transitions.correct(all, now);

        running = ContainerListParser.read(all);
        transitions.listed(all, now);
        exits.follow(all, id -> api.state(version, id));
        states = ContainerStates.read(all, exits::of, transitions::wasStopped, askers);

        updates.listed(all, running, now);
        removed = crashes.listed(all, running, states.byRequest().keySet(), now);
        pruned.listed(all, states.byRequest().keySet(), now);
        vanished = vanishedDetector.listed(all, running, now);
        stuck = stuckDetector.listed(all, now);
        listedAt = now;

        subscribed = true;
        faults.clear();
        publish();
    }

    private void onEvent(JsonNode event, DockerApi api, String version) throws IOException {
        String action =
                event.path("Action").asText(event.path("status").asText()).replaceFirst(":.*", "");

        JsonNode attributes = event.path("Actor").path("Attributes");
        String container = attributes.path("name").asText();

        if (action.equals("kill")) {
            String id = event.at("/Actor/ID").asText(container);
            String signal = attributes.path("signal").asText();
            boolean stops = StopSignals.stops(signal, () -> api.stopSignal(version, id));
            if (stops) {
                transitions.signalled(container, clock.instant());
            }
            // Podman names no signal. That withdraws no container, but an end that follows is the owner's doing.
            if (stops || signal.isEmpty()) {
                updates.signalled(container, clock.instant());
                crashes.signalled(container, clock.instant());
                publish();
            }
            return;
        }
        Instant happened = Collections.min(List.of(time(event), clock.instant()));
        if (action.equals("destroy")) {
            pruned.destroyed(happened);
        }
        if (action.equals("prune")) {
            list(api, version);
            pruned.pruned(happened);
            publish();
            return;
        }
        if (action.equals("die")) {
            early.died(event.at("/Actor/ID").asText());
        }
        boolean outdated = switch (action) {
            case "die" -> died(container, attributes.path("exitCode").asInt(), clock.instant());
            case "start" -> transitions.started(container);
            default -> false;
        };
        // List the containers again only if the event is newer than the last listing, so that forty containers that
        // start at once cause only a few requests to Docker.
        if (outdated || time(event).isAfter(listedAt)) {
            list(api, version);
        }
        eventListener.run();
    }

    /** Returns true if the last list is outdated. */
    private boolean died(String container, int code, Instant now) {
        boolean updated = updates.died(container, now);
        boolean crashed = crashes.died(container, code, now);
        if (crashed) {
            stuckDetector.crashed(container, now);
        }
        return transitions.died(container, code, now) || updated || crashed;
    }

    private static Instant time(JsonNode event) {
        long nanos = event.path("timeNano").asLong();
        return nanos == 0 ? Instant.MAX : Instant.EPOCH.plusNanos(nanos);
    }

    private ContainerActivity activity() {
        Map<String, ContainerState> lost = new HashMap<>(pruned.byRequest());
        lost.putAll(removed);
        return new ContainerActivity(
                stuck.with(updates.announced()), lost, vanished, OutriderLabels.checks(running.stream()));
    }

    private void publish() {
        Instant now = clock.instant();

        // A program may survive any signal but SIGKILL. So only a copy in a pool, which loses nothing by it, is
        // withdrawn early.
        LocalPublishedServices next = OutriderLabels.read(
                        running.stream()
                                .filter(container -> !transitions.isStopping(container.place(), now)
                                        || OutriderLabels.copies(container).takesTurns())
                                .toList(),
                        settingKeys)
                .with(states.with(transitions.all()).with(activity()));
        seen = Optional.of(next);
        changes.fire();
    }

    @Override
    public void start() {}

    @Override
    public Stream<ThreadHeartbeat> heartbeats() {
        return Stream.of(worker.heartbeat());
    }

    @Override
    public void close() {
        worker.close();
    }
}
