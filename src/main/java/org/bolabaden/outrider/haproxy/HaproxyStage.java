package org.bolabaden.outrider.haproxy;

import java.io.IOException;
import java.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.bolabaden.outrider.observe.EventSink;
import org.bolabaden.outrider.observe.MetricsWriter;
import org.bolabaden.outrider.observe.ResponseCounts;
import org.bolabaden.outrider.observe.Traffic;
import org.bolabaden.outrider.observe.Worker;
import org.bolabaden.outrider.plan.Plan;
import org.bolabaden.outrider.plan.Proxies;
import org.bolabaden.outrider.registry.BackendId;
import org.bolabaden.outrider.registry.NodeSettings;
import org.bolabaden.outrider.registry.ServiceName;
import org.bolabaden.outrider.registry.Stage;
import org.bolabaden.outrider.render.Proxy;

/** What drives one running HAProxy: the applier of plans, the cutter of sessions, and the watch of its counters. */
public final class HaproxyStage implements Stage {
    private final SessionShutdown cutter;
    private final RuntimeApplier applier;
    private final PassiveChecks traffic;
    private final SessionCount sessions;
    // No other proxy is given files.
    private final boolean alone;

    /** Who wants to know what happens in HAProxy; each is called on a thread of the stage, and must be quick. */
    public record Listeners(
            ApplierListener applier,
            SwitchListener switches,
            RuntimeApplier.FirstMeeting meeting,
            BiConsumer<BackendId, PassiveCheckSignal> suspicions) {}

    private HaproxyStage(String socket, NodeSettings settings, EventSink events, Listeners listeners) {
        List<NodeSettings.Template> ours = settings.templates().stream()
                .filter(template -> Proxy.of(template) == Proxy.HAPROXY)
                .toList();
        alone = ours.size() == settings.templates().size();
        Optional<MasterSocket> master = settings.haproxy()
                .masterSocket()
                .map(address -> new MasterSocket(address, RuntimeSocket.DEFAULT_DEADLINE));
        RuntimeSocket runtime = new RuntimeSocket(socket);
        cutter = new SessionShutdown(runtime, master, events, listeners.switches(), Clock.systemUTC(), Ticker.SYSTEM);
        applier = new RuntimeApplier(
                runtime,
                new ConfigurationFiles(
                        settings.haproxy().config(),
                        ours.stream().map(NodeSettings.Template::output).toList()),
                events,
                listeners.applier(),
                listeners.meeting(),
                cutter,
                Ticker.SYSTEM);
        traffic = new PassiveChecks(runtime, applier, listeners.suspicions(), events);
        sessions = new SessionCount(runtime, master, applier);
    }

    /** The stage; empty: no socket is configured. {@link #start()} begins the work. */
    public static Optional<HaproxyStage> of(NodeSettings settings, EventSink events, Listeners listeners) {
        return settings.haproxy().socket().map(socket -> new HaproxyStage(socket, settings, events, listeners));
    }

    /** Has a backend checked at once when users' requests meet errors there; begins later and ends sooner than the rest. */
    public Stage passiveChecks() {
        return traffic;
    }

    /** What carries plans out, and proves reloads. */
    public RuntimeApplier applier() {
        return applier;
    }

    /** What HAProxy was when last read; empty: it does not answer. */
    public Optional<ActualState> actual() {
        return applier.actual();
    }

    /** Whether it was asked, and does not answer. */
    public boolean isSilent() {
        return applier.isSilent();
    }

    /** What its worker has counted of those services, as far as it has them. */
    public Map<String, Traffic> traffic(Set<ServiceName> services) {
        Map<String, Traffic> all = new HashMap<>();
        applier.statistics()
                .ifPresent(read -> services.forEach(
                        service -> read.of(service).ifPresent(totals -> all.put(service.value(), totals.traffic()))));
        return all;
    }

    /** What became of each backend's HTTP requests, at the last reading; empty: HAProxy did not answer. */
    public Optional<Map<BackendId, ResponseCounts>> responses() {
        return traffic.responses();
    }

    /** Who gets new sessions from it. */
    public Proxies proxies() {
        return applier.proxies(alone);
    }

    /**
     * What the server of each of these has to do at this moment.
     *
     * @throws IOException when HAProxy does not answer
     */
    public Map<BackendId, SessionCount.Busy> busy(Set<BackendId> backends) throws IOException {
        return sessions.read(backends);
    }

    /** What HAProxy counts of the traffic of that plan's services. */
    public MetricsWriter.Source series(Supplier<Plan> plan) {
        return new TrafficMetrics(applier::statistics, plan, System::nanoTime);
    }

    @Override
    public void close() {
        applier.close();
        cutter.close();
    }

    @Override
    public List<Worker> workers() {
        return Stream.of(cutter, applier)
                .flatMap(stage -> stage.workers().stream())
                .toList();
    }
}
