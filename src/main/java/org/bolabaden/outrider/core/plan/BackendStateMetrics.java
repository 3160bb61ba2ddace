package org.bolabaden.outrider.core.plan;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.health.verdicts.BackendHealth;
import org.bolabaden.outrider.core.health.verdicts.BackendVerdict;
import org.bolabaden.outrider.support.observe.MetricsWriter;
import org.bolabaden.outrider.support.observe.PrometheusLabelSet;

/**
 * Exports verdicts and plans to Prometheus: one series a backend for {@code outrider_backend_up},
 * {@code outrider_backend_weight}, {@code outrider_backend_state}, {@code outrider_service_serving} and two for
 * {@code outrider_backend_transitions_total}; one a service for {@code outrider_service_healthy_backends},
 * {@code outrider_service_panic} and {@code outrider_service_muted}. A backend that comes and goes has a series of
 * {@code outrider_backend_flap_penalty} until that has decayed, and one of {@code outrider_backend_state} while it is
 * held or resting, and a backend that speaks TLS has one of {@code outrider_tls_certificate_expiry_seconds}.
 *
 * <p>Written from the present snapshots at each scrape: nothing is stored for a backend, and the series of one that
 * left the registry are gone with the next scrape.
 *
 * @param plan the present plan
 * @param health what is known of each backend
 * @param proxies which backends really get new sessions
 * @param clock tells how far penalties have decayed
 */
public record BackendStateMetrics(
        Supplier<Plan> plan,
        Supplier<Map<BackendId, BackendHealth>> health,
        Supplier<BackendsReceivingTraffic> proxies,
        InstantSource clock)
        implements MetricsWriter.Source {
    /** A backend's labels, plan and health, from which its samples are made. */
    private record OneBackend(
            PrometheusLabelSet labels,
            ServerPlan server,
            BackendsReceivingTraffic.Served served,
            Optional<BackendHealth> known) {
        boolean up() {
            // A primary counts as absent among its read replicas. It is exported as up while it serves reads in their
            // place.
            return (is(BackendVerdict.Status.UP) || (is(BackendVerdict.Status.ABSENT) && server.serving()))
                    && served.out(server).isEmpty();
        }

        boolean is(BackendVerdict.Status status) {
            return known.filter(found -> found.verdict().status() == status).isPresent();
        }

        MetricsWriter in(MetricsWriter out) {
            return out.sample().labels(labels);
        }
    }

    private record OneService(PrometheusLabelSet labels, ServicePlan plan, List<OneBackend> backends) {
        MetricsWriter in(MetricsWriter out) {
            return out.sample().labels(labels);
        }
    }

    private static OneService read(
            ServicePlan plan, Map<BackendId, BackendHealth> known, BackendsReceivingTraffic proxies) {
        BackendsReceivingTraffic.Served served = proxies.served(plan);
        List<OneBackend> backends = new ArrayList<>();
        for (ServerPlan server : plan.servers()) {
            Optional<BackendHealth> found =
                    Optional.ofNullable(known.get(server.backend().id()));
            backends.add(new OneBackend(server.labels(), server, served, found));
        }
        return new OneService(plan.labels(), plan, backends);
    }

    @Override
    public void write(MetricsWriter out) {
        Map<BackendId, BackendHealth> known = health.get();
        BackendsReceivingTraffic now = proxies.get();
        Plan shown = plan.get();
        List<OneService> services = shown.services().values().stream()
                .map(service -> read(service, known, now))
                .toList();
        List<OneBackend> backends = services.stream()
                .flatMap(service -> service.backends().stream())
                .toList();
        backends(out, backends);
        services(out, services, shown.fleet().healthyCopies());
        checks(out, backends, clock.instant());
    }

    private static void backends(MetricsWriter out, List<OneBackend> backends) {
        out.gauge(
                "outrider_backend_up",
                "1 while the backend is considered healthy, and its proxy has not taken it out.");
        // An absent backend gets no series, because it is no fault and a 0 would raise an alert.
        backends.stream()
                .filter(one -> one.up() || !one.is(BackendVerdict.Status.ABSENT))
                .forEach(one -> one.in(out).is(one.up() ? 1 : 0));
        out.gauge("outrider_backend_weight", "Weight that the backend has in its proxy, 0 to 256.");
        backends.forEach(
                one -> one.in(out).is(one.served().weights(one.server()).now()));
        out.gauge(
                "outrider_backend_state",
                "1 while the backend is in the state that the label names; held means kept down for flapping,"
                        + " resting that leastconn passes it over, and absent that its node has no container for it.");
        for (OneBackend one : backends) {
            one.in(out).label("state", one.served().state(one.server()).word()).is(1);
            if (one.server().isResting() && one.served().withheld(one.server()).isEmpty()) {
                one.in(out).label("state", "resting").is(1);
            }
            for (BackendVerdict.Status special : List.of(BackendVerdict.Status.HELD, BackendVerdict.Status.ABSENT)) {
                if (one.is(special)) {
                    one.in(out).label("state", special.word()).is(1);
                }
            }
        }
        out.gauge("outrider_service_serving", "1 on each backend that gets new sessions of the service now.");
        backends.forEach(one -> one.in(out).is(one.served().serving(one.server()) ? 1 : 0));
    }

    private static void services(MetricsWriter out, List<OneService> services, Map<ServiceName, Long> passthrough) {
        out.gauge(
                "outrider_service_healthy_backends",
                "Backends of the service that are considered healthy, and that their proxy has not taken out.");
        services.forEach(service -> service.in(out)
                .is(service.backends().stream().filter(OneBackend::up).count()));
        passthrough.forEach((name, healthy) ->
                out.sample().labels(PrometheusLabelSet.ofService(name.value())).is(healthy));
        out.gauge("outrider_service_panic", "1 while too few backends are up, so all get traffic (panic mode).");
        services.forEach(service -> service.in(out).is(service.plan().panic().isPresent() ? 1 : 0));
        out.gauge("outrider_service_muted", "1 while the events of all its backends are muted.");
        services.forEach(service -> service.in(out).is(service.plan().allMuted().isPresent() ? 1 : 0));
    }

    /** Writes the series that come from checks. A backend without a check result has none. */
    private static void checks(MetricsWriter out, List<OneBackend> backends, Instant now) {
        out.counter("outrider_backend_transitions_total", "Changes of the backend's health, by new state.");
        backends.forEach(one -> one.known().map(BackendHealth::transitions).ifPresent(transitions -> {
            one.in(out).label("to", "up").is(transitions.up());
            one.in(out).label("to", "down").is(transitions.down());
        }));
        out.gauge(
                "outrider_backend_flap_penalty",
                "The backend's current flap penalty; each change of its health adds 1000.");
        backends.forEach(one -> one.known()
                .map(health -> health.flap().penalty(now))
                .filter(left -> left > 0)
                .ifPresent(left -> one.in(out).is(left)));
        out.gauge(
                "outrider_tls_certificate_expiry_seconds",
                "Seconds until the backend's certificate expires, as of its last check; negative once expired.");
        backends.forEach(one -> one.known()
                .flatMap(BackendHealth::certificateExpiry)
                .ifPresent(end -> one.in(out).is(Duration.between(now, end).toMillis() / 1e3)));
    }
}
