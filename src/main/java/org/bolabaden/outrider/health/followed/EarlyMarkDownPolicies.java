package org.bolabaden.outrider.health.followed;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.bolabaden.outrider.config.registry.Backend;
import org.bolabaden.outrider.config.registry.Configuration;
import org.bolabaden.outrider.config.registry.FollowedServer;
import org.bolabaden.outrider.config.registry.RegistrySection;
import org.bolabaden.outrider.config.registry.Service;
import org.bolabaden.outrider.config.registry.Stage;
import org.bolabaden.outrider.config.registry.values.BackendId;
import org.bolabaden.outrider.config.registry.values.ServiceName;
import org.bolabaden.outrider.health.probe.ProbeListener;
import org.bolabaden.outrider.health.probe.ProbeResult;
import org.bolabaden.outrider.support.observe.ResponseCounts;

/**
 * Sits before the verdicts, and keeps an {@link EarlyMarkDownPolicy} for each server that a hand-written HAProxy checks
 * itself. Thread-safe.
 *
 * <p>A check from services.yaml is the user's word too, so it waits only for a
 * {@linkplain HaproxyCheckTiming#deliberate deliberate} fall, and no longer than that takes. A server that has lost its
 * role never waits: its clients' writes fail, and no counter shows that.
 *
 * <p>In a pool that has lately refused load, every failure waits as long as HAProxy's fall takes. A removal would gain
 * little there, and the server's wait for its rise would cost clients more.
 */
public final class EarlyMarkDownPolicies implements ProbeListener, Stage {
    private final ProbeListener listener;
    private final Map<BackendId, EarlyMarkDownPolicy> policies = new HashMap<>();
    private volatile Map<BackendId, HaproxyServerReport> reports = Map.of();
    private Map<ServiceName, Service> services = Map.of();
    private volatile Set<ServiceName> refusingLoad = Set.of();
    private int fall = 1;

    public EarlyMarkDownPolicies(ProbeListener listener) {
        this.listener = listener;
    }

    @Override
    public synchronized void configure(Configuration running) {
        services = running.registry().services();
        fall = running.settings().healthChecks().consecutiveFailures();
    }

    /** Takes what HAProxy says of its servers now, and returns those that have a check in the user's file. */
    public synchronized Set<BackendId> reported(Map<BackendId, HaproxyServerReport> all) {
        reports = all;
        policies.keySet().retainAll(all.keySet());
        return all.entrySet().stream()
                .filter(entry -> entry.getValue().check().isPresent())
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    /** Takes HAProxy's counters, and returns the servers whose failed checks they have just confirmed. */
    public synchronized List<BackendId> counted(Map<BackendId, ResponseCounts> counts) {
        List<BackendId> confirmed = new ArrayList<>();
        counts.forEach((id, now) -> {
            EarlyMarkDownPolicy policy = policies.get(id);
            if (policy != null && policy.count(now)) {
                confirmed.add(id);
            }
        });
        return confirmed;
    }

    /** Takes the services whose servers have lately answered the load of another with 4xx or 5xx. */
    public void refusingLoad(Set<ServiceName> all) {
        refusingLoad = all;
    }

    /** Notes that HAProxy could not connect a client to the server. */
    public synchronized void connectionFailed(BackendId id) {
        Optional.ofNullable(policies.get(id)).ifPresent(EarlyMarkDownPolicy::connectionFailed);
    }

    @Override
    public Duration onResult(Backend backend, ProbeResult result) {
        HaproxyServerReport report = reports.get(backend.id());
        return report != null && waits(backend, result, report)
                ? backend.check().schedule().interval()
                : listener.onResult(backend, result);
    }

    private synchronized boolean waits(Backend backend, ProbeResult result, HaproxyServerReport report) {
        Service service = services.get(backend.id().service());
        if (service == null
                || service.hasSingleActiveBackend()
                || service.readsOf().isPresent()) {
            return false;
        }
        EarlyMarkDownPolicy policy = policies.computeIfAbsent(backend.id(), _ -> new EarlyMarkDownPolicy());
        boolean copied = backend.followed()
                .filter(server -> server.checking() != FollowedServer.Checking.AS_WRITTEN)
                .isPresent();
        boolean unconfirmed =
                policy.holdsBack(backend.check(), result, service.section() == RegistrySection.HTTP, fall);
        boolean needed = policy.isAtLastStep(fall) && refusingLoad.contains(service.name());
        if (!(unconfirmed || needed)
                || report.state() != HaproxyServerReport.State.UP
                || report.check().isEmpty()) {
            return false;
        }
        HaproxyCheckTiming check = report.check().orElseThrow();
        boolean early = !policy.hasFailedFor(check.maxFall(), result.at());
        return (needed && early)
                || (unconfirmed
                        && (copied || (check.deliberate() && (report.outcome().fails() || early))));
    }

    @Override
    public Optional<Duration> extraCheck(Backend backend, ProbeResult failed) {
        return listener.extraCheck(backend, failed);
    }
}
