package org.bolabaden.outrider.features.fleet.traefik;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.bolabaden.outrider.features.fleet.traefik.PrometheusTextParser.Sample;
import org.bolabaden.outrider.support.observe.RequestCounts;

/**
 * The requests that one process of Traefik has counted. Pure.
 *
 * <p>A router counts each request once. A service counts each attempt of a retry, and nothing that a middleware answers
 * or that finds no server. So the routers' counters are taken if the page has them ({@code addRoutersLabels}).
 *
 * @param startMillis when the process began, since 1970; 0 if the page does not say
 */
record TraefikRequestCounts(long startMillis, Map<TraefikMetricKey, RequestCounts> counters) {
    private static final String START = "process_start_time_seconds";
    private static final String ROUTERS_SUM = "traefik_router_request_duration_seconds_sum";

    /** The metrics that {@link #read} uses. */
    static final Set<String> METRICS = Set.of(
            START,
            ROUTERS_SUM,
            "traefik_router_request_duration_seconds_count",
            "traefik_service_request_duration_seconds_sum",
            "traefik_service_request_duration_seconds_count");

    // These last as long as the client stays, which says nothing of the application's speed.
    static final Set<String> STREAMS = Set.of("websocket", "sse");

    /** Reads the samples of one page. */
    static TraefikRequestCounts read(List<Sample> page) {
        String level = page.stream().anyMatch(sample -> sample.name().equals(ROUTERS_SUM))
                ? "traefik_router_"
                : "traefik_service_";
        long[] start = {0};
        Map<TraefikMetricKey, RequestCounts> counters = new HashMap<>();
        page.stream().filter(sample -> METRICS.contains(sample.name())).forEach(sample -> {
            if (sample.name().equals(START)) {
                start[0] = Math.round(sample.value() * 1e3);
            } else if (sample.name().startsWith(level) && Double.isFinite(sample.value())) {
                boolean failed = sample.label("code").startsWith("5");
                counters.merge(
                        new TraefikMetricKey(sample.label("router"), sample.label("service"), failed),
                        counts(sample, failed),
                        RequestCounts::plus);
            }
        });
        return new TraefikRequestCounts(start[0], counters);
    }

    private static RequestCounts counts(Sample sample, boolean failed) {
        boolean stream = STREAMS.contains(sample.label("protocol"));
        if (sample.name().endsWith("_sum")) {
            return RequestCounts.timed(0, stream ? 0 : sample.value(), failed);
        }
        long requests = (long) sample.value();
        return new RequestCounts(requests, stream ? 0 : requests, 0, failed ? requests : 0, RequestCounts.Faults.NONE);
    }
}
