package org.bolabaden.outrider.features.fleet.discovery;

import io.micrometer.core.instrument.Tags;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.bolabaden.outrider.support.observe.DynamicLabelMeters;

/** Discovery's meters, which have no series while discovery is off. */
public final class DiscoveryMetrics {
    private DiscoveryMetrics() {}

    public static void register(Supplier<DiscoveryStatus> status, DynamicLabelMeters meters) {
        meters.gauge(
                "outrider.discovery.up",
                "1 while the routes from container labels can be read from this node's Traefik API.",
                () -> Optional.of(status.get())
                        .filter(DiscoveryStatus::on)
                        .map(current -> current.fault().isEmpty() ? 1 : 0));
        meters.gauges(
                "outrider.discovered.routes",
                "Routes that the node shares with all nodes, as it last reported.",
                () -> routes(status.get()));
    }

    private static Map<Tags, Number> routes(DiscoveryStatus current) {
        Map<Tags, Number> routes = new HashMap<>();
        if (current.on()) {
            current.routeCounts().forEach((node, count) -> routes.put(Tags.of("node", node.value()), count));
        }
        return routes;
    }
}
