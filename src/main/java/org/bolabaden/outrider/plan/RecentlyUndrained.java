package org.bolabaden.outrider.plan;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.config.registry.Backend;
import org.bolabaden.outrider.config.registry.Service;
import org.bolabaden.outrider.config.registry.values.BackendId;

/** Remembers when a service's drained backends got sessions again, for as long as slow start needs it. Pure. */
final class RecentlyUndrained {
    private RecentlyUndrained() {}

    /**
     * Returns the formerly drained backends that are still in slow start; empty if slow start is off.
     *
     * @param drained the backends that are drained now
     */
    static Map<BackendId, Instant> of(Service service, PlanInput input, Set<BackendId> drained) {
        PlanCarryOver before = input.before();
        Optional<Duration> slowStart = input.rules().slowStart();
        if (slowStart.isEmpty()
                || (before.drained().isEmpty() && before.undrained().isEmpty())) {
            return Map.of();
        }
        Map<BackendId, Instant> back = new HashMap<>();
        for (Backend backend : service.backends()) {
            BackendId id = backend.id();
            Instant since = before.drained().contains(id)
                    ? input.now()
                    : before.undrained().get(id);
            boolean ramps = since != null && input.now().isBefore(since.plus(slowStart.get()));
            if (ramps && !drained.contains(id)) {
                back.put(id, since);
            }
        }
        return back;
    }
}
