package org.bolabaden.outrider.features.fleet.traefik;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.bolabaden.outrider.features.fleet.traefik.PrometheusTextParser.Sample;
import org.bolabaden.outrider.support.observe.ResponseCounts;

/**
 * The statuses with which Traefik has answered the requests of each router, a middleware's responses included. Without
 * {@code addRoutersLabels} it has those of each service. Pure.
 *
 * @param byStatus the number of requests for each status; no series is marked as failed
 */
public record RouterHttpStatusCounts(Map<TraefikMetricKey, Map<Integer, Long>> byStatus) {

    /** The results of a Traefik whose metrics are not read. */
    public static final RouterHttpStatusCounts NONE = new RouterHttpStatusCounts(Map.of());

    /** The status under which Traefik counts a request whose client has left. */
    public static final int ABANDONED = 499;

    private static final String OF_ROUTERS = "traefik_router_request_duration_seconds_count";
    private static final String OF_SERVICES = "traefik_service_request_duration_seconds_count";

    /** Reads the samples of one page. */
    static RouterHttpStatusCounts read(List<Sample> page) {
        String metric = page.stream().anyMatch(sample -> sample.name().equals(OF_ROUTERS)) ? OF_ROUTERS : OF_SERVICES;
        Map<TraefikMetricKey, Map<Integer, Long>> counted = new HashMap<>();
        page.stream().filter(sample -> sample.name().equals(metric)).forEach(sample -> {
            String code = sample.label("code");
            if (code.length() == 3 && code.chars().allMatch(Character::isDigit)) {
                counted.computeIfAbsent(
                                new TraefikMetricKey(sample.label("router"), sample.label("service"), false),
                                _ -> new HashMap<>())
                        .merge(Integer.parseInt(code), (long) sample.value(), Long::sum);
            }
        });
        return new RouterHttpStatusCounts(counted);
    }

    Map<TraefikMetricKey, ResponseCounts> ofRouters() {
        Map<TraefikMetricKey, ResponseCounts> all = new HashMap<>();
        byStatus.forEach((series, statuses) -> {
            if (!series.router().isEmpty()) {
                statuses.forEach((status, count) -> all.merge(series, counts(status, count), ResponseCounts::plus));
            }
        });
        return all;
    }

    private static ResponseCounts counts(int status, long count) {
        if (status == ABANDONED) {
            return new ResponseCounts(0, 0, count, 0);
        }
        return status >= 500 ? new ResponseCounts(0, count, 0, 0) : new ResponseCounts(count, 0, 0, 0);
    }
}
