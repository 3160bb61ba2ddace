package org.bolabaden.outrider.core.health.sentinel;

import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.health.sentinel.decision.Handover;
import org.bolabaden.outrider.core.health.sentinel.decision.Precaution;
import org.bolabaden.outrider.core.health.sentinel.decision.Primary;
import org.bolabaden.outrider.core.health.sentinel.decision.SentinelPrimaryState;
import org.bolabaden.outrider.core.health.sentinel.decision.SinglePrimaryService;
import org.bolabaden.outrider.core.health.sentinel.replies.PrimaryInfo;
import org.bolabaden.outrider.core.health.sentinel.sessions.OldPrimary;
import org.bolabaden.outrider.core.health.sentinel.sessions.SentinelConnector;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.EventSink;
import org.bolabaden.outrider.support.names.Endpoint;

/** Carries out the {@link Handover} of each service with Sentinels. Any thread may call it, and it never blocks. */
final class Handovers {

    // Until a Sentinel has told its own setting, the shortest usual one is assumed.
    private static final Duration USUAL_DOWN_AFTER = Duration.ofSeconds(1);

    private final SentinelConnector connector;
    private final Supplier<Map<Endpoint, PrimaryInfo>> infos;
    private final EventSink events;
    private final Runnable whenChanged;
    private final BiConsumer<BackendId, String> whenLost;
    private final long origin = System.nanoTime();
    private final Map<ServiceName, Handover> underWay = new HashMap<>();
    private final Map<ServiceName, Integer> neededReplicas = new HashMap<>();
    private final Map<ServiceName, CompletionStage<Long>> lacking = new HashMap<>();
    private Map<ServiceName, SinglePrimaryService> services = Map.of();

    /**
     * Creates it without services.
     *
     * @param whenChanged is called when a server's answer changes what {@link #primaries} returns
     * @param whenLost is told of a new primary that lacks writes, and how many
     */
    Handovers(
            SentinelConnector connector,
            EventSink events,
            Runnable whenChanged,
            BiConsumer<BackendId, String> whenLost) {
        this.whenLost = whenLost;
        this.connector = connector;
        this.infos = connector.infoSource();
        this.events = events;
        this.whenChanged = whenChanged;
    }

    synchronized void follow(List<SinglePrimaryService> tracked) {
        services = tracked.stream().collect(Collectors.toMap(SinglePrimaryService::service, service -> service));
        underWay.keySet().retainAll(services.keySet());
        neededReplicas.keySet().retainAll(services.keySet());
    }

    /**
     * Takes the service's next step.
     *
     * @param latest is asked under the lock, so that no thread steps by an older state than another
     * @return what the proxy must do about the offered primary now
     */
    synchronized Optional<Precaution> advance(ServiceName name, Supplier<PrimaryTracker.Snapshot> latest) {
        SinglePrimaryService service = services.get(name);
        if (service == null || !(latest.get().states().get(name) instanceof SentinelPrimaryState state)) {
            underWay.remove(name);
            return Optional.empty();
        }
        Duration now = Duration.ofNanos(System.nanoTime() - origin);
        Handover before = underWay.remove(name);
        if (before == null) {
            lacking.remove(name);
        }
        Handover.Step step = before == null
                ? Handover.begin(state, () -> downAfter(name), now)
                : before.next(state, downAfter(name), now);
        step.handover().ifPresent(handover -> underWay.put(name, handover));
        step.command()
                .ifPresent(command ->
                        send(command, service, before == null ? step.handover().orElseThrow() : before));
        return hold(state);
    }

    private Duration downAfter(ServiceName service) {
        return connector.sentinelReadiness(service).values().stream()
                .map(sentinel -> Duration.ofMillis(sentinel.timers().downAfterMillis()))
                .min(Comparator.naturalOrder())
                .orElse(USUAL_DOWN_AFTER);
    }

    private void send(Handover.Command command, SinglePrimaryService service, Handover handover) {
        OldPrimary old = new OldPrimary(connector, service, handover.old());
        ServiceName name = service.service();
        var _ = switch (command) {
            case Handover.Command.Pause(Duration time) ->
                old.pause(time).whenComplete((_, failed) -> {
                    if (failed == null || OldPrimary.isRefusal(failed)) {
                        answered(name, handover, failed == null);
                    }
                });
            // Only one node's last demotion finds a primary to compare with, so each keeps its own earlier count.
            case Handover.Command.Demote first
            when !first.last() -> lacking.put(name, old.demote(first).exceptionally(_ -> 0L));
            case Handover.Command.Demote last ->
                old.demote(last)
                        .exceptionally(failed -> {
                            events.emit(unsafe(name, old.address(), old.notDemoted(failed)));
                            return 0L;
                        })
                        .thenCombine(lacking.getOrDefault(name, CompletableFuture.completedStage(0L)), Math::max)
                        .thenAccept(bytes -> {
                            if (bytes > 0) {
                                whenLost.accept(
                                        new BackendId(name, last.next()),
                                        "writes are lost: " + last.next() + " was promoted without the last " + bytes
                                                + " bytes that " + old.address() + " had taken");
                            }
                        });
        };
    }

    static Event unsafe(ServiceName service, Endpoint old, String why) {
        return Event.warn("primary_move_unsafe").service(service).backend(old).reason(why);
    }

    private synchronized void answered(ServiceName service, Handover asked, boolean paused) {
        Handover present = underWay.get(service);
        if (present == null || !present.began().equals(asked.began()) || present.phase() != Handover.Phase.ASKED) {
            return;
        }
        underWay.put(service, present.answered(paused));
        whenChanged.run();
        events.emit(
                Event.info("primary_paused")
                        .service(service)
                        .backend(present.old())
                        .reason(
                                paused
                                        ? "its writes wait while the Sentinels replace it"
                                        : "it refuses CLIENT PAUSE, so HAProxy cuts its sessions while the Sentinels replace it"));
    }

    private Optional<Precaution> hold(SentinelPrimaryState state) {
        ServiceName service = state.tracked().service();
        return Optional.ofNullable(underWay.get(service))
                .filter(handover -> state.lastDecision().primary().equals(Optional.of(handover.old())))
                .flatMap(Handover::hold)
                .or(() -> Optional.of(Precaution.HOLD_NEW).filter(_ -> Handover.refusesWrites(state, needed(state))));
    }

    /** A new primary has not told its setting yet, so its predecessor's counts. */
    private int needed(SentinelPrimaryState state) {
        ServiceName service = state.tracked().service();
        PrimaryInfo info = state.lastDecision().primary().map(infos.get()::get).orElse(PrimaryInfo.NONE);
        info.neededReplicas().ifPresent(needed -> neededReplicas.put(service, needed));
        int lagging = info.replicas()
                .filter(_ -> info.lacksReplicas())
                .map(all -> all.lagging().size())
                .orElse(0);
        return neededReplicas.getOrDefault(service, 0) + lagging;
    }

    /** Returns the primaries of these states, with the holds that they need now. */
    synchronized Map<ServiceName, Primary> primaries(PrimaryTracker.Snapshot snapshot) {
        Map<ServiceName, Primary> all = new HashMap<>(snapshot.primaries());
        snapshot.states().forEach((service, state) -> {
            if (state instanceof SentinelPrimaryState bySentinels
                    && all.get(service) instanceof Primary.Offered offered) {
                hold(bySentinels).ifPresent(hold -> all.put(service, offered.held(hold)));
            }
        });
        return Map.copyOf(all);
    }
}
