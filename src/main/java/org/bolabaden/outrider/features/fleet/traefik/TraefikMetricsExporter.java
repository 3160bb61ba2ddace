package org.bolabaden.outrider.features.fleet.traefik;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.bolabaden.outrider.core.config.Configuration;
import org.bolabaden.outrider.core.config.Stage;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.features.fleet.traefik.TraefikServiceCounters.OfService;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.EventSink;
import org.bolabaden.outrider.support.events.Fault;
import org.bolabaden.outrider.support.events.Faults;
import org.bolabaden.outrider.support.observe.DynamicLabelMeters;
import org.bolabaden.outrider.support.observe.KeyedMemoizer;
import org.bolabaden.outrider.support.observe.MetricsWriter;
import org.bolabaden.outrider.support.observe.MetricsWriter.MetricType;
import org.bolabaden.outrider.support.observe.ObservableValue;
import org.bolabaden.outrider.support.observe.PeriodicWorker;
import org.bolabaden.outrider.support.observe.ProxyCounterAccumulator;
import org.bolabaden.outrider.support.observe.RequestCounts;
import org.bolabaden.outrider.support.observe.ResponseCounts;
import org.bolabaden.outrider.support.time.Deadline;
import org.jspecify.annotations.Nullable;

/**
 * Exports Traefik's counters of the registry's services, for Prometheus: {@code outrider_traefik_up},
 * {@code outrider_traefik_requests_total{service,code}} and the summary {@code outrider_traefik_response_seconds}.
 * Nothing is exported while no URL is set.
 *
 * <p>A thread of its own reads them every two to ten seconds, and when it is asked to {@link #refresh}. The counters
 * are Traefik's own and begin at 0 when Traefik starts.
 */
public final class TraefikMetricsExporter implements MetricsWriter.Source, Stage {
    private static final Duration INTERVAL = Duration.ofSeconds(10);
    // Outlier detection needs Traefik's counters this often. A large page is read more rarely, so that reading takes a
    // hundredth of the time.
    private static final Duration MIN_PAUSE = Duration.ofSeconds(2);
    private static final Duration WITHOUT_CLIENTS = Duration.ofSeconds(4);
    private static final int SHARE = 100;
    private static final Duration OLDEST = INTERVAL.multipliedBy(3);
    // Only this many failures in a row are reported, which take 20 s or more, because Traefik may start after Outrider.
    static final int REPORTED_AT = 11;
    // However many clients scrape, Traefik is asked no more often than this, and a slow one no more than by itself.
    private static final Duration BETWEEN_REFRESHES = Duration.ofMillis(500);
    private static final int SHARE_OF_REFRESHES = 20;
    private static final Duration REFRESH_TIMEOUT = Duration.ofMillis(500);

    private static final Duration STOP_TIMEOUT = Duration.ofMillis(500);
    private static final Duration MAX_ITERATION = Duration.ofMinutes(2);

    private final Supplier<Optional<URI>> url;
    private final Supplier<Set<ServiceName>> services;

    private final PeriodicWorker worker;

    private final long startMillis = System.currentTimeMillis();

    // The next two fields are guarded by this object's lock.
    private final ProxyCounterAccumulator<TraefikMetricKey> growth = new ProxyCounterAccumulator<>();
    private boolean readSinceTaken;

    private final Faults faults;
    private TraefikHttpClient.Response lastPage = TraefikHttpClient.Response.NONE;
    private @Nullable TraefikServiceCounters parsed;
    private final KeyedMemoizer<String, Optional<PrometheusTextParser.Sample>> lines = new KeyedMemoizer<>();
    private volatile CountDownLatch nextReading = new CountDownLatch(1);
    private volatile long changedAt = System.nanoTime();
    private volatile Deadline refreshFrom = Deadline.now();
    // The duration of the quickest recent reading, which leaves out the moments in which the machine was busy.
    private long quickest = MIN_PAUSE.toNanos() / SHARE;
    private volatile @Nullable Reading last;
    private final ObservableValue<Optional<Map<String, ResponseCounts>>> responses =
            new ObservableValue<>(Optional.empty());
    private final ObservableValue<RouterHttpStatusCounts> results = new ObservableValue<>(RouterHttpStatusCounts.NONE);

    /**
     * One reading of Traefik's counters.
     *
     * @param stale when they become too old to be used
     */
    private record Reading(TraefikServiceCounters counters, Deadline stale) {}

    /**
     * Reads nothing before {@link #start()}.
     *
     * @param url the present address of Traefik's metrics; empty if none is set
     * @param services the registry's present services
     */
    public TraefikMetricsExporter(Supplier<Optional<URI>> url, Supplier<Set<ServiceName>> services, EventSink events) {
        this.url = url;
        this.services = services;
        this.faults = new Faults(events);
        this.worker = new PeriodicWorker(
                "traefik-metrics",
                MAX_ITERATION,
                INTERVAL,
                STOP_TIMEOUT,
                this::iterate,
                bug -> events.emit(Event.warn("internal_fault").reason("Traefik's metrics: " + bug)));
    }

    @Override
    public boolean isNeeded(Configuration running) {
        return running.settings().traefik().metrics().isPresent();
    }

    @Override
    public void start() {
        worker.start();
    }

    /** Reads once, and returns the pause before the next reading. */
    Duration iterate() {
        long began = System.nanoTime();
        Optional<Map<String, ResponseCounts>> before = responses();
        try {
            poll();
        } catch (RuntimeException | Error bug) {
            failed(bug.toString());
        }
        long took = System.nanoTime() - began;
        quickest = Math.min(took, quickest + quickest / 8);
        refreshFrom =
                Deadline.after(Duration.ofNanos(Math.max(BETWEEN_REFRESHES.toNanos(), took * SHARE_OF_REFRESHES)));
        CountDownLatch waiting = nextReading;
        nextReading = new CountDownLatch(1);
        waiting.countDown();
        if (last == null) {
            // Retry soon at first, since clients' failed requests are noticed only once the metrics have been read.
            return faults.present().isEmpty() ? MIN_PAUSE : WITHOUT_CLIENTS;
        }
        Duration min = responses().equals(before) ? WITHOUT_CLIENTS : MIN_PAUSE;
        return Duration.ofNanos(Math.clamp(quickest * SHARE, min.toNanos(), INTERVAL.toNanos()));
    }

    /** Asks the worker to read the metrics now, unless the last reading failed. Never blocks. */
    public void readSoon() {
        if (last != null) {
            worker.wake();
        }
    }

    /** Has the metrics read now, unless that was just done or has failed. Blocks for half a second at most. */
    public void refresh() {
        CountDownLatch reading = nextReading;
        if (last != null && refreshFrom.hasPassed()) {
            worker.wake();
            try {
                var _ = reading.await(REFRESH_TIMEOUT.toNanos(), TimeUnit.NANOSECONDS);
            } catch (InterruptedException stop) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Reads Traefik's metrics once, if a URL is set. */
    void poll() {
        Optional<URI> from = url.get();
        if (from.isEmpty()) {
            keep(null);
            faults.clear();
            return;
        }
        try {
            TraefikHttpClient.Response page =
                    TraefikHttpClient.metrics(from.get(), TraefikServiceCounters.RELEVANT, lastPage);
            if (parsed == null || !page.equals(lastPage)) {
                parsed = read(page.text());
                lastPage = page;
            }
            keep(new Reading(parsed, Deadline.after(OLDEST)));
            noteReading();
            faults.clear();
        } catch (IOException gone) {
            failed(from.get() + ": " + gone);
        }
    }

    private void keep(@Nullable Reading reading) {
        last = reading;
        responses.set(Optional.ofNullable(reading).map(read -> read.counters().responses()));
    }

    /** Reads a page that differs from the last one. */
    private TraefikServiceCounters read(String text) {
        List<PrometheusTextParser.Sample> page =
                PrometheusTextParser.samples(text, TraefikServiceCounters.RELEVANT, lines);
        TraefikRequestCounts requests = TraefikRequestCounts.read(page);
        results.set(RouterHttpStatusCounts.read(page));
        changedAt = System.nanoTime();
        synchronized (this) {
            growth.see(requests.startMillis(), requests.startMillis() > startMillis, requests.counters());
        }
        return TraefikServiceCounters.read(page);
    }

    private synchronized void noteReading() {
        readSinceTaken = true;
    }

    private void failed(String why) {
        keep(null);
        faults.set(Fault.ofPart(
                        Event.warn("traefik_metrics_failed").reason("Traefik's metrics cannot be read: " + why),
                        "Traefik's request metrics cannot be read",
                        "Switch on Traefik's metrics for Prometheus, or correct traefik.metrics in watcher.yaml.")
                .inARow(REPORTED_AT));
    }

    /** Shows {@code outrider_traefik_up}; the series of the services are {@linkplain #write written} at each scrape. */
    public void register(DynamicLabelMeters meters) {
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

    private void write(MetricsWriter out, TraefikServiceCounters counters) {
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
        return responses.get();
    }

    /** Returns the statuses of the last reading; the same object until a counter changes. */
    public RouterHttpStatusCounts results() {
        return results.get();
    }

    /** Returns the {@link #results}, or empty while the metrics cannot be read. */
    Optional<RouterHttpStatusCounts> presentResults() {
        RouterHttpStatusCounts now = results.get();
        return Optional.ofNullable(last).map(_ -> now);
    }

    /** Asks Traefik now, and returns true if every request of those HTTPS services is known to have ended. Blocks. */
    public boolean haveAllEnded(Set<String> traefikServices) {

        Optional<URI> from = url.get().filter(_ -> isUp());
        try {
            return from.isPresent()
                    && IdleHttpsServiceDetector.areNone(
                            TraefikHttpClient.metrics(
                                            from.get(),
                                            IdleHttpsServiceDetector.METRICS,
                                            TraefikHttpClient.Response.NONE)
                                    .text(),
                            traefikServices);
        } catch (IOException silent) {
            return false;
        }
    }

    /** Asks Traefik now for the statuses of its responses; empty if its metrics cannot be read. Blocks. */
    public Optional<RouterHttpStatusCounts> resultsNow() throws InterruptedException {
        if (last == null) {
            return Optional.empty();
        }
        // A reading that is under way may have begun before this call.
        for (int readings = 0; readings < 2; readings++) {
            CountDownLatch reading = nextReading;
            worker.wake();
            var _ = reading.await(MIN_PAUSE.toNanos(), TimeUnit.NANOSECONDS);
        }
        return presentResults();
    }

    /** Returns true while the metrics can be read. */
    public boolean isUp() {
        return recent().isPresent();
    }

    /** Returns the {@link System#nanoTime()} of the last reading in which a counter had changed. */
    public long changedAt() {
        return changedAt;
    }

    /** Returns how much Traefik's counters have grown since the last call; empty if they were not read since. */
    public synchronized Optional<Map<TraefikMetricKey, RequestCounts>> takeGrowth() {
        boolean read = readSinceTaken;
        readSinceTaken = false;
        return read ? Optional.of(growth.take()) : Optional.empty();
    }

    @Override
    public void close() {
        worker.close();
    }

    public void onChange(Runnable listener) {
        responses.onChange(listener);
        results.onChange(listener);
    }
}
