package org.bolabaden.outrider.core.plan;

import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.Configuration;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.Stage;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.health.drain.Drains;
import org.bolabaden.outrider.core.health.verdicts.BackendHealth;
import org.bolabaden.outrider.core.health.verdicts.BackendVerdict;
import org.bolabaden.outrider.core.health.verdicts.BackendVerdictChange;
import org.bolabaden.outrider.core.health.verdicts.HealthEvents;
import org.bolabaden.outrider.core.health.verdicts.HealthTracker;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.EventSink;
import org.bolabaden.outrider.support.events.Fault;
import org.bolabaden.outrider.support.events.Faults;

/** Reports what becomes of backends and services as events: at their usual level, or muted with the reason. */
public final class HealthEventReporter implements Stage {
    private final EventSink events;
    private final Faults panics;
    private final Supplier<Registry> registry;
    private final Supplier<Drains> drains;
    private final Supplier<Set<ServiceName>> ended;
    private final HealthTracker health;
    private final InstantSource clock;
    private final HealthEvents healthEvents = new HealthEvents();
    private final WeightChangeEvents weightEvents = new WeightChangeEvents();
    private DeferredBackendDownEvents deferred = DeferredBackendDownEvents.NONE;
    private Registry configured = Registry.EMPTY;

    public HealthEventReporter(
            EventSink events,
            Supplier<Registry> registry,
            Supplier<Drains> drains,
            Supplier<Set<ServiceName>> ended,
            HealthTracker health,
            InstantSource clock) {
        this.events = events;
        this.panics = new Faults(events);
        this.registry = registry;
        this.drains = drains;
        this.ended = ended;
        this.health = health;
        this.clock = clock;
    }

    /** Reports a change of a backend's verdict. Any thread may call it. */
    public void changed(BackendVerdictChange change) {
        healthEvents.of(change).ifPresent(event -> changed(change.backend(), event));
    }

    @Override
    public synchronized void configure(Configuration running) {
        Registry next = running.registry();
        Set<BackendId> listed = next.backends().stream().map(Backend::id).collect(Collectors.toSet());
        // Only containers and a followed HAProxy change the backends while the files stay the same.
        if (configured.files().equals(next.files())) {
            configured.backends().stream()
                    .filter(backend ->
                            !listed.contains(backend.id()) && backend.followed().isEmpty())
                    .forEach(copy -> healthEvents.withdrawn(copy.id()).ifPresent(event -> changed(copy, event)));
        }
        configured = next;
        healthEvents.retain(listed);
    }

    /** Emits the backend's event, and defers it if the backend is down while muted. Any thread may call it. */
    public synchronized void changed(Backend backend, Event event) {
        Optional<String> muted = muting(clock.instant()).reason(backend);
        boolean defers = muted.isPresent() && is(backend.id(), BackendVerdict.Status.DOWN);
        deferred = defers ? deferred.defer(backend.id()) : deferred.clear(backend.id());
        events.emit(muted.map(event::muted).orElse(event));
    }

    /**
     * Reports the backends that are still down although they are no longer muted.
     *
     * @return when to look again; empty if only after a change
     */
    public synchronized Optional<Instant> settle(Instant now) {
        DeferredBackendDownEvents.Settled settled =
                deferred.settle(registry.get(), id -> is(id, BackendVerdict.Status.DOWN), muting(now), now);
        deferred = settled.left();
        settled.due()
                .forEach(backend -> health.of(backend.id())
                        .map(BackendHealth::verdict)
                        .ifPresent(verdict -> events.emit(overdue(backend, verdict))));
        return settled.again();
    }

    private static Event overdue(Backend backend, BackendVerdict verdict) {
        return Event.warn("backend_down")
                .service(backend.id().service())
                .backend(backend.id().endpoint())
                .change(verdict.status().word(), verdict.status().word())
                .reason("still down since " + verdict.since() + ", no longer muted: " + verdict.reason());
    }

    /** Reports the services in panic mode, in which so few backends are up that those that are down get requests too. */
    public void planned(Plan plan) {
        panics.set(plan.services().values().stream()
                .flatMap(service -> service
                        .panic()
                        .map(why -> Fault.of(Event.warn("panic")
                                .service(service.service().name())
                                .reason(why + "; in panic mode, backends that are down get traffic as if they were up")
                                .mutedBy(service.allMuted())))
                        .stream())
                .toList());
    }

    /** Reports the weights that have changed, once the plan is in force. Any thread may call it. */
    public void weighed(Plan plan, Supplier<BackendsReceivingTraffic> proxies) {
        synchronized (weightEvents) {
            weightEvents.after(plan, proxies, clock.instant()).forEach(events::emit);
        }
    }

    private EventMutingRules muting(Instant now) {
        return new EventMutingRules(
                registry.get(),
                drains.get(),
                id -> health.of(id)
                        .map(BackendHealth::verdict)
                        .filter(BackendVerdict::alive)
                        .isPresent(),
                now,
                ended.get());
    }

    private boolean is(BackendId backend, BackendVerdict.Status status) {
        return health.of(backend)
                .filter(health -> health.verdict().status() == status)
                .isPresent();
    }
}
