package org.bolabaden.outrider.apply.haproxy.follow;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.bolabaden.outrider.apply.haproxy.HaproxySyncStage;
import org.bolabaden.outrider.apply.haproxy.socket.ActualState;
import org.bolabaden.outrider.apply.haproxy.socket.ServerRef;
import org.bolabaden.outrider.config.registry.Configuration;
import org.bolabaden.outrider.config.registry.Stage;
import org.bolabaden.outrider.config.registry.values.BackendId;
import org.bolabaden.outrider.health.followed.HaproxyServerReport;
import org.bolabaden.outrider.support.cause.Cause;
import org.bolabaden.outrider.support.cause.DiagnosticsProvider;
import org.bolabaden.outrider.support.observe.Event;
import org.bolabaden.outrider.support.observe.EventSink;
import org.bolabaden.outrider.support.observe.PeriodicWorker;
import org.bolabaden.outrider.support.observe.TimerCoalescer;

/**
 * Hands each reading of a hand-written HAProxy to the {@link HaproxyBackendDiscovery}, and its
 * {@linkplain HaproxyServerReport reports} to the checks. It has its own thread, because a new configuration must not
 * delay the reconcile loop's next command.
 */
public final class HaproxyDiscoveryStage implements Stage, DiagnosticsProvider {
    private static final Duration PACE = Duration.ofMillis(250);

    private final HaproxyBackendDiscovery source;
    private final HaproxySyncStage haproxy;
    private final Followers followers;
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
    public record Followers(
            Consumer<ActualState> services, Consumer<Map<BackendId, HaproxyServerReport>> reports, Runnable actions) {}

    public HaproxyDiscoveryStage(
            HaproxyBackendDiscovery source, HaproxySyncStage haproxy, Followers followers, EventSink events) {
        this.source = source;
        this.haproxy = haproxy;
        this.followers = followers;
        this.actions = new AllowedActionsReporter(events);
        this.worker = new PeriodicWorker(
                "haproxy-follower",
                Duration.ofMinutes(2),
                PACE,
                Duration.ZERO,
                this::turn,
                bug -> events.emit(Event.error("haproxy_applier_fault").reason(bug.toString())));
    }

    private Duration turn() {
        Optional<ActualState> now = haproxy.actual();
        Map<BackendId, ServerRef> servers = haproxy.servers();
        if (!now.equals(taken) || !servers.equals(mapped)) {
            taken = now;
            mapped = servers;
            now.ifPresent(this::take);
        }
        if (actions.report(haproxy.actions())) {
            followers.actions().run();
        }
        return TimerCoalescer.pause(PACE);
    }

    private void take(ActualState actual) {
        if (source.take(actual)) {
            followers.services().accept(actual);
        }
        report(actual);
    }

    /** New servers get their reports before their first checks. */
    @Override
    public void configure(Configuration running) {
        followed = FollowedRegistry.servers(running.registry());
        source.lastReading().ifPresent(this::report);
    }

    private synchronized void report(ActualState actual) {
        HaproxyServerReportFactory reader = new HaproxyServerReportFactory(actual, haproxy.writtenChecks());
        Map<BackendId, ServerRef> servers = new HashMap<>(haproxy.servers());
        servers.putAll(followed);
        Map<BackendId, HaproxyServerReport> reports = new HashMap<>();
        servers.forEach((backend, server) -> reader.of(server, Optional.ofNullable(reported.get(backend)))
                .ifPresent(report -> reports.put(backend, report)));
        reported = reports;
        followers.reports().accept(reports);
    }

    @Override
    public List<Cause> causes(Instant now) {
        return source.causes(now);
    }

    @Override
    public List<PeriodicWorker> workers() {
        return List.of(worker);
    }
}
