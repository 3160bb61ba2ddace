package org.bolabaden.outrider.features.fleet.traefik;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.bolabaden.outrider.features.fleet.traefik.model.Router;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;
import org.bolabaden.outrider.support.observe.MemoizedResult;
import org.bolabaden.outrider.support.observe.ResponseCounts;

/**
 * Traefik's counters of the user's routers. A router that Traefik has split by entry point counts as one, under its
 * short name.
 */
public final class RouterRequestCounts implements Supplier<Optional<Map<String, ResponseCounts>>> {
    private final TraefikMetricsExporter metrics;
    private final TraefikPoller poller;
    private final MemoizedResult<Map<String, ResponseCounts>> summed = new MemoizedResult<>();

    public RouterRequestCounts(TraefikMetricsExporter metrics, TraefikPoller poller) {
        this.metrics = metrics;
        this.poller = poller;
    }

    /** Returns the latest counters; empty while Traefik's metrics or its API cannot be read. */
    @Override
    public Optional<Map<String, ResponseCounts>> get() {
        return metrics.presentResults()
                .flatMap(counts ->
                        poller.running().map(config -> summed.of(List.of(counts, config), () -> sum(counts, config))));
    }

    private static Map<String, ResponseCounts> sum(RouterHttpStatusCounts counts, TraefikConfig config) {
        Map<String, ResponseCounts> sums = new HashMap<>();
        counts.ofRouters().forEach((series, counted) -> {
            Router router = config.http().routers().get(series.router());
            if (router != null) {
                sums.merge(router.shortName(), counted, ResponseCounts::plus);
            }
        });
        return sums;
    }
}
