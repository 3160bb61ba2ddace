package org.bolabaden.outrider.core.health.verdicts;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.DoubleSupplier;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.Configuration;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.Stage;
import org.bolabaden.outrider.core.config.checks.HealthCheckDefinition;
import org.bolabaden.outrider.core.config.settings.HealthCheckDampingSettings;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.health.probe.FailureReason;
import org.bolabaden.outrider.core.health.probe.ProbeListener;
import org.bolabaden.outrider.core.health.probe.ProbeResult;
import org.bolabaden.outrider.core.health.verdicts.BackendHealth.State;
import org.bolabaden.outrider.support.observe.MemoizedResult;
import org.bolabaden.outrider.support.observe.Trigger;

/**
 * Keeps the health of every backend that the registry lists, and tells one listener of every change of a verdict.
 *
 * <p>Results arrive on the probe loop's thread, one at a time; responses of witnesses and {@link #replace} may come
 * from others, and wait for each other. Readers see each backend whole and never wait: all of them swap immutable
 * values in a concurrent map.
 */
public final class HealthTracker implements ProbeListener, Stage {
    private static final int OTHERS = 4;

    private final InstantSource clock;
    private final DoubleSupplier random;
    private final Consumer<BackendVerdictChange> listener;
    private final ReachabilityCheck reachability;
    private final ReducedCheckFrequencyPolicy pacing;
    private final NodeIsolationDetector isolationDetector;
    private final BusyBackendDetector busyDetector;
    private final Map<BackendId, BackendHealth> health = new ConcurrentHashMap<>();
    // The count rises after each write that may have changed a status.
    private final AtomicLong statusChanges = new AtomicLong();
    private final MemoizedResult<AllBackendsHealthSummary> summary = new MemoizedResult<>();
    private Map<BackendId, Backend> listed = Map.of();
    // The checks that have passed for at least one backend of their service, and the backends for which they passed.
    private final Set<ServiceCheck> passed = new HashSet<>();
    private final Set<BackendId> passing = new HashSet<>();
    private volatile Settings settings;
    private volatile boolean flapWritten;
    private volatile Set<BackendId> checkedByUsersHaproxy = Set.of();

    /**
     * The settings by which verdicts are made and checks are paced.
     *
     * @param thresholds how many checks in a row change a verdict
     * @param interval how soon the next check comes
     * @param flap how flapping is damped; empty if it is not
     * @param isolationGuard whether the isolation guard is on
     */
    public record Settings(
            RiseFallThresholds thresholds,
            CheckInterval interval,
            Optional<HealthCheckDampingSettings.FlapDamping> flap,
            boolean isolationGuard) {
        public static Settings of(NodeSettings.HealthChecks healthChecks) {
            HealthCheckDampingSettings rules = healthChecks.damping();
            return new Settings(
                    new RiseFallThresholds(healthChecks.consecutiveFailures(), healthChecks.recovery()),
                    new CheckInterval(healthChecks.fastInterval(), healthChecks.jitter(), rules.slowPace()),
                    rules.flap(),
                    rules.isolation().isPresent());
        }
    }

    /** A check, and the service whose backends it checks. */
    private record ServiceCheck(ServiceName service, HealthCheckDefinition check) {
        static ServiceCheck of(Backend backend) {
            return new ServiceCheck(backend.id().service(), backend.check());
        }
    }

    /**
     * Creates a tracker without backends.
     *
     * @param random supplies uniform numbers from 0 to 1, for the jitter
     * @param listener is called on the thread that brought the result; must be quick, and must not wait for other users
     *     of the tracker
     * @param reachability finds out whether other hosts can be reached
     */
    public HealthTracker(
            Settings settings,
            InstantSource clock,
            DoubleSupplier random,
            Consumer<BackendVerdictChange> listener,
            ReachabilityCheck reachability,
            ReducedCheckFrequencyPolicy pacing,
            BusyBackendProber prober) {
        this.settings = settings;
        this.clock = clock;
        this.random = random;
        this.listener = listener;
        this.reachability = reachability;
        this.pacing = pacing;
        this.busyDetector = new BusyBackendDetector(prober, clock, health);
        this.isolationDetector = new NodeIsolationDetector(reachability);
    }

    /** Sets the backends that are judged. Those that stay keep their health; new ones start unverified. */
    public void replace(List<Backend> backends) {
        replace(backends, Set.of());
    }

    private synchronized void replace(List<Backend> backends, Set<ServiceName> unpooled) {
        Map<BackendId, Backend> next = new HashMap<>();
        for (Backend backend : backends) {
            next.put(backend.id(), backend);
            health.computeIfAbsent(backend.id(), id -> BackendHealth.unverified(clock.instant()));
        }
        passing.removeIf(id -> !isCheckedAsBefore(id, next));
        if (!listed.keySet().stream().allMatch(id -> isCheckedAsBefore(id, next))) {
            passed.retainAll(backends.stream().map(ServiceCheck::of).collect(Collectors.toSet()));
        }
        listed = next;
        health.keySet().retainAll(next.keySet());
        statusChanges.incrementAndGet();
        busyDetector.replace(backends, unpooled);
        isolationDetector.retain(next.keySet(), clock.instant());
    }

    /**
     * Marks backends as up that already serve, unless a trustworthy check has judged them.
     *
     * @param serving where HAProxy sends each backend's sessions
     * @return true if any backend was adopted
     */
    public synchronized boolean adopt(Map<BackendId, InetAddress> serving) {
        boolean any = false;
        for (Map.Entry<BackendId, InetAddress> entry : serving.entrySet()) {
            BackendHealth before = health.get(entry.getKey());
            any |= before != null
                    && (before.state() instanceof State.Unverified || isInDoubt(entry.getKey(), before))
                    && health.replace(entry.getKey(), before, BackendHealth.adopted(clock.instant(), entry.getValue()));
        }
        statusChanges.incrementAndGet();
        return any;
    }

    private boolean isCheckedAsBefore(BackendId id, Map<BackendId, Backend> next) {
        Backend before = listed.get(id);
        Backend after = next.get(id);
        return before != null && after != null && before.check().equals(after.check());
    }

    /** Returns true if the backend answers, and is down only by a check that has never passed. */
    private boolean isInDoubt(BackendId id, BackendHealth health) {
        Backend backend = listed.get(id);
        return backend != null
                && health.state().status() == BackendVerdict.Status.DOWN
                && health.last().filter(failurePolicy(backend)::excuses).isPresent();
    }

    private NeverPassedCheckPolicy failurePolicy(Backend backend) {
        return new NeverPassedCheckPolicy(passed.contains(ServiceCheck.of(backend)), Optional.of(backend.check()));
    }

    /** In a hand-written haproxy.cfg, {@code fall} and {@code rise} are the damping that the user has chosen. */
    private BackendHealth.Rules rules(Backend backend, boolean elsewhere, NeverPassedCheckPolicy policy) {
        boolean damped = flapWritten || (backend.followed().isEmpty() && !checkedByUsersHaproxy.contains(backend.id()));
        return new BackendHealth.Rules(
                settings.thresholds(),
                damped ? settings.flap() : Optional.empty(),
                settings.isolationGuard() && elsewhere,
                policy);
    }

    /** Sets the backends that have a health check in a hand-written haproxy.cfg. */
    public void checkedByUsersHaproxy(Set<BackendId> backends) {
        checkedByUsersHaproxy = backends;
    }

    @Override
    public void configure(Configuration running) {
        flapWritten = running.settings().healthChecks().damping().flapWritten();
        configure(Settings.of(running.settings().healthChecks()));
        replace(
                running.registry().backends(),
                running.registry().services().values().stream()
                        .filter(service -> service.hasSingleActiveBackend()
                                || service.copyPolicy().takesTurns())
                        .map(Service::name)
                        .collect(Collectors.toSet()));
    }

    /** Uses these settings for verdicts from the next check on. */
    public synchronized void configure(Settings next) {
        settings = next;
        if (!next.isolationGuard()) {
            isolationDetector.off(clock.instant());
        }
    }

    @Override
    public synchronized Duration onResult(Backend backend, ProbeResult result) {
        BackendId id = backend.id();
        BackendHealth known = health.get(id);
        Duration interval = backend.check().schedule().interval();
        if (known == null) {
            // The backend left the registry while its check was running.
            return interval;
        }
        if (isOvertaken(backend, result, known)) {
            return settings.interval().delay(known.state(), Duration.ZERO, interval, random.getAsDouble());
        }
        Instant now = clock.instant();
        // Whether the backend is remote matters only while some backend does not answer, so nearly all results skip
        // that lookup.
        boolean matters = isolationDetector.waits() || ReachabilityEvidence.silent(result);
        boolean elsewhere = settings.isolationGuard() && matters && elsewhere(backend, result, known);
        if (elsewhere && isolationDetector.waits()) {
            ReachabilityEvidence.of(id.endpoint().host(), result, now).ifPresent(this::onReachable);
        }
        // The evidence just recorded may have changed this very backend's health, so it is read again.
        BackendHealth before = elsewhere ? health.getOrDefault(id, known) : known;
        if (result.passed() && passing.size() < listed.size() && passing.add(id)) {
            passed.add(ServiceCheck.of(backend));
        }
        NeverPassedCheckPolicy policy = result.passed() ? NeverPassedCheckPolicy.FULL : failurePolicy(backend);
        BackendHealth after = busyDetector.review(
                backend, before, before.after(result, now, rules(backend, elsewhere, policy)), result, now);
        put(backend, before, after);
        if (elsewhere && (after.failedWithoutEvidence() || before.failedWithoutEvidence())) {
            isolationDetector.judged(id, after, now, this::hosts);
        }
        boolean up = after.state() instanceof State.Up;
        Duration lasting = up ? Duration.ZERO : Duration.between(after.verdict().since(), now);
        double chance = random.getAsDouble();
        Duration own = settings.interval().delay(after.state(), lasting, interval, chance);
        Duration usual = up ? settings.interval().shared(own, result.at(), interval, listed.size()) : own;
        if (after.state() instanceof State.Falling
                && result.failure()
                        .filter(reason -> reason.kind().equals(FailureReason.Kind.REFUSED))
                        .isPresent()) {
            // A refusal cannot come from a lost packet or a server's pause, so it is confirmed twice as fast.
            return Duration.ofNanos(usual.toNanos() / 2);
        }
        return after.settled()
                .flatMap(status -> pacing.pace(id, status))
                .map(seldom -> settings.interval().seldom(seldom, usual, chance))
                .orElse(usual);
    }

    /** Returns true if the check timed out while a later one passed, so that it is not a failure in a row. */
    private static boolean isOvertaken(Backend backend, ProbeResult result, BackendHealth health) {
        return result.failure().filter(FailureReason::isTimeout).isPresent()
                && health.last()
                        .filter(last -> last.passed()
                                && last.at().isAfter(result.at())
                                // Ignore the timeout only if the passing check began while the failed one was running.
                                // Otherwise all timeouts would be ignored after the clock was set back.
                                && last.at()
                                        .isBefore(result.at()
                                                .plus(backend.check().schedule().timeout())))
                        .isPresent();
    }

    /**
     * Returns the delay of an extra, overlapping check for a backend that timed out and is two failures from going
     * down. The last check then starts about halfway through the one before, which takes a hanging backend out sooner.
     */
    @Override
    public Optional<Duration> extraCheck(Backend backend, ProbeResult failed) {
        State twoToGo = new State.Falling(settings.thresholds().fall() - 2);
        Duration timeout = backend.check().schedule().timeout();
        Duration after = Duration.ofNanos(
                Math.max(timeout.toNanos() / 2, settings.interval().fast().toNanos()));
        return of(backend.id())
                .filter(health -> health.state().equals(twoToGo) && after.compareTo(timeout) < 0)
                .flatMap(health -> failed.failure())
                .filter(FailureReason::isTimeout)
                .map(any -> after);
    }

    /**
     * Records that the backend has answered a client at some time after the given one. Any thread may call it, and none
     * waits.
     */
    public void answeredClient(BackendId backend, Instant after) {
        busyDetector.answered(backend, after);
    }

    /** Returns the backends that serve although their checks time out. */
    public Set<BackendId> busy() {
        return busyDetector.busy();
    }

    /** Records that another host answered, a backend or a witness. Any thread may call it. */
    public synchronized void onReachable(ReachabilityEvidence evidence) {
        if (!isolationDetector.waits()) {
            return;
        }
        Instant now = clock.instant();
        for (BackendId id : isolationDetector.unheard()) {
            BackendHealth before = health.get(id);
            Backend backend = listed.get(id);
            if (before != null && backend != null) {
                put(backend, before, before.afterEvidence(evidence, now, rules(backend, true, failurePolicy(backend))));
            }
        }
        isolationDetector.onReachable(evidence, now, id -> {
            BackendHealth after = health.get(id);
            return after != null && after.failedWithoutEvidence();
        });
    }

    private boolean elsewhere(Backend backend, ProbeResult result, BackendHealth health) {
        return reachability.isRemote(
                backend, result.address().map(InetSocketAddress::getAddress).or(health.verdict()::address));
    }

    private void put(Backend backend, BackendHealth before, BackendHealth after) {
        health.replace(backend.id(), after);
        if (!after.verdict().equals(before.verdict())) {
            statusChanges.incrementAndGet();
            listener.accept(new BackendVerdictChange(backend, before.verdict(), after.verdict()));
        }
    }

    /** The hosts of all backends that are not on this machine, sorted. */
    private Collection<String> hosts() {
        Set<String> hosts = new TreeSet<>();
        listed.forEach((id, backend) -> {
            BackendHealth known = health.get(id);
            if (known != null && reachability.isRemote(backend, known.verdict().address())) {
                hosts.add(id.endpoint().host());
            }
        });
        return hosts;
    }

    /**
     * Returns up to {@value #OTHERS} backends to check as a test of the network: each on another remote host, and each
     * having answered its last check.
     */
    public synchronized List<BackendId> others() {
        Set<String> hosts = new HashSet<>();
        List<BackendId> others = new ArrayList<>();
        for (Map.Entry<BackendId, Backend> entry : listed.entrySet()) {
            BackendHealth known = health.get(entry.getKey());
            if (others.size() < OTHERS
                    && known != null
                    && known.last()
                            .filter(last -> !ReachabilityEvidence.silent(last))
                            .isPresent()
                    && reachability.isRemote(entry.getValue(), known.verdict().address())
                    && hosts.add(entry.getKey().endpoint().host())) {
                others.add(entry.getKey());
            }
        }
        return others;
    }

    /** Returns the isolation if this node seems to be cut off, else empty. */
    public Optional<SuspectedPartition> isolation() {
        return isolationDetector.isolation();
    }

    /** Returns the backend's present health, or empty if it is not in the registry. */
    public Optional<BackendHealth> of(BackendId backend) {
        return Optional.ofNullable(health.get(backend));
    }

    /** Returns a copy of every backend's present health. */
    public Map<BackendId, BackendHealth> snapshot() {
        // Map.copyOf would probe linearly, which is slow for the neighbouring hash codes of numbered names.
        return Collections.unmodifiableMap(new HashMap<>(health));
    }

    /** Returns a copy of the health of these backends. */
    public Map<BackendId, BackendHealth> snapshot(List<Backend> backends) {
        Map<BackendId, BackendHealth> some = new HashMap<>();
        backends.forEach(backend -> of(backend.id()).ifPresent(known -> some.put(backend.id(), known)));
        return some;
    }

    /** Returns which of the registry's backends are not up. It walks through them only after a change. */
    public AllBackendsHealthSummary summary(Registry registry) {
        return summary.of(List.of(registry, statusChanges.get()), () -> AllBackendsHealthSummary.of(registry, health));
    }

    /** Returns a copy of every backend's verdict. */
    public Map<BackendId, BackendVerdict> verdicts() {
        Map<BackendId, BackendVerdict> verdicts = new HashMap<>();
        health.forEach((id, health) -> verdicts.put(id, health.verdict()));
        return verdicts;
    }

    public Trigger busyChanges() {
        return busyDetector.changes();
    }
}
