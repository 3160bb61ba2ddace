package org.bolabaden.outrider.features.fleet.traefik;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * Traefik counts a request with TLS when it begins, and every request when it ends. Equal counts therefore show that an
 * HTTPS service has none running. Unequal ones show nothing, since a response that its client aborts never counts as
 * ended.
 */
final class IdleHttpsServiceDetector {
    private static final String BEGUN = "traefik_service_requests_tls_total";
    static final Set<String> METRICS = Set.of(BEGUN, "traefik_service_requests_total");

    private IdleHttpsServiceDetector() {}

    static boolean areNone(String page, Set<String> services) {
        Map<String, Double> unfinished = new HashMap<>();
        PrometheusTextParser.read(
                page,
                METRICS,
                sample -> unfinished.merge(
                        sample.label("service"),
                        sample.name().equals(BEGUN) ? sample.value() : -sample.value(),
                        Double::sum));
        unfinished.keySet().retainAll(services);
        return !unfinished.isEmpty() && unfinished.values().stream().allMatch(count -> count == 0);
    }
}
