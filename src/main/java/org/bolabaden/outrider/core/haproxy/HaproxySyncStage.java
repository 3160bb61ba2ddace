package org.bolabaden.outrider.core.haproxy;

import java.io.IOException;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.BackendAction;
import org.bolabaden.outrider.core.config.RegistrySection;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.Stage;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.settings.ProxyKind;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.haproxy.desired.AllowedActions;
import org.bolabaden.outrider.core.haproxy.desired.HaproxyCheckTimings;
import org.bolabaden.outrider.core.haproxy.desired.HaproxyConfigLocator;
import org.bolabaden.outrider.core.haproxy.desired.HaproxyProcessTree;
import org.bolabaden.outrider.core.haproxy.sessions.BackendSessionCounter;
import org.bolabaden.outrider.core.haproxy.sessions.MasterSocketLocator;
import org.bolabaden.outrider.core.haproxy.sessions.NonPrimarySessionCloser;
import org.bolabaden.outrider.core.haproxy.sessions.OldWorkerSessionLimitEnforcer;
import org.bolabaden.outrider.core.haproxy.sessions.PrimarySwitchListener;
import org.bolabaden.outrider.core.haproxy.socket.ActualState;
import org.bolabaden.outrider.core.haproxy.socket.MasterSocket;
import org.bolabaden.outrider.core.haproxy.socket.RuntimeSocket;
import org.bolabaden.outrider.core.haproxy.socket.ServerRef;
import org.bolabaden.outrider.core.haproxy.socket.SocketAdminAccessStatus;
import org.bolabaden.outrider.core.haproxy.socket.SocketMisconfiguration;
import org.bolabaden.outrider.core.haproxy.socket.StaleSocketDetector;
import org.bolabaden.outrider.core.haproxy.socket.Ticker;
import org.bolabaden.outrider.core.haproxy.sync.ConfigMismatchWarnings;
import org.bolabaden.outrider.core.haproxy.sync.DryRunServerStates;
import org.bolabaden.outrider.core.haproxy.sync.HaproxyReconcileLoop;
import org.bolabaden.outrider.core.haproxy.sync.ManagedServices;
import org.bolabaden.outrider.core.haproxy.sync.ReconcileMetricsListener;
import org.bolabaden.outrider.core.haproxy.sync.ReconcileSnapshot;
import org.bolabaden.outrider.core.haproxy.sync.ServerOverridesFile;
import org.bolabaden.outrider.core.haproxy.traffic.BalancingConfigReader;
import org.bolabaden.outrider.core.haproxy.traffic.DryRunObserver;
import org.bolabaden.outrider.core.haproxy.traffic.HaproxyRequestCounter;
import org.bolabaden.outrider.core.haproxy.traffic.PassiveChecks;
import org.bolabaden.outrider.core.haproxy.traffic.TrafficCountersListener;
import org.bolabaden.outrider.core.haproxy.traffic.TrafficMetrics;
import org.bolabaden.outrider.core.health.weights.PoolBalancingConfig;
import org.bolabaden.outrider.core.plan.BackendsReceivingTraffic;
import org.bolabaden.outrider.core.plan.Plan;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.DiagnosticsProvider;
import org.bolabaden.outrider.support.events.EventSink;
import org.bolabaden.outrider.support.observe.MetricsWriter;
import org.bolabaden.outrider.support.observe.PeriodicWorker;
import org.bolabaden.outrider.support.observe.ResponseCounts;

/** The stage that drives one running HAProxy: it applies plans, cuts sessions, and watches HAProxy's counters. */
public final class HaproxySyncStage implements Stage, DiagnosticsProvider {
    private final NonPrimarySessionCloser sessionCloser;
    private final HaproxyReconcileLoop reconcileLoop;
    private final HaproxyConfigLocator files;
    private final PassiveChecks passiveChecks;
    private final BackendSessionCounter sessions;
    private final Set<RegistrySection> unrendered;
    private final HaproxyRequestCounter requests;
    // True if HAProxy is the only proxy for which files are rendered.
    private final boolean onlyProxy;
    private final boolean rendered;

    /** The listeners to what happens in HAProxy. Each is called on a thread of the stage, and must be quick. */
    public record Listeners(
            ReconcileMetricsListener metrics,
            PrimarySwitchListener switches,
            HaproxyReconcileLoop.FirstContactListener firstContact,
            TrafficCountersListener traffic) {}

    private HaproxySyncStage(String socket, NodeSettings settings, EventSink events, Listeners listeners) {
        List<NodeSettings.Template> ours = settings.templates().stream()
                .filter(template -> ProxyKind.of(template) == ProxyKind.HAPROXY)
                .toList();
        rendered = !ours.isEmpty();
        onlyProxy = ours.size() == settings.templates().size();
        Optional<MasterSocket> master = settings.haproxy()
                .masterSocket()
                .map(address -> new MasterSocket(address, RuntimeSocket.DEFAULT_DEADLINE));
        RuntimeSocket unlimited = rendered || master.isEmpty()
                ? new RuntimeSocket(socket)
                : StaleSocketDetector.noticedBy(master.get(), socket);
        RuntimeSocket runtime = unlimited.followed(settings.haproxy().followed());
        Optional<OldWorkerSessionLimitEnforcer> limitEnforcer = master.filter(
                        _ -> ours.stream().anyMatch(NodeSettings.Template::isBuiltinOrCopy))
                .map(reachable -> new OldWorkerSessionLimitEnforcer(runtime, reachable, events));
        MasterSocketLocator masters = new MasterSocketLocator(master, HaproxyProcessTree.OF_THIS_MACHINE);
        sessionCloser = new NonPrimarySessionCloser(
                runtime, masters, limitEnforcer, events, listeners.switches(), Clock.systemUTC(), Ticker.SYSTEM);
        files = new HaproxyConfigLocator(
                settings.haproxy().config(),
                ours.stream().map(NodeSettings.Template::output).toList());
        reconcileLoop = new HaproxyReconcileLoop(
                runtime,
                files,
                Optional.of(new ServerOverridesFile(settings.stateDir(), events)),
                events,
                listeners.metrics(),
                listeners.firstContact(),
                sessionCloser,
                Ticker.SYSTEM);
        if (settings.haproxy().observed()) {
            reconcileLoop.onlyObserve();
        }
        unrendered = ManagedServices.unrendered(settings.templates());
        passiveChecks = new PassiveChecks(runtime, reconcileLoop, listeners.traffic(), events);
        sessions = new BackendSessionCounter(runtime, masters, reconcileLoop);
        requests = new HaproxyRequestCounter(runtime, reconcileLoop);
    }

    /**
     * Creates the stage, or returns empty if no HAProxy socket is configured. {@link #start()} begins the work.
     */
    public static Optional<HaproxySyncStage> of(NodeSettings settings, EventSink events, Listeners listeners) {
        return settings.haproxy().socket().map(socket -> new HaproxySyncStage(socket, settings, events, listeners));
    }

    /**
     * Returns the stage that has a backend checked at once when clients' requests to it fail. It starts later and stops
     * sooner than the rest.
     */
    public Stage passiveChecks() {
        return passiveChecks;
    }

    /** Returns the source of observations, which has none while Outrider manages HAProxy. */
    public DryRunObserver observer() {
        return passiveChecks.observer();
    }

    /** Returns the reconcile loop, which carries plans out and proves reloads. */
    public HaproxyReconcileLoop reconcileLoop() {
        return reconcileLoop;
    }

    /** Returns HAProxy's state as last read, or empty if it does not answer. */
    public Optional<ActualState> actual() {
        return reconcileLoop.actual();
    }

    /** Returns HAProxy's server for each backend, as the last plan was mapped. */
    public Map<BackendId, ServerRef> servers() {
        return reconcileLoop
                .reading()
                .statistics()
                .map(read -> read.mapping().servers())
                .orElse(Map.of());
    }

    /** Returns the health checks in the user's files, as far as these have been read. */
    public HaproxyCheckTimings writtenChecks() {
        return reconcileLoop.snapshot().map(ReconcileSnapshot::checks).orElse(HaproxyCheckTimings.NONE);
    }

    /** Returns true if HAProxy was asked and does not answer. */
    public boolean isSilent() {
        return reconcileLoop.reading().isSilent();
    }

    /** Returns true if HAProxy does not answer, or its socket refuses every change. */
    public boolean takesNoCommands() {
        return isSilent() || reconcileLoop.socketFault().isPresent();
    }

    /** Returns why HAProxy counts as dead; empty if it answers, or if an error of its socket hides its state. */
    public Optional<String> deadReason() {
        Optional<SocketMisconfiguration> fault = reconcileLoop.socketFault();
        if (!isSilent() || fault.filter(this::isError).isPresent()) {
            return Optional.empty();
        }
        return Optional.of(fault.map(missing -> "its runtime socket is missing: " + missing.why())
                .orElse("it does not answer on its runtime socket"));
    }

    /**
     * A file that Outrider renders has the socket's line, so the socket is missing because no HAProxy runs that file.
     */
    private boolean isError(SocketMisconfiguration fault) {
        return !rendered || fault.type() != SocketMisconfiguration.Type.MISSING;
    }

    @Override
    public List<Cause> causes(Instant now) {
        Optional<Cause> ofSocket =
                reconcileLoop.socketFault().filter(this::isError).map(fault -> SocketAdminAccessStatus.cause(fault));
        // A socket that refuses changes causes differences whose own remedies would not help.
        return Stream.concat(
                        reconcileLoop.withheld().map(changes -> changes.note()).stream(),
                        ofSocket.map(Stream::of)
                                .orElseGet(() -> Stream.concat(differences(), sessionCloser.cause().stream())))
                .toList();
    }

    /** Returns the plan that was sent to HAProxy last. */
    public Optional<Plan> lastPlan() {
        return reconcileLoop.snapshot().map(ReconcileSnapshot::plan);
    }

    /** Returns the counter of the clients' requests. */
    public HaproxyRequestCounter requests() {
        return requests;
    }

    /** Returns each backend's HTTP response counts at the last reading; empty if HAProxy did not answer. */
    public Optional<Map<BackendId, ResponseCounts>> responses() {
        return passiveChecks.responses();
    }

    /** Returns how HAProxy's configuration spreads the service's requests. */
    public PoolBalancingConfig balancing(Service service) {
        return BalancingConfigReader.of(
                service, reconcileLoop.snapshot(), Optional.ofNullable(actions().get(service.name())));
    }

    /** Returns what each service's hand-written backend allows. */
    public Map<ServiceName, AllowedActions> actions() {
        return reconcileLoop.actions();
    }

    /** Returns the services whose failed servers only HAProxy's own health check takes out. */
    public Set<ServiceName> leftToHaproxy() {
        return actions().entrySet().stream()
                .filter(service -> !service.getValue().allows(BackendAction.MARK_DOWN))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    /** Returns which backends get new sessions from HAProxy. */
    public BackendsReceivingTraffic proxies() {
        BackendsReceivingTraffic read = isSilent() && deadReason().isEmpty()
                ? BackendsReceivingTraffic.SILENT
                : reconcileLoop.reading().proxies(onlyProxy);
        return reconcileLoop
                .withheld()
                .<BackendsReceivingTraffic>map(
                        withheld -> new DryRunServerStates(read, actual(), servers(), withheld.changes()))
                .orElse(read);
    }

    /**
     * Asks HAProxy for each backend's open sessions, and whether it gets new ones.
     *
     * @throws IOException if HAProxy does not answer
     */
    public Map<BackendId, BackendSessionCounter.Busy> busy(Set<BackendId> backends) throws IOException {
        return sessions.read(backends);
    }

    /** Returns which services are managed in a hand-written haproxy.cfg. */
    public ManagedServices managed() {
        if (reconcileLoop.socketFault().isPresent()) {
            return ManagedServices.NONE;
        }
        return reconcileLoop
                .snapshot()
                .map(snapshot -> ManagedServices.of(snapshot, unrendered))
                .orElse(ManagedServices.NONE);
    }

    /** Returns what differs between services.yaml and a hand-written haproxy.cfg. */
    private Stream<Cause> differences() {
        return Stream.concat(
                Stream.concat(files.tooLarge().stream(), managed().causes()),
                reconcileLoop.snapshot().stream().flatMap(snapshot -> ConfigMismatchWarnings.of(snapshot)));
    }

    /** Returns the source of HAProxy's traffic metrics for the plan's services. */
    public MetricsWriter.Source series(Supplier<Plan> plan) {
        return new TrafficMetrics(reconcileLoop.reading()::statistics, plan, System::nanoTime);
    }

    @Override
    public void close() {
        reconcileLoop.close();
        sessionCloser.close();
    }

    @Override
    public List<PeriodicWorker> workers() {
        return Stream.of(sessionCloser, reconcileLoop)
                .flatMap(stage -> stage.workers().stream())
                .toList();
    }

    void onChange(Runnable listener) {
        reconcileLoop.reading().activity().onChange(listener);
        passiveChecks.changes().onChange(listener);
    }
}
