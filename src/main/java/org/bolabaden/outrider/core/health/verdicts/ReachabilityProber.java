package org.bolabaden.outrider.core.health.verdicts;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.Configuration;
import org.bolabaden.outrider.core.config.Stage;
import org.bolabaden.outrider.core.health.probe.LocalNetwork;
import org.bolabaden.outrider.core.health.probe.ProbeResult;
import org.bolabaden.outrider.core.health.probe.engine.ProbeEngine;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.EventSink;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.observe.PeriodicWorker;
import org.bolabaden.outrider.support.time.Deadline;

/**
 * Probes {@link ReachabilityTargets} and other backends to find out whether this node is cut off, and knows this
 * machine's own addresses. Its thread reads the interfaces and routes every {@link #REFRESH_INTERVAL}, and probes at
 * most once in {@link #BATCH_WINDOW}, however many requests come.
 */
public final class ReachabilityProber implements ReachabilityCheck, Stage {
    private static final Duration REFRESH_INTERVAL = Duration.ofSeconds(10);
    // The worker counts as stuck if one iteration of its loop takes longer. Normally it waits ten seconds and works for
    // milliseconds.
    private static final Duration MAX_ITERATION = Duration.ofMinutes(1);
    // Requests to ask other hosts are batched for this time. TimeoutStreak.PROMPT relies on it.
    private static final Duration BATCH_WINDOW = Duration.ofMillis(50);

    private final EventSink events;
    private final Supplier<Configuration> running;
    private final Supplier<HealthTracker> health;
    private final Supplier<ProbeEngine> engine;
    private final AtomicBoolean requested = new AtomicBoolean();
    private final PeriodicWorker worker;
    private Deadline nextRefresh = Deadline.after(REFRESH_INTERVAL);
    private volatile LocalNetwork network = LocalNetwork.UNKNOWN.readAgain();

    /** Creates the checker, which calls no supplier before the first check has failed. */
    public ReachabilityProber(
            EventSink events,
            Supplier<Configuration> running,
            Supplier<HealthTracker> health,
            Supplier<ProbeEngine> engine) {
        this.events = events;
        this.running = running;
        this.health = health;
        this.engine = engine;
        this.worker = new PeriodicWorker(
                "isolation",
                MAX_ITERATION,
                BATCH_WINDOW,
                Duration.ZERO,
                this::iterate,
                bug -> events.emit(Event.error("isolation_fault").reason(bug.toString())));
    }

    private Duration iterate() throws InterruptedException {
        if (nextRefresh.hasPassed()) {
            nextRefresh = Deadline.after(REFRESH_INTERVAL);
            network = network.readAgain();
        }
        if (requested.getAndSet(false)) {
            probeNow();
            Thread.sleep(BATCH_WINDOW);
        }
        return requested.get() ? Duration.ZERO : REFRESH_INTERVAL;
    }

    @Override
    public boolean isRemote(Backend backend, Optional<InetAddress> address) {
        return !backend.local() && address.map(network::isRemote).orElse(true);
    }

    @Override
    public List<String> witnesses() {
        return endpoints().stream().map(Endpoint::toString).toList();
    }

    private List<Endpoint> endpoints() {
        Configuration runs = running.get();
        return ReachabilityTargets.of(runs.settings(), runs.registry(), network.gateways());
    }

    @Override
    public void probe() {
        requested.set(true);
        worker.wake();
    }

    private void probeNow() {
        health.get().others().forEach(engine.get()::probeSoon);
        // A future that fails counts as no response: the engine is closing, or too many checks are waiting.
        endpoints()
                .forEach(witness -> engine.get()
                        .probeOnce(ReachabilityTargets.asBackend(witness))
                        .thenAccept(result -> answered(witness, result)));
    }

    private void answered(Endpoint witness, ProbeResult result) {
        boolean elsewhere = result.address()
                .map(InetSocketAddress::getAddress)
                .filter(network::isRemote)
                .isPresent();
        if (elsewhere) {
            ReachabilityEvidence.of(witness.toString(), result, Instant.now()).ifPresent(health.get()::onReachable);
        }
    }

    @Override
    public void isolated(SuspectedPartition isolation) {
        events.emit(Event.error("isolated").reason(isolation.reason()));
    }

    @Override
    public void ended(SuspectedPartition isolation, String why) {
        events.emit(Event.info("isolation_ended").reason(why).took(Duration.between(isolation.since(), Instant.now())));
    }

    @Override
    public List<PeriodicWorker> workers() {
        return List.of(worker);
    }
}
