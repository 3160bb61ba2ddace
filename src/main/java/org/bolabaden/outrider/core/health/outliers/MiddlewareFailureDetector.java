package org.bolabaden.outrider.core.health.outliers;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.bolabaden.outrider.support.observe.ResponseCounts;

/**
 * Finds the routers whose clients fail before they reach the container, as behind a dead auth server. Traefik counts
 * such a request at its router, and at no service. Time is an argument.
 */
final class MiddlewareFailureDetector {
    private final ProxyRequestCounterDeltas<String> ofRouters = new ProxyRequestCounterDeltas<>();
    private final ProxyRequestCounterDeltas<String> ofServices = new ProxyRequestCounterDeltas<>();

    /**
     * Returns the routers at which more requests have failed since the last reading than at their services.
     *
     * @param routers the counters by each router's short name
     * @param behind the services under which Traefik counts each router's requests
     */
    Set<String> next(
            Optional<Map<String, ResponseCounts>> routers,
            Optional<Map<String, ResponseCounts>> services,
            Supplier<Map<String, List<String>>> behind,
            Instant now) {
        Map<String, RequestOutcomes> served = ofServices.next(services, now);
        Map<String, RequestOutcomes> failed = new HashMap<>(ofRouters.next(routers, now));
        failed.values().removeIf(outcomes -> outcomes.bad() == 0);
        Map<String, List<String>> counted = failed.isEmpty() ? Map.of() : behind.get();
        failed.entrySet()
                .removeIf(router -> router.getValue().bad()
                        <= counted.getOrDefault(router.getKey(), List.of()).stream()
                                .mapToLong(service -> served.getOrDefault(service, RequestOutcomes.NONE)
                                        .bad())
                                .sum());
        return failed.keySet();
    }
}
