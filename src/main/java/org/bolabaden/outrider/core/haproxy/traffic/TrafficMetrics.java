package org.bolabaden.outrider.core.haproxy.traffic;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.bolabaden.outrider.core.haproxy.socket.TrafficTotals;
import org.bolabaden.outrider.core.haproxy.sync.HaproxyStats;
import org.bolabaden.outrider.core.plan.Plan;
import org.bolabaden.outrider.core.plan.ServerPlan;
import org.bolabaden.outrider.core.plan.ServicePlan;
import org.bolabaden.outrider.support.observe.MetricsWriter;
import org.bolabaden.outrider.support.observe.PrometheusLabelSet;

/**
 * Exports HAProxy's traffic counters to Prometheus: {@code outrider_service_sessions} and
 * {@code outrider_upstream_queue} of a service; {@code outrider_upstream_requests_total},
 * {@code outrider_upstream_errors_total{kind}}, {@code outrider_upstream_sessions},
 * {@code outrider_upstream_connect_seconds} and {@code outrider_upstream_response_seconds} of a backend.
 *
 * <p>Written at a scrape from what the reconcile loop read last, which it does every two seconds anyway: a scrape
 * neither asks HAProxy nor waits. Counters are HAProxy's own and begin at 0 with each worker. A server that is not in
 * the plan has no series, and there are no series while HAProxy does not answer.
 *
 * @param statistics what the reconcile loop read last
 * @param plan the present plan, whose services are written
 * @param nanoTime the clock that tells the reading's age
 */
public record TrafficMetrics(Supplier<Optional<HaproxyStats>> statistics, Supplier<Plan> plan, LongSupplier nanoTime)
        implements MetricsWriter.Source {
    // A reading this old is dropped: five readings were missed, so the reconcile loop is stuck.
    private static final long MAX_AGE = Duration.ofSeconds(10).toNanos();
    private static final double MILLIS = 1e3;

    /** The labels and traffic counters of one service or backend. */
    private record Counted(PrometheusLabelSet labels, TrafficTotals traffic) {
        MetricsWriter in(MetricsWriter out) {
            return out.sample().labels(labels);
        }
    }

    @Override
    public void write(MetricsWriter out) {
        Optional<HaproxyStats> read = statistics.get().filter(found -> nanoTime.getAsLong() - found.readAt() < MAX_AGE);
        if (read.isPresent()) {
            write(out, read.get());
        }
    }

    private void write(MetricsWriter out, HaproxyStats read) {
        List<Counted> services = new ArrayList<>();
        List<Counted> backends = new ArrayList<>();
        for (ServicePlan service : plan.get().services().values()) {
            read.of(service.service().name())
                    .ifPresent(traffic -> services.add(new Counted(service.labels(), traffic)));
            for (ServerPlan server : service.servers()) {
                read.of(server.backend()).ifPresent(traffic -> backends.add(new Counted(server.labels(), traffic)));
            }
        }
        out.gauge("outrider_service_sessions", "Sessions of the service that are open in HAProxy.");
        services.forEach(one -> one.in(out).is(one.traffic().sessions()));
        out.gauge("outrider_upstream_queue", "Requests of the service that wait in HAProxy for a server.");
        services.forEach(one -> one.in(out).is(one.traffic().queued()));
        out.counter(
                "outrider_upstream_requests_total",
                "Requests that HAProxy sent to the backend, or sessions where it does not speak HTTP.");
        backends.forEach(one -> one.in(out).is(one.traffic().requests()));
        out.counter("outrider_upstream_errors_total", "Errors of HAProxy's requests to the backend, by kind.");
        backends.forEach(one -> errors(out, one));
        out.gauge("outrider_upstream_sessions", "Sessions to the backend that are open in HAProxy.");
        backends.forEach(one -> one.in(out).is(one.traffic().sessions()));
        // Backends without requests get no timings: HAProxy reports 0 for them, which would look like a very good time.
        backends.removeIf(one -> one.traffic().requests() == 0);
        out.gauge(
                "outrider_upstream_connect_seconds",
                "Mean connect time of HAProxy's last 1024 connections to the backend.");
        backends.forEach(one -> one.in(out).is(one.traffic().connectMillis() / MILLIS));
        out.gauge(
                "outrider_upstream_response_seconds",
                "Mean response time of HAProxy's last 1024 requests to the backend.");
        backends.removeIf(one -> !one.traffic().http());
        backends.forEach(one -> one.in(out).is(one.traffic().responseMillis() / MILLIS));
    }

    private static void errors(MetricsWriter out, Counted one) {
        one.in(out).label("kind", "connect").is(one.traffic().connectErrors());
        one.in(out).label("kind", "response").is(one.traffic().responseErrors());
        if (one.traffic().http()) {
            one.in(out).label("kind", "http_5xx").is(one.traffic().responses5xx());
        }
    }
}
