package org.bolabaden.outrider.core.haproxy.sessions;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.health.drain.DrainId;
import org.bolabaden.outrider.core.health.drain.DrainTarget;
import org.bolabaden.outrider.core.health.drain.Drains;
import org.bolabaden.outrider.core.health.drain.RemainingSessions;

/** Counts the sessions that each drain's backends still have in this node's proxies. */
public final class DrainingSessionsCounter {
    private DrainingSessionsCounter() {}

    /**
     * Returns the remaining sessions of each drain. Neither supplier is called while nothing is drained.
     *
     * @param busy asks the proxies
     */
    public static Map<DrainId, RemainingSessions> of(
            Drains drains, Supplier<Registry> drainable, Supplier<Map<BackendId, BackendSessionCounter.Busy>> busy) {
        if (drains.isEmpty()) {
            return Map.of();
        }
        Registry registry = drainable.get();
        Map<BackendId, BackendSessionCounter.Busy> asked = busy.get();
        Map<DrainId, RemainingSessions> left = new HashMap<>();
        drains.all().forEach(drain -> left.put(drain.id(), of(drain.target(), registry, asked)));
        return Collections.unmodifiableMap(left);
    }

    private static RemainingSessions of(
            DrainTarget target, Registry registry, Map<BackendId, BackendSessionCounter.Busy> busy) {
        List<BackendSessionCounter.Busy> servers = target.among(registry).stream()
                .map(busy::get)
                .filter(Objects::nonNull)
                .toList();
        return new RemainingSessions(
                servers.isEmpty()
                        ? Optional.empty()
                        : Optional.of(servers.stream()
                                .mapToLong(BackendSessionCounter.Busy::sessions)
                                .sum()),
                servers.stream().anyMatch(BackendSessionCounter.Busy::serving));
    }
}
