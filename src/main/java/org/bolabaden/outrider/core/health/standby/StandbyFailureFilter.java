package org.bolabaden.outrider.core.health.standby;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.Configuration;
import org.bolabaden.outrider.core.config.RoleChecks;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.Stage;
import org.bolabaden.outrider.core.config.checks.HealthCheckDefinition;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.health.followed.HaproxyServerReport;
import org.bolabaden.outrider.core.health.probe.FailureReason;
import org.bolabaden.outrider.core.health.probe.ProbeListener;
import org.bolabaden.outrider.core.health.probe.ProbeResult;
import org.bolabaden.outrider.core.health.verdicts.BackendHealth;

/**
 * Sits before the verdicts, and turns the failed check of a standby into an absence, which is no fault. Thread-safe.
 *
 * <p>Patroni declines in the same way when its PostgreSQL is dead, so the port of such a standby is tried too.
 */
public final class StandbyFailureFilter implements ProbeListener, Stage {
    private static final Duration PORT_PAUSE = Duration.ofSeconds(5);

    private final Function<BackendId, Optional<BackendHealth>> health;
    private final Function<Backend, CompletionStage<ProbeResult>> prober;
    private final ProbeListener listener;
    private final PrimaryStandbyServiceDetector detector = new PrimaryStandbyServiceDetector();
    private final Map<BackendId, Instant> portTriedAt = new HashMap<>();
    private final Set<BackendId> portClosed = ConcurrentHashMap.newKeySet();
    private volatile Map<BackendId, HaproxyServerReport> reports = Map.of();
    private Map<ServiceName, Service> services = Map.of();
    private int fall = 1;

    /**
     * Creates a filter that knows no service yet.
     *
     * @param prober makes one check beside the schedule
     */
    public StandbyFailureFilter(
            Function<BackendId, Optional<BackendHealth>> health,
            Function<Backend, CompletionStage<ProbeResult>> prober,
            ProbeListener listener) {
        this.health = health;
        this.prober = prober;
        this.listener = listener;
    }

    @Override
    public synchronized void configure(Configuration running) {
        fall = running.settings().healthChecks().consecutiveFailures();
        services = running.registry().services().values().stream()
                .filter(service -> service.backends().size() > 1
                        && (!service.hasSingleActiveBackend()
                                || service.firstListed().isPresent())
                        && service.readsOf().isEmpty()
                        && service.route().isEmpty())
                .collect(Collectors.toMap(Service::name, service -> service));
        portTriedAt.clear();
        portClosed.removeIf(id -> health.apply(id).isEmpty());
    }

    /** Takes what HAProxy says of its servers now. */
    public synchronized void reported(Map<BackendId, HaproxyServerReport> all, Instant now) {
        reports = all;
        detector.observe(services.values(), all, now);
    }

    @Override
    public Duration onResult(Backend backend, ProbeResult result) {
        HaproxyServerReport report = reports.get(backend.id());
        Optional<FailureReason> other = result.passed() && (report == null || !report.declines())
                ? Optional.empty()
                : review(backend, result, Optional.ofNullable(report));
        if (other.isEmpty()) {
            return listener.onResult(backend, result);
        }
        Duration delay = listener.onResult(backend, result.failing(other.get()));
        Duration interval = backend.check().schedule().interval();
        if (other.get().equals(FailureReason.STANDBY_IN_HAPROXY)) {
            // Only HAProxy's check lets this server in, and its report of a promotion starts a check at once.
            return interval;
        }
        // A promotion is to be seen as soon as a recovery.
        return other.get().isStandby() ? interval.dividedBy(2) : delay;
    }

    private synchronized Optional<FailureReason> review(
            Backend backend, ProbeResult result, Optional<HaproxyServerReport> report) {
        return Optional.ofNullable(services.get(backend.id().service()))
                .flatMap(service -> standby(service, backend, result, report))
                .map(reason ->
                        DatabaseRoleCheckRecognizer.isPostgres(backend, report) && isPortClosed(backend, result.at())
                                ? new FailureReason(FailureReason.Kind.REFUSED)
                                : reason);
    }

    private Optional<FailureReason> standby(
            Service service, Backend backend, ProbeResult result, Optional<HaproxyServerReport> report) {
        boolean passesOurs = result.failure()
                .filter(reason -> !reason.kind().equals(FailureReason.Kind.HAPROXY))
                .isEmpty();
        boolean aboutHealth = DatabaseRoleCheckRecognizer.asksForHealth(backend.check()) && !result.passed();
        if (!RoleChecks.choosesByRole(service)
                .orElseGet(() -> !aboutHealth
                        && report.filter(reported -> detector.asksRole(backend, reported))
                                .isPresent())) {
            return Optional.empty();
        }
        boolean declinesOurs = DatabaseRoleCheckRecognizer.declines(backend.check(), result);
        if (report.filter(HaproxyServerReport::declines).isPresent()
                && (declinesOurs
                        || (passesOurs && !DatabaseRoleCheckRecognizer.isSealedVault(backend.check(), result)))) {
            return Optional.of(FailureReason.STANDBY_IN_HAPROXY);
        }
        return declinesOurs && !passesOurs && mayGoOut(service, backend)
                ? Optional.of(FailureReason.STANDBY)
                : Optional.empty();
    }

    /**
     * An absence acts at once, so a serving backend first gets its usual tries. A check that has never passed takes no
     * backend out.
     */
    private boolean mayGoOut(Service service, Backend backend) {
        BackendHealth known = health.apply(backend.id()).orElse(null);
        if (known == null || !known.verdict().alive()) {
            return true;
        }
        int failures = known.state() instanceof BackendHealth.State.Falling falling ? falling.failures() : 0;
        return failures + 1 >= fall
                && service.backends().stream()
                        .flatMap(other -> health.apply(other.id()).stream())
                        .anyMatch(otherHealth -> otherHealth.verdict().alive()
                                && !otherHealth.verdict().adopted());
    }

    private boolean isPortClosed(Backend backend, Instant now) {
        BackendId id = backend.id();
        if (Duration.between(portTriedAt.getOrDefault(id, Instant.MIN), now)
                        .abs()
                        .compareTo(PORT_PAUSE)
                >= 0) {
            portTriedAt.put(id, now);
            var _ = prober.apply(backend.with(
                            new HealthCheckDefinition.Tcp(backend.check().schedule())))
                    .thenAccept(port -> {
                        if (port.failure()
                                .filter(reason -> reason.kind().equals(FailureReason.Kind.REFUSED))
                                .isPresent()) {
                            portClosed.add(id);
                        } else {
                            portClosed.remove(id);
                        }
                    });
        }
        return portClosed.contains(id);
    }

    @Override
    public Optional<Duration> extraCheck(Backend backend, ProbeResult failed) {
        return listener.extraCheck(backend, failed);
    }
}
