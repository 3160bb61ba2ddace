package org.bolabaden.outrider.core.report.traffic;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.routes.HopHeaders;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.health.probe.FailureReason;
import org.bolabaden.outrider.core.health.probe.ProbeRequestCountExchange;
import org.bolabaden.outrider.core.health.probe.ProbeResult;
import org.bolabaden.outrider.support.observe.RequestCounts;
import org.bolabaden.outrider.support.time.Deadline;

/** Counts this node's checks: those that failed, and those that an owner's Traefik takes for clients. Never blocks. */
public final class HealthCheckCounter {
    private static final int FIRST_ERROR = 500;
    // A broken hop answers so. The owner has not counted that request, so a report of it would cancel one of its
    // clients.
    private static final Set<Integer> OF_A_GATEWAY = Set.of(502, 503, 504);

    private final Supplier<Registry> registry;
    private final ProbeRequestCountExchange exchange;
    final ProxyProbeCountSubtractor atHaproxy = new ProxyProbeCountSubtractor();
    final ProxyProbeCountSubtractor atTraefik = new ProxyProbeCountSubtractor();
    private final Map<ServiceName, Long> failures = new ConcurrentHashMap<>();

    public HealthCheckCounter(Supplier<Registry> registry, ProbeRequestCountExchange exchange) {
        this.registry = registry;
        this.exchange = exchange;
    }

    /** Takes the result of a check that was really sent. */
    public void sent(Backend backend, ProbeResult result) {
        if (backend.url().isEmpty() || !hasMetARouter(result) || !isDiscovered(backend)) {
            return;
        }
        ProbeRequestCountExchange.Checked check =
                new ProbeRequestCountExchange.Checked(backend.id().service(), result.status() >= FIRST_ERROR);
        ProbeResult.Timings took = result.timings();
        // The TCP handshake takes one round trip, which Traefik's own measure of the request does not have.
        double seconds = Math.max(0, took.total() - took.dns() - took.tls() - 2 * took.connect()) / 1e9;
        if (backend.local()) {
            exchange.madeHere(check, seconds);
        } else {
            exchange.madeAt(backend.node(), check, seconds);
        }
    }

    /**
     * Traefik also counts a request whose client has left. It does not count the response of a node without the
     * container.
     */
    private static boolean hasMetARouter(ProbeResult result) {
        return result.status() == 0
                ? result.failure()
                        .map(FailureReason::kind)
                        .filter(FailureReason.Kind.RESPONSE_TIMEOUT::equals)
                        .isPresent()
                : result.status() != HopHeaders.ABSENT;
    }

    /** Takes a request that went through one of this node's proxies, which has counted it like a client's. */
    public void probed(Backend backend, boolean byHaproxy, int status, Duration took) {
        ProbeRequestCountExchange.Checked check =
                new ProbeRequestCountExchange.Checked(backend.id().service(), status >= FIRST_ERROR);
        if (!isDiscovered(backend)) {
            (byHaproxy ? atHaproxy : atTraefik).add(backend.id().service(), check.failed());
        } else if (backend.local()) {
            exchange.madeHere(check, took.toNanos() / 1e9);
        } else if (!OF_A_GATEWAY.contains(status)) {
            exchange.madeAt(backend.node(), check, took.toNanos() / 1e9);
        }
    }

    private boolean isDiscovered(Backend backend) {
        return registry.get()
                .service(backend.id().service())
                .flatMap(Service::route)
                .isPresent();
    }

    /** Takes a result by which a backend is judged, also one that follows from a cheaper check. */
    public void judged(Backend backend, ProbeResult result) {
        if (result.failure().isPresent() && !result.failure().get().isAbsence()) {
            failures.merge(backend.id().service(), 1L, Long::sum);
        }
    }

    long failures(ServiceName service) {
        return failures.getOrDefault(service, 0L);
    }

    void keepOnly(Set<ServiceName> services) {
        failures.keySet().retainAll(services);
        atHaproxy.forgetOld();
        atTraefik.forgetOld();
    }

    /**
     * Takes the requests that Outrider has sent through one proxy out of that proxy's counts. Safe for use by several
     * threads.
     */
    static final class ProxyProbeCountSubtractor {

        // A request that no reading has shown by then was not counted, and must not cancel a client's.
        private static final Duration MAX_OWED = Duration.ofSeconds(15);

        private final Map<ServiceName, Owed> owed = new HashMap<>();

        private record Owed(long answered, long failed, Deadline deadline) {}

        synchronized void add(ServiceName service, boolean failed) {
            owed.merge(
                    service,
                    new Owed(failed ? 0 : 1, failed ? 1 : 0, Deadline.after(MAX_OWED)),
                    (old, added) -> new Owed(old.answered + added.answered, old.failed + added.failed, added.deadline));
        }

        /** Returns the clients' part of a counter's growth. */
        synchronized RequestCounts without(ServiceName service, RequestCounts grown) {
            Owed own = owed.get(service);
            if (own == null) {
                return grown;
            }
            long failed = Math.min(own.failed, Math.min(grown.responses5xx(), grown.requests()));
            long answered = Math.clamp(grown.requests() - grown.responses5xx(), 0, own.answered);
            owed.put(service, new Owed(own.answered - answered, own.failed - failed, own.deadline));
            long timed = Math.max(0, grown.timed() - answered - failed);
            return new RequestCounts(
                    grown.requests() - answered - failed,
                    timed,
                    timed == 0 ? 0 : grown.seconds() * timed / grown.timed(),
                    grown.responses5xx() - failed,
                    grown.haproxy());
        }

        synchronized void forgetOld() {
            owed.values().removeIf(own -> own.deadline.hasPassed());
        }
    }
}
