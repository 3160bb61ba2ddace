package org.bolabaden.outrider.core.report.traffic;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.RegistrySection;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.haproxy.traffic.HaproxyRequestCounter;
import org.bolabaden.outrider.support.observe.MetricsWriter;
import org.bolabaden.outrider.support.observe.RequestCounts;
import org.bolabaden.outrider.support.observe.Traffic;
import org.bolabaden.outrider.support.time.Deadline;

/**
 * Keeps each service's totals, and brings them up to date when they are asked for. Safe for use by several threads.
 *
 * <p>The proxies' counters are some seconds old, which would move a rate over twenty seconds by a tenth. So a scrape
 * has the proxies read anew. Traefik's metrics are large, and are read anew only while it has clients.
 */
public final class RequestCounter implements MetricsWriter.Source {
    private static final Duration BUSY = Duration.ofSeconds(20);

    private final Inputs inputs;

    // This field is guarded by this object's lock.
    private final Map<ServiceName, RequestCounts> totals = new HashMap<>();

    private volatile Deadline traefikRests = Deadline.now();

    /**
     * The sources of the counter.
     */
    public record Inputs(
            Supplier<Registry> registry,
            Optional<HaproxyRequestCounter> haproxy,
            EdgeRequests traefik,
            HealthCheckCounter checks) {}

    public RequestCounter(Inputs inputs) {
        this.inputs = inputs;
    }

    @Override
    public void write(MetricsWriter out) {
        inputs.haproxy().ifPresent(HaproxyRequestCounter::refresh);
        if (!traefikRests.hasPassed()) {
            inputs.traefik().refresh();
        }
        RequestMetrics.write(out, update());
    }

    /** Returns the totals of the services whose requests a proxy reports now. Asks no proxy. */
    public Map<String, Traffic> traffic() {
        return update().stream()
                .filter(ServiceTrafficTotals::isCounted)
                .collect(Collectors.toMap(service -> service.service().value(), ServiceTrafficTotals::traffic));
    }

    /** Returns how many WebSockets and event streams of the service have ended. */
    public synchronized long endedStreams(ServiceName service) {
        var _ = update();
        RequestCounts counts = totals.getOrDefault(service, RequestCounts.NONE);
        return counts.requests() - counts.timed();
    }

    private synchronized List<ServiceTrafficTotals> update() {
        Registry registry = inputs.registry().get();
        Map<ServiceName, HaproxyRequestCounter.OfService> haproxy =
                inputs.haproxy().map(HaproxyRequestCounter::take).orElse(Map.of());
        haproxy.forEach((service, counted) -> {
            if (!counted.grown().equals(RequestCounts.NONE)) {
                totals.merge(service, inputs.checks().atHaproxy.without(service, counted.grown()), RequestCounts::plus);
            }
        });
        inputs.traefik().grown(registry).forEach((service, grown) -> {
            totals.merge(service, inputs.checks().atTraefik.without(service, grown), RequestCounts::plus);
            traefikRests = Deadline.after(BUSY);
        });
        totals.keySet().retainAll(registry.services().keySet());
        inputs.checks().keepOnly(registry.services().keySet());
        boolean traefik = inputs.traefik().isUp();
        return registry.services().values().stream()
                .map(service -> new ServiceTrafficTotals(
                        service.name(),
                        totals.getOrDefault(service.name(), RequestCounts.NONE),
                        inputs.checks().failures(service.name()),
                        Optional.ofNullable(haproxy.get(service.name())),
                        traefik && service.section() == RegistrySection.HTTP))
                .toList();
    }
}
