package org.bolabaden.outrider.core.plan;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.health.drain.Drain;

/**
 * Decides which backends of a service are out on purpose: drained by an operator, or in a maintenance window with
 * {@code mode: drain}. Pure.
 *
 * <p>Neither takes out the last backend. A backend in a window keeps serving unless another is up that is neither
 * drained nor in a window. A drained backend keeps serving unless an undrained one is up, even if that is in a window.
 * So a window gives way to an operator's drain. Only a forced drain holds whatever happens to the other backends.
 *
 * @param requests the drains and windows that ask for a backend to be out
 * @param drained the backends that are out because of a drain
 * @param inWindow the backends that are out because of a window
 */
record DrainedBackends(Requests requests, Set<BackendId> drained, Set<BackendId> inWindow) {
    /** The drains and windows that ask for backends to be out, whether or not that can be granted. */
    record Requests(Map<BackendId, Drain> drains, Map<BackendId, MaintenanceWindowLookup.Open> windows) {
        static Requests of(Service service, PlanInput input) {
            Map<BackendId, Drain> drains = new HashMap<>();
            Map<BackendId, MaintenanceWindowLookup.Open> windows = new HashMap<>();
            for (Backend backend : service.backends()) {
                input.drain(service, backend).ifPresent(drain -> drains.put(backend.id(), drain));
                MaintenanceWindowLookup.draining(input.registry(), backend, service.maintenance(), input.now())
                        .ifPresent(open -> windows.put(backend.id(), open));
            }
            return new Requests(drains, windows);
        }

        /** Returns true if a forced drain covers the backend. */
        boolean forced(Backend backend) {
            Drain drain = drains.get(backend.id());
            return drain != null && drain.forced();
        }

        /** Decides which backends are really taken out, given those that are able to serve. */
        DrainedBackends granted(Service service, Predicate<Backend> able) {
            boolean undrainedServe = service.backends().stream()
                    .anyMatch(backend -> able.test(backend) && !drains.containsKey(backend.id()));
            Set<BackendId> drained = new HashSet<>();
            drains.forEach((id, drain) -> {
                if (drain.forced() || undrainedServe) {
                    drained.add(id);
                }
            });
            boolean othersServe = service.backends().stream()
                    .anyMatch(backend -> able.test(backend)
                            && !drained.contains(backend.id())
                            && !windows.containsKey(backend.id()));
            return new DrainedBackends(this, drained, othersServe ? windows.keySet() : Set.of());
        }
    }

    /** Returns true if a drain or window keeps new sessions from the backend. */
    boolean isAway(Backend backend) {
        return isDrained(backend) || inWindow.contains(backend.id());
    }

    boolean isDrained(Backend backend) {
        return drained.contains(backend.id());
    }

    /** Returns true if an operator has drained the backend with force, whatever happens to the others. */
    boolean isForced(Backend backend) {
        return requests.forced(backend);
    }

    /** Describes the drain or window that asks for the backend to be out; empty if there is none. */
    Optional<String> requested(Backend backend) {
        return Optional.ofNullable(requests.drains.get(backend.id()))
                .map(Drain::toString)
                .or(() -> Optional.ofNullable(requests.windows.get(backend.id()))
                        .map(MaintenanceWindowLookup.Open::toString));
    }
}
