package org.bolabaden.outrider.core.health.followed;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.Configuration;
import org.bolabaden.outrider.core.config.FollowedServer;
import org.bolabaden.outrider.core.config.RegistrySection;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.Stage;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.health.probe.FailureReason;
import org.bolabaden.outrider.core.health.probe.ProbeListener;
import org.bolabaden.outrider.core.health.probe.ProbeResult;
import org.bolabaden.outrider.support.observe.ResponseCounts;

/**
 * Sits before the verdicts, and keeps an {@link EarlyMarkDownPolicy} for each server that a hand-written HAProxy checks
 * itself. Thread-safe.
 *
 * <p>A check from services.yaml is the user's word too, so it waits only for a
 * {@linkplain HaproxyCheckTiming#deliberate deliberate} fall, and no longer than that takes. A server that has lost its
 * role never waits: its clients' writes fail, and no counter shows that.
 *
 * <p>The pool is judged before the server. While most of its servers fail, as without their database, a removal would
 * only overrun the last one at the recovery, so the pool is left to HAProxy. A server that still accepts connections is
 * therefore not judged until the others have been checked.
 *
 * <p>In a pool that has lately refused load, every failure waits as long as HAProxy's fall takes. A removal would gain
 * little there, and the server's wait for its rise would cost clients more.
 */
public final class EarlyMarkDownPolicies implements ProbeListener, Stage {
    // A verdict waits for the other servers' checks no longer than this.
    private static final Duration FOR_THE_OTHERS = Duration.ofSeconds(2);
    private static final Duration AGAIN = Duration.ofMillis(250);
    // The servers recover one by one, each within an interval of its check and this time.
    private static final Duration RECOVERY = Duration.ofSeconds(2);

    private final ProbeListener listener;
    private final Consumer<BackendId> checkSoon;
    private final Map<ServiceName, Instant> sharedUntil = new ConcurrentHashMap<>();
    private final Map<BackendId, EarlyMarkDownPolicy> policies = new HashMap<>();
    private volatile Map<BackendId, HaproxyServerReport> reports = Map.of();
    private Map<ServiceName, Service> services = Map.of();
    private volatile Set<ServiceName> refusingLoad = Set.of();
    private int fall = 1;

    /** Creates the stage, which has a backend checked through {@code checkSoon}. That must not block. */
    public EarlyMarkDownPolicies(ProbeListener listener, Consumer<BackendId> checkSoon) {
        this.checkSoon = checkSoon;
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
        sharedUntil.keySet().retainAll(services.keySet());
        return all.entrySet().stream()
                .filter(entry -> entry.getValue().check().isPresent())
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    /** Takes HAProxy's counters, and returns the servers that should be checked now. */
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

    /** Returns the services most of whose servers fail, or have just failed. */
    public Set<ServiceName> sharingAFault() {
        return Set.copyOf(sharedUntil.keySet());
    }

    /** Notes that HAProxy could not connect a client to the server. */
    public synchronized void connectionFailed(BackendId id) {
        Optional.ofNullable(policies.get(id)).ifPresent(EarlyMarkDownPolicy::connectionFailed);
    }

    @Override
    public Duration onResult(Backend backend, ProbeResult result) {
        HaproxyServerReport report = reports.get(backend.id());
        List<BackendId> unasked = new ArrayList<>();
        Optional<Duration> wait = report == null ? Optional.empty() : waits(backend, result, report, unasked);
        unasked.forEach(checkSoon);
        return wait.orElseGet(() -> listener.onResult(backend, result));
    }

    /** Returns the time until the next check if the result does not count yet, and collects the servers to check now. */
    private synchronized Optional<Duration> waits(
            Backend backend, ProbeResult result, HaproxyServerReport report, List<BackendId> unasked) {
        Service service = services.get(backend.id().service());
        if (service == null
                || service.hasSingleActiveBackend()
                || service.readsOf().isPresent()) {
            return Optional.empty();
        }
        EarlyMarkDownPolicy policy = policies.computeIfAbsent(backend.id(), _ -> new EarlyMarkDownPolicy());
        boolean first = !policy.fails();
        boolean copied = backend.followed()
                .filter(server -> server.checking() != FollowedServer.Checking.AS_WRITTEN)
                .isPresent();
        boolean unconfirmed =
                policy.holdsBack(backend.check(), result, service.section() == RegistrySection.HTTP, fall);
        boolean needed = policy.isAtLastStep(fall) && refusingLoad.contains(service.name());
        Duration interval = backend.check().schedule().interval();
        sharedUntil.computeIfPresent(service.name(), (_, until) -> result.at().isAfter(until) ? null : until);
        if (result.passed()
                || report.state() != HaproxyServerReport.State.UP
                || report.check().isEmpty()) {
            return Optional.empty();
        }
        PoolChecks others = PoolChecks.of(othersInUse(service, backend), policy.failingSince());
        if (others.shareTheFault()) {
            sharedUntil.put(service.name(), result.at().plus(interval).plus(RECOVERY));
        }
        boolean connects =
                result.failure().filter(FailureReason::isOfConnecting).isEmpty();
        if (first && connects) {
            unasked.addAll(others.unasked());
        }
        HaproxyCheckTiming check = report.check().orElseThrow();
        boolean early = !policy.hasFailedFor(check.maxFall(), result.at());
        if ((needed && early)
                || (unconfirmed
                        && (copied || (check.deliberate() && (report.outcome().fails() || early))))) {
            return Optional.of(interval);
        }
        return Optional.of(AGAIN)
                .filter(_ -> connects
                        && policy.isAtLastStep(fall)
                        && others.areUndecided()
                        && !policy.hasFailedFor(FOR_THE_OTHERS, result.at()));
    }

    private Map<BackendId, EarlyMarkDownPolicy> othersInUse(Service service, Backend failed) {
        Map<BackendId, HaproxyServerReport> now = reports;
        Map<BackendId, EarlyMarkDownPolicy> others = new HashMap<>();
        for (Backend other : service.backends()) {
            HaproxyServerReport report = now.get(other.id());
            EarlyMarkDownPolicy policy = policies.get(other.id());
            if (!other.id().equals(failed.id())
                    && !other.isBackup()
                    && policy != null
                    && report != null
                    && report.state() == HaproxyServerReport.State.UP) {
                others.put(other.id(), policy);
            }
        }
        return others;
    }

    @Override
    public Optional<Duration> extraCheck(Backend backend, ProbeResult failed) {
        return listener.extraCheck(backend, failed);
    }

    /**
     * What the checks of a pool's other servers say, when one server has failed its own. Pure.
     *
     * @param unasked those that have had no check since that server began to fail
     */
    record PoolChecks(int failing, int passing, List<BackendId> unasked) {
        static PoolChecks of(Map<BackendId, EarlyMarkDownPolicy> others, Instant since) {
            List<BackendId> unasked = new ArrayList<>();
            int failing = 0;
            for (Map.Entry<BackendId, EarlyMarkDownPolicy> other : others.entrySet()) {
                if (other.getValue().fails()) {
                    failing++;
                } else if (!other.getValue().hasPassedSince(since)) {
                    unasked.add(other.getKey());
                }
            }
            return new PoolChecks(failing, others.size() - failing - unasked.size(), unasked);
        }

        /** Returns true if most of them fail too, so that the fault lies in something that they share. */
        boolean shareTheFault() {
            return failing > passing + unasked.size();
        }

        /** Returns true if their next checks will tell whether they share the fault. */
        boolean areUndecided() {
            return !shareTheFault() && failing + unasked.size() > passing;
        }
    }
}
