package org.bolabaden.outrider.health;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.DoubleSupplier;
import java.util.stream.Collectors;
import org.bolabaden.outrider.health.BackendHealth.State;
import org.bolabaden.outrider.probe.FailureReason;
import org.bolabaden.outrider.probe.ProbeListener;
import org.bolabaden.outrider.probe.ProbeResult;
import org.bolabaden.outrider.registry.Backend;
import org.bolabaden.outrider.registry.BackendId;
import org.bolabaden.outrider.registry.Check;
import org.bolabaden.outrider.registry.Configuration;
import org.bolabaden.outrider.registry.HealthRules;
import org.bolabaden.outrider.registry.NodeSettings;
import org.bolabaden.outrider.registry.ServiceName;
import org.bolabaden.outrider.registry.Stage;

/**
 * Keeps the health of every backend that the registry lists, and tells one listener of every change of a verdict.
 *
 * <p>Results arrive on the probe loop's thread, one at a time; answers of witnesses and {@link #replace} may come from
 * others, and wait for each other. Readers see each backend whole and never wait: all of them swap immutable values in a
 * concurrent map.
 */
public final class HealthTracker implements ProbeListener, Stage {
    private static final int OTHERS = 4;

    private final InstantSource clock;
    private final DoubleSupplier random;
    private final Consumer<VerdictChange> listener;
    private final ReachabilityCheck inquiry;
    private final IsolationWatch watch;
    private final Map<BackendId, BackendHealth> health = new ConcurrentHashMap<>();
    private Map<BackendId, Backend> listed = Map.of();
    // The checks that have passed, each for one backend of that service at least; and for which backends.
    private final Set<Asked> passed = new HashSet<>();
    private final Set<BackendId> passing = new HashSet<>();
    private volatile Judgement judgement;
    private volatile CheckPacing attention = CheckPacing.CLOSE;

    /**
     * The numbers that verdicts and pace follow.
     *
     * @param thresholds how much evidence a verdict needs
     * @param cadence how soon the next check comes
     * @param flap how flapping is damped; empty: it is not
     * @param guarded whether the isolation guard is on
     */
    public record Judgement(
            Thresholds thresholds, CheckInterval cadence, Optional<HealthRules.FlapDamping> flap, boolean guarded) {
        /** As the node's settings give them. */
        public static Judgement of(NodeSettings.HealthChecks settings) {
            HealthRules rules = settings.judgement();
            return new Judgement(
                    new Thresholds(settings.consecutiveFailures(), settings.recovery()),
                    new CheckInterval(settings.fastInterval(), settings.jitter(), rules.slowPace()),
                    rules.flap(),
                    rules.isolation().isPresent());
        }

        BackendHealth.Rules rules(boolean elsewhere, FailureWeight credit) {
            return new BackendHealth.Rules(thresholds, flap, guarded && elsewhere, credit);
        }
    }

    /** A check, and the service whose backends are asked by it. */
    private record Asked(ServiceName service, Check check) {
        static Asked of(Backend backend) {
            return new Asked(backend.id().service(), backend.check());
        }
    }

    /**
     * Creates an empty board.
     *
     * @param random evenly spread in 0 to 1, for the jitter
     * @param listener called on the thread that brought the news; must be quick, and must not wait for who uses the board
     * @param inquiry looks at the world outside
     */
    public HealthTracker(
            Judgement judgement,
            InstantSource clock,
            DoubleSupplier random,
            Consumer<VerdictChange> listener,
            ReachabilityCheck inquiry) {
        this.judgement = judgement;
        this.clock = clock;
        this.random = random;
        this.listener = listener;
        this.inquiry = inquiry;
        this.watch = new IsolationWatch(inquiry);
    }

    /** Makes these the backends that are judged. What is known of those that stay is kept; of new ones nothing is. */
    public synchronized void replace(List<Backend> backends) {
        Map<BackendId, Backend> next = new HashMap<>();
        for (Backend backend : backends) {
            next.put(backend.id(), backend);
            health.computeIfAbsent(backend.id(), id -> BackendHealth.unverified(clock.instant()));
        }
        passing.removeIf(id -> !isAskedAsBefore(id, next));
        listed = next;
        passed.retainAll(backends.stream().map(Asked::of).collect(Collectors.toSet()));
        health.keySet().retainAll(next.keySet());
        watch.retain(next.keySet(), clock.instant());
    }

    /**
     * Holds those for up that serve already and that no check has judged yet; a verdict stands.
     *
     * @param serving where HAProxy sends the sessions of each
     * @return whether there was one
     */
    public synchronized boolean adopt(Map<BackendId, InetAddress> serving) {
        boolean any = false;
        for (Map.Entry<BackendId, InetAddress> one : serving.entrySet()) {
            BackendHealth before = health.get(one.getKey());
            any |= before != null
                    && (before.state() instanceof State.Unverified || isInDoubt(one.getKey(), before))
                    && health.replace(one.getKey(), before, BackendHealth.adopted(clock.instant(), one.getValue()));
        }
        return any;
    }

    private boolean isAskedAsBefore(BackendId id, Map<BackendId, Backend> next) {
        Backend before = listed.get(id);
        Backend after = next.get(id);
        return before != null && after != null && before.check().equals(after.check());
    }

    /** Whether a check that has never passed is all there is against it, and it answers. */
    private boolean isInDoubt(BackendId id, BackendHealth known) {
        Backend backend = listed.get(id);
        return backend != null
                && known.state().status() == Verdict.Status.DOWN
                && known.last().filter(credit(backend)::excuses).isPresent();
    }

    private FailureWeight credit(Backend backend) {
        return new FailureWeight(passed.contains(Asked.of(backend)), Optional.of(backend.check()));
    }

    @Override
    public void configure(Configuration running) {
        configure(Judgement.of(running.settings().healthChecks()));
        replace(running.registry().backends());
    }

    /** Judges by these numbers from the next check on. */
    public synchronized void configure(Judgement next) {
        judgement = next;
        if (!next.guarded()) {
            watch.off(clock.instant());
        }
    }

    @Override
    public synchronized Duration onResult(Backend backend, ProbeResult result) {
        BackendId id = backend.id();
        BackendHealth known = health.get(id);
        Duration interval = backend.check().schedule().interval();
        if (known == null) {
            // Taken out of the registry while its check was in flight.
            return interval;
        }
        if (isOvertaken(backend, result, known)) {
            return judgement.cadence().delay(known.state(), Duration.ZERO, interval, random.getAsDouble());
        }
        Instant now = clock.instant();
        // A pass while nobody waits for a sign, which is nearly all there is, is spared the question.
        boolean matters = watch.waits() || ReachabilityEvidence.silent(result);
        boolean elsewhere = judgement.guarded() && matters && elsewhere(backend, result, known);
        if (elsewhere && watch.waits()) {
            ReachabilityEvidence.of(id.endpoint().host(), result, now).ifPresent(this::onReachable);
        }
        // A sign may have changed what was known of this very backend.
        BackendHealth before = health.getOrDefault(id, known);
        if (result.passed() && passing.add(id)) {
            passed.add(Asked.of(backend));
        }
        FailureWeight credit = result.passed() ? FailureWeight.FULL : credit(backend);
        BackendHealth after = before.after(result, now, judgement.rules(elsewhere, credit));
        put(backend, before, after);
        if (elsewhere && (after.failedWithoutEvidence() || before.failedWithoutEvidence())) {
            watch.judged(id, after, now, this::hosts);
        }
        Duration lasting = Duration.between(after.verdict().since(), now);
        double chance = random.getAsDouble();
        Duration usual = judgement.cadence().delay(after.state(), lasting, interval, chance);
        if (after.state() instanceof State.Falling
                && result.failure()
                        .filter(why -> why.kind().equals(FailureReason.Kind.REFUSED))
                        .isPresent()) {
            // No lost packet and no pause of a server looks like that.
            return Duration.ofNanos(usual.toNanos() / 2);
        }
        return after.settled()
                .flatMap(status -> attention.pace(id, status))
                .map(seldom -> judgement.cadence().seldom(seldom, usual, chance))
                .orElse(usual);
    }

    /** Whether it timed out while one that began later passed: those are no failures in a row. */
    private static boolean isOvertaken(Backend backend, ProbeResult result, BackendHealth known) {
        return result.failure().filter(FailureReason::isTimeout).isPresent()
                && known.last()
                        .filter(last -> last.passed()
                                && last.at().isAfter(result.at())
                                // A clock that was put back must not excuse all that follow.
                                && last.at()
                                        .isBefore(result.at()
                                                .plus(backend.check().schedule().timeout())))
                        .isPresent();
    }

    /** The last check that a verdict over a hanging backend needs starts when half of the one before has passed. */
    @Override
    public Optional<Duration> oneMore(Backend backend, ProbeResult failed) {
        State twoToGo = new State.Falling(judgement.thresholds().fall() - 2);
        Duration timeout = backend.check().schedule().timeout();
        Duration after = Duration.ofNanos(
                Math.max(timeout.toNanos() / 2, judgement.cadence().fast().toNanos()));
        return of(backend.id())
                .filter(known -> known.state().equals(twoToGo) && after.compareTo(timeout) < 0)
                .flatMap(known -> failed.failure())
                .filter(FailureReason::isTimeout)
                .map(any -> after);
    }

    /** Watches as closely as that says from the next check on. */
    public void setCheckPacing(CheckPacing next) {
        attention = next;
    }

    /** Another host answered: a backend's, or a witness. Any thread. */
    public synchronized void onReachable(ReachabilityEvidence sign) {
        if (!watch.waits()) {
            return;
        }
        Instant now = clock.instant();
        for (BackendId id : watch.unheard()) {
            BackendHealth before = health.get(id);
            Backend backend = listed.get(id);
            if (before != null && backend != null) {
                put(backend, before, before.heard(sign, now, judgement.rules(true, credit(backend))));
            }
        }
        watch.onReachable(sign, now, id -> {
            BackendHealth after = health.get(id);
            return after != null && after.failedWithoutEvidence();
        });
    }

    private boolean elsewhere(Backend backend, ProbeResult result, BackendHealth known) {
        return inquiry.isRemote(
                backend, result.address().map(InetSocketAddress::getAddress).or(known.verdict()::address));
    }

    private void put(Backend backend, BackendHealth before, BackendHealth after) {
        health.replace(backend.id(), after);
        if (!after.verdict().equals(before.verdict())) {
            listener.accept(new VerdictChange(backend, before.verdict(), after.verdict()));
        }
    }

    /** The hosts of all backends that are not on this machine, sorted. */
    private Collection<String> hosts() {
        Set<String> hosts = new TreeSet<>();
        listed.forEach((id, backend) -> {
            BackendHealth known = health.get(id);
            if (known != null && inquiry.isRemote(backend, known.verdict().address())) {
                hosts.add(id.endpoint().host());
            }
        });
        return hosts;
    }

    /**
     * Whom to ask whether the network works: backends on other hosts that are not silent themselves and answered last
     * time, one a host, at most {@value #OTHERS}.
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
                    && inquiry.isRemote(entry.getValue(), known.verdict().address())
                    && hosts.add(entry.getKey().endpoint().host())) {
                others.add(entry.getKey());
            }
        }
        return others;
    }

    /** Whether this node seems to be cut off; empty: it does not. */
    public Optional<Isolation> isolation() {
        return watch.isolation();
    }

    /** What is known of that backend now; empty: it is not in the registry. */
    public Optional<BackendHealth> of(BackendId backend) {
        return Optional.ofNullable(health.get(backend));
    }

    /** What is known of every backend now: a copy. */
    public Map<BackendId, BackendHealth> snapshot() {
        return Map.copyOf(health);
    }

    /** The verdicts alone, as the plan needs them: a copy. */
    public Map<BackendId, Verdict> verdicts() {
        Map<BackendId, Verdict> verdicts = new HashMap<>();
        health.forEach((id, known) -> verdicts.put(id, known.verdict()));
        return verdicts;
    }
}
