package org.bolabaden.outrider.fleet.traefik;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.bolabaden.outrider.config.registry.ServiceName;
import org.bolabaden.outrider.config.registry.Stage;
import org.bolabaden.outrider.fleet.traefik.TraefikCounters.OfService;
import org.bolabaden.outrider.support.observe.Event;
import org.bolabaden.outrider.support.observe.EventSink;
import org.bolabaden.outrider.support.observe.LastResult;
import org.bolabaden.outrider.support.observe.MetricsWriter;
import org.bolabaden.outrider.support.observe.MetricsWriter.MetricType;
import org.bolabaden.outrider.support.observe.ResponseCounts;
import org.bolabaden.outrider.support.observe.SampledMeters;
import org.bolabaden.outrider.support.observe.Traffic;
import org.bolabaden.outrider.support.observe.Worker;
import org.bolabaden.outrider.support.time.Deadline;
import org.jspecify.annotations.Nullable;

/**
 * Exports Traefik's counters of the registry's services, for Prometheus: {@code outrider_traefik_up},
 * {@code outrider_traefik_requests_total{service,code}} and the summary {@code outrider_traefik_response_seconds}.
 * Nothing is exported while no URL is set.
 *
 * <p>A thread of its own reads them every two to ten seconds, so that no scrape waits for Traefik. The counters are
 * Traefik's own and begin at 0 when Traefik starts.
 */
public final class TraefikMetrics implements MetricsWriter.Source, Stage {
    private static final Duration INTERVAL = Duration.ofSeconds(10);
    // Outlier detection needs Traefik's counters this often. A large page is read more rarely, so that reading takes a
    // hundredth of the time.
    private static final Duration SHORTEST_PAUSE = Duration.ofSeconds(2);
    private static final Duration WITHOUT_VISITORS = Duration.ofSeconds(4);
    private static final int SHARE = 100;
    private static final Duration OLDEST = INTERVAL.multipliedBy(3);
    // Only this many failures in a row are reported, which take 20 s or more, because Traefik may start after Outrider.
    static final int REPORTED_AT = 11;
    private static final Duration STOP_TIMEOUT = Duration.ofMillis(500);
    private static final Duration LONGEST_TURN = Duration.ofMinutes(2);

    private final Supplier<Optional<URI>> url;
    private final Supplier<Set<ServiceName>> services;
    private final EventSink events;
    private final Worker worker;
    private final LastResult<TraefikCounters> parsed = new LastResult<>();
    private int failures;
    // The duration of the quickest recent reading, which leaves out the moments in which the machine was busy.
    private long quickest = SHORTEST_PAUSE.toNanos() / SHARE;
    private volatile @Nullable Reading last;

    /**
     * One reading of Traefik's counters.
     *
     * @param stale when they become too old to be used
     */
    private record Reading(TraefikCounters counters, Deadline stale) {}

    /**
     * Reads nothing before {@link #start()}.
     *
     * @param url the present address of Traefik's metrics; empty if none is set
     * @param services the registry's present services
     */
    public TraefikMetrics(Supplier<Optional<URI>> url, Supplier<Set<ServiceName>> services, EventSink events) {
        this.url = url;
        this.services = services;
        this.events = events;
        this.worker = new Worker("traefik-metrics", LONGEST_TURN, INTERVAL, STOP_TIMEOUT, this::turn, bug -> {});
    }

    @Override
    public void start() {
        worker.start();
    }

    /** Reads once, and returns the pause before the next reading. */
    Duration turn() {
        long began = System.nanoTime();
        Optional<Map<String, ResponseCounts>> before = responses();
        try {
            look();
        } catch (RuntimeException | Error bug) {
            failed(bug.toString());
        }
        long took = System.nanoTime() - began;
        quickest = Math.min(took, quickest + quickest / 8);
        if (last == null) {
            // Retry soon at first, since visitors' failed requests are noticed only once the metrics have been read.
            return failures < REPORTED_AT ? SHORTEST_PAUSE : WITHOUT_VISITORS;
        }
        Duration shortest = responses().equals(before) ? WITHOUT_VISITORS : SHORTEST_PAUSE;
        return Duration.ofNanos(Math.clamp(quickest * SHARE, shortest.toNanos(), INTERVAL.toNanos()));
    }

    /** Asks the worker to read the metrics now, unless the last reading failed. Never blocks. */
    public void readSoon() {
        if (last != null) {
            worker.wake();
        }
    }

    /** Reads Traefik's metrics once, if a URL is set. */
    void look() {
        Optional<URI> from = url.get();
        if (from.isEmpty()) {
            last = null;
            failures = 0;
            return;
        }
        try {
            String page = TraefikCounters.relevant(TraefikHttp.fetch(from.get()));
            last = new Reading(parsed.of(List.of(page), () -> TraefikCounters.read(page)), Deadline.after(OLDEST));
            if (failures >= REPORTED_AT) {
                events.emit(Event.info("traefik_metrics_recovered").reason(from.get() + " answers"));
            }
            failures = 0;
        } catch (IOException gone) {
            failed(from.get() + ": " + gone);
        }
    }

    private void failed(String why) {
        last = null;
        if (++failures == REPORTED_AT) {
            events.emit(Event.warn("traefik_metrics_failed").reason("Traefik's metrics cannot be read: " + why));
        }
    }

    /** Shows {@code outrider_traefik_up}; the series of the services are {@linkplain #write written} at each scrape. */
    public void register(SampledMeters meters) {
        meters.gauge(
                "outrider.traefik.up",
                "1 while Traefik's metrics can be read.",
                () -> url.get().map(from -> recent().isPresent() ? 1 : 0));
    }

    @Override
    public void write(MetricsWriter out) {
        url.get().flatMap(from -> recent()).ifPresent(read -> write(out, read.counters()));
    }

    private Optional<Reading> recent() {
        return Optional.ofNullable(last).filter(read -> !read.stale().hasPassed());
    }

    private void write(MetricsWriter out, TraefikCounters counters) {
        Map<String, OfService> present = new LinkedHashMap<>();
        for (ServiceName service : services.get()) {
            OfService counted = counters.services().get(service.value());
            if (counted != null) {
                present.put(service.value(), counted);
            }
        }
        out.family(
                "outrider_traefik_requests_total",
                MetricType.COUNTER,
                "Requests that Traefik sent to the service, by class of the response's code.");
        present.forEach((service, counted) -> counted.requests()
                .forEach((code, count) -> out.sample()
                        .label("service", service)
                        .label("code", code)
                        .is(count)));
        out.family(
                "outrider_traefik_response_seconds",
                MetricType.SUMMARY,
                "Time in which the service answered Traefik's requests.");
        present.forEach((service, counted) -> {
            out.sample("_sum").label("service", service).is(counted.seconds());
            out.sample("_count").label("service", service).is(counted.responses());
        });
    }

    /**
     * Returns the response counts of each of Traefik's services, by its full name; empty while the metrics cannot be
     * read.
     */
    public Optional<Map<String, ResponseCounts>> responses() {
        return Optional.ofNullable(last).map(read -> read.counters().responses());
    }

    /**
     * Returns Traefik's request counts for each service; none while the metrics cannot be read. Traefik counts no
     * sessions of a service.
     */
    public Map<String, Traffic> traffic() {
        Reading read = last;
        return read == null
                ? Map.of()
                : services.get().stream()
                        .map(ServiceName::value)
                        .collect(Collectors.toMap(
                                name -> name,
                                name -> read.counters()
                                        .services()
                                        .getOrDefault(name, OfService.NONE)
                                        .traffic()));
    }

    @Override
    public void close() {
        worker.close();
    }
}
