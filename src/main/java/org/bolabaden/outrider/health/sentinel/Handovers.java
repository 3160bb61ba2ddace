package org.bolabaden.outrider.health.sentinel;

import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.bolabaden.outrider.config.registry.values.ServiceName;
import org.bolabaden.outrider.health.sentinel.decision.Handover;
import org.bolabaden.outrider.health.sentinel.decision.Precaution;
import org.bolabaden.outrider.health.sentinel.decision.Primary;
import org.bolabaden.outrider.health.sentinel.decision.SentinelPrimaryState;
import org.bolabaden.outrider.health.sentinel.decision.SinglePrimaryService;
import org.bolabaden.outrider.health.sentinel.replies.PrimaryInfo;
import org.bolabaden.outrider.health.sentinel.sessions.OldPrimary;
import org.bolabaden.outrider.health.sentinel.sessions.PrimarySwitchover;
import org.bolabaden.outrider.health.sentinel.sessions.SentinelConnector;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.observe.Event;
import org.bolabaden.outrider.support.observe.EventSink;

/** Carries out the {@link Handover} of each service with Sentinels. Any thread may call it, and it never blocks. */
final class Handovers {

    // Until a Sentinel has told its own setting, the shortest usual one is assumed.
    private static final Duration USUAL_DOWN_AFTER = Duration.ofSeconds(1);
    // The last pause is not renewed, so it has to cover the demotion's round trips on a busy host. The demotion ends
    // it.
    private static final Duration FOR_THE_DEMOTION = Duration.ofSeconds(3);

    private final SentinelConnector connector;
    private final Supplier<Map<Endpoint, PrimaryInfo>> infos;
    private final EventSink events;
    private final Runnable whenChanged;
    private final long origin = System.nanoTime();
    private final Map<ServiceName, Handover> underWay = new HashMap<>();
    private final Map<ServiceName, Integer> neededReplicas = new HashMap<>();
    private final Set<ServiceName> movedByCommand = new HashSet<>();
    private Map<ServiceName, SinglePrimaryService> services = Map.of();

    /**
     * Creates it without services.
     *
     * @param whenChanged is called when a server's answer changes what {@link #primaries} returns
     */
    Handovers(SentinelConnector connector, EventSink events, Runnable whenChanged) {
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

    /** Says whether a {@link PrimarySwitchover} is at work on the service, which gives its own warnings. */
    synchronized void setMovedByCommand(ServiceName service, boolean moved) {
        var _ = moved ? movedByCommand.add(service) : movedByCommand.remove(service);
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
        Handover.Step step = before == null
                ? Handover.begin(state, () -> downAfter(name), now)
                : before.next(state, downAfter(name), now);
        step.handover().ifPresent(handover -> underWay.put(name, handover));
        step.command()
                .ifPresent(command ->
                        send(command, service, before == null ? step.handover().orElseThrow() : before));
        state.lastDecision()
                .primary()
                .map(infos.get()::get)
                .flatMap(PrimaryInfo::neededReplicas)
                .ifPresent(needed -> neededReplicas.put(name, needed));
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
        boolean warns = !movedByCommand.contains(service.service());
        var _ = switch (command) {
            case Handover.Command.Pause(Duration time) ->
                old.pause(time).whenComplete((_, failed) -> {
                    if (failed == null || OldPrimary.isRefusal(failed)) {
                        answered(service.service(), handover, failed == null);
                    }
                });
            case Handover.Command.Demote(Endpoint next) ->
                old.pause(FOR_THE_DEMOTION)
                        .handle((_, _) -> next)
                        .thenCompose(old::demote)
                        .whenComplete((_, failed) -> {
                            if (failed != null && warns) {
                                events.emit(Event.warn("primary_move_unsafe")
                                        .service(service.service())
                                        .backend(old.address())
                                        .reason(old.notDemoted(failed)));
                            }
                        });
        };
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
                .or(() -> Optional.of(Precaution.HOLD_NEW)
                        .filter(_ -> Handover.awaitsReplicas(state, neededReplicas.getOrDefault(service, 0))));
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
