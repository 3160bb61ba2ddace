package org.bolabaden.outrider.core.haproxy.follow;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.bolabaden.outrider.core.config.Configuration;
import org.bolabaden.outrider.core.config.Stage;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.haproxy.HaproxySyncStage;
import org.bolabaden.outrider.core.haproxy.desired.AllowedActions;
import org.bolabaden.outrider.core.haproxy.socket.ActualState;
import org.bolabaden.outrider.core.haproxy.socket.ServerRef;
import org.bolabaden.outrider.core.health.followed.HaproxyServerReport;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.DiagnosticsProvider;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.EventSink;
import org.bolabaden.outrider.support.observe.PeriodicWorker;

/**
 * Hands each reading of a hand-written HAProxy to the {@link HaproxyBackendDiscovery}, and its
 * {@linkplain HaproxyServerReport reports} to the checks. It has its own thread, because a new configuration must not
 * delay the reconcile loop's next command.
 */
public final class HaproxyDiscoveryStage implements Stage, DiagnosticsProvider {
    private static final Duration INTERVAL = Duration.ofMillis(250);
    private static final Duration COSTLY = Duration.ofMillis(10);
    private static final Duration UNTIL_WOKEN = Duration.ofMinutes(1);

    private final HaproxyBackendDiscovery discovery;
    private final HaproxySyncStage haproxy;
    private final Listeners listeners;
    private final AllowedActionsReporter actions;
    private final PeriodicWorker worker;

    private Optional<ActualState> taken = Optional.empty();
    private Map<BackendId, ServerRef> mapped = Map.of();
    private Map<BackendId, HaproxyServerReport> reported = Map.of();
    private volatile Map<BackendId, ServerRef> followed = Map.of();

    /**
     * Who is told of a reading.
     *
     * @param services is called if the services have changed, and may block
     * @param reports takes HAProxy's report of every server
     * @param actions is called if a backend's allowed actions have changed
     */
    public record Listeners(
            Consumer<ActualState> services, Consumer<Map<BackendId, HaproxyServerReport>> reports, Runnable actions) {}

    public HaproxyDiscoveryStage(
            HaproxyBackendDiscovery discovery, HaproxySyncStage haproxy, Listeners listeners, EventSink events) {
        this.discovery = discovery;
        this.haproxy = haproxy;
        this.listeners = listeners;
        this.actions = new AllowedActionsReporter(events);
        this.worker = new PeriodicWorker(
                "haproxy-follower",
                Duration.ofMinutes(2),
                INTERVAL,
                Duration.ZERO,
                this::iterate,
                bug -> events.emit(Event.error("haproxy_applier_fault").reason(bug.toString())));
        haproxy.reconcileLoop().reading().readings().onChange(worker::wake);
    }

    private Duration iterate() throws InterruptedException {
        long began = System.nanoTime();
        Optional<ActualState> now = haproxy.actual();
        Map<BackendId, ServerRef> servers = haproxy.servers();
        if (!now.equals(taken) || !servers.equals(mapped)) {
            taken = now;
            mapped = servers;
            now.ifPresent(this::take);
        }
        if (actions.report(haproxy.actions())) {
            listeners.actions().run();
        }
        // Among thousands of servers, the readings of a burst of plans share one iteration.
        long took = System.nanoTime() - began;
        if (took > COSTLY.toNanos()) {
            Thread.sleep(INTERVAL);
        }
        return UNTIL_WOKEN;
    }

    private void take(ActualState actual) {
        if (discovery.take(actual)) {
            listeners.services().accept(actual);
        }
        report(actual);
    }

    /** New servers get their reports before their first checks. */
    @Override
    public void configure(Configuration running) {
        followed = FollowedRegistry.servers(running.registry());
        discovery.lastReading().ifPresent(this::report);
    }

    private synchronized void report(ActualState actual) {
        HaproxyServerReportFactory factory = new HaproxyServerReportFactory(actual, haproxy.writtenChecks());
        Map<BackendId, ServerRef> servers = new HashMap<>(haproxy.servers());
        servers.putAll(followed);
        Map<BackendId, HaproxyServerReport> reports = new HashMap<>();
        servers.forEach((backend, server) -> factory.of(server, Optional.ofNullable(reported.get(backend)))
                .ifPresent(report -> reports.put(backend, report)));
        reported = reports;
        listeners.reports().accept(reports);
    }

    @Override
    public List<Cause> causes(Instant now) {
        return discovery.causes(now);
    }

    @Override
    public List<PeriodicWorker> workers() {
        return List.of(worker);
    }

    /**
     * Logs one line for each hand-written backend at the start, and again when its allowed actions change. Not thread-safe.
     */
    static final class AllowedActionsReporter {
        private final EventSink events;
        private Map<ServiceName, AllowedActions> reported = Map.of();

        AllowedActionsReporter(EventSink events) {
            this.events = events;
        }

        /** Returns true if any backend's actions have changed. */
        boolean report(Map<ServiceName, AllowedActions> now) {
            Map<ServiceName, AllowedActions> before = reported;
            reported = now;
            if (now.equals(before)) {
                return false;
            }
            new TreeMap<>(now).forEach((service, actions) -> {
                AllowedActions last = before.get(service);
                if (last == null || !last.summary().equals(actions.summary())) {
                    events.emit(Event.info("haproxy_backend_actions")
                            .service(service)
                            .reason(actions.summary()));
                }
            });
            return true;
        }
    }
}
