package org.bolabaden.outrider.core.plan;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.checks.HealthCheckDefinition;
import org.bolabaden.outrider.core.config.values.BackendId;

/**
 * The {@code backend_down} events that were muted. When the muting ends, a backend gets the time of one check to come
 * back. If it is still down then, it is reported once.
 *
 * @param deferred the backends, each with the time at which its event is due, or empty while it is still muted
 */
public record DeferredBackendDownEvents(Map<BackendId, Optional<Instant>> deferred) {
    /** The state without any deferred event. */
    public static final DeferredBackendDownEvents NONE = new DeferredBackendDownEvents(Map.of());

    public DeferredBackendDownEvents {
        deferred = Map.copyOf(deferred);
    }

    /**
     * The result of looking for due events.
     *
     * @param left the events that are still deferred
     * @param due the backends to report now
     * @param again when to look next; empty if only after a change
     */
    public record Settled(DeferredBackendDownEvents left, List<Backend> due, Optional<Instant> again) {}

    /** Returns a copy that also defers this backend's {@code backend_down} event until its muting ends. */
    public DeferredBackendDownEvents defer(BackendId backend) {
        Map<BackendId, Optional<Instant>> more = new HashMap<>(deferred);
        more.put(backend, Optional.empty());
        return new DeferredBackendDownEvents(more);
    }

    /**
     * Returns a copy without this backend's deferred {@code backend_down} event, because its present state has been
     * reported.
     */
    public DeferredBackendDownEvents clear(BackendId backend) {
        if (!deferred.containsKey(backend)) {
            return this;
        }
        Map<BackendId, Optional<Instant>> less = new HashMap<>(deferred);
        less.remove(backend);
        return new DeferredBackendDownEvents(less);
    }

    /**
     * Finds the deferred events that are due.
     *
     * @param down tells whether a backend is judged unfit to serve
     */
    public Settled settle(Registry registry, Predicate<BackendId> down, EventMutingRules muting, Instant now) {
        Map<BackendId, Optional<Instant>> left = new HashMap<>();
        List<Backend> due = new ArrayList<>();
        deferred.forEach((id, known) -> find(registry, id)
                .filter(backend -> down.test(backend.id()))
                .ifPresent(backend -> {
                    if (muting.reason(backend).isPresent()) {
                        left.put(id, Optional.empty());
                        return;
                    }
                    Instant at = known.orElse(now.plus(oneCheck(backend.check().schedule())));
                    if (now.isBefore(at)) {
                        left.put(id, Optional.of(at));
                    } else {
                        due.add(backend);
                    }
                }));
        due.sort(Comparator.comparing(Backend::id));
        return new Settled(
                new DeferredBackendDownEvents(left),
                List.copyOf(due),
                left.values().stream().flatMap(Optional::stream).min(Comparator.naturalOrder()));
    }

    private static Duration oneCheck(HealthCheckDefinition.Schedule schedule) {
        return schedule.interval().plus(schedule.timeout());
    }

    private static Optional<Backend> find(Registry registry, BackendId id) {
        return registry.service(id.service()).stream()
                .flatMap(service -> service.backends().stream())
                .filter(backend -> backend.id().equals(id))
                .findFirst();
    }
}
