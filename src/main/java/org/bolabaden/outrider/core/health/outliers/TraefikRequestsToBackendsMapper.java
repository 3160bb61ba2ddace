package org.bolabaden.outrider.core.health.outliers;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.support.observe.MemoizedResult;
import org.bolabaden.outrider.support.observe.ResponseCounts;

/**
 * Tells which backends had the requests that Traefik has counted since its last reading. Time is an argument.
 *
 * <p>Traefik counts by pool, and both its file and its counters lag behind the plan. So a backend that the plan has
 * taken out stays in its pool for one more reading. Otherwise its last failures would be blamed on its healthy
 * copy.
 */
final class TraefikRequestsToBackendsMapper {
    // How long Traefik's counters may still include a backend that the plan has taken out: up to 2 s until its file is
    // rewritten, 2 s until Traefik loads it, and 1 s until the counters are read.
    private static final Duration LAG = Duration.ofSeconds(5);
    // While Traefik's counters do not change, a backend that was taken out counts as part of its pool for this long.
    // After that, no late failures of it are expected.
    private static final Duration MAX_LAG = Duration.ofSeconds(30);

    private final ProxyRequestCounterDeltas<String> growth = new ProxyRequestCounterDeltas<>();
    private final Map<Backend, Instant> takenOut = new HashMap<>();
    private Map<BackendId, Backend> ready = Map.of();
    private long sequence = -1;
    private final MemoizedResult<TraefikServiceBackends> mapping = new MemoizedResult<>();

    /** The outcomes of the requests that went to any of these backends, which are of one service. */
    record Counted(Set<BackendId> backends, RequestOutcomes outcomes) {}

    /**
     * Returns what has happened since the reading before.
     *
     * @param reading the latest counters of Traefik's services, by their full names
     */
    List<Counted> next(
            Optional<Map<String, ResponseCounts>> reading,
            BackendsInRotation rotation,
            Supplier<Map<String, List<String>>> traefik,
            Instant now) {
        follow(rotation, now);

        Map<String, RequestOutcomes> grown = growth.next(reading, now);
        List<Counted> counted = new ArrayList<>();
        if (!grown.isEmpty()) {
            Map<String, List<String>> routers = traefik.get();
            TraefikServiceBackends services = mapping.of(
                    List.of(sequence, routers, Set.copyOf(takenOut.keySet())),
                    () -> new TraefikServiceBackends(rotation, () -> routers, takenOut.keySet()));
            grown.forEach((name, outcomes) ->
                    services.behind(name).forEach(backends -> counted.add(new Counted(backends, outcomes))));
        }
        takenOut.values().removeIf(since -> now.isAfter(since.plus(grown.isEmpty() ? MAX_LAG : LAG)));
        return counted;
    }

    private void follow(BackendsInRotation rotation, Instant now) {
        if (rotation.sequence() == sequence) {
            return;
        }
        Map<BackendId, Backend> next = new HashMap<>();
        rotation.services().values().stream()
                .flatMap(BackendsInRotation.Pool::ready)
                .forEach(backend -> next.put(backend.id(), backend));
        ready.values().stream()
                .filter(backend -> !next.containsKey(backend.id()))
                .forEach(backend -> takenOut.put(backend, now));
        ready = next;
        sequence = rotation.sequence();
    }
}
