package org.bolabaden.outrider.report.stages;

import java.io.IOException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.apply.certificates.CertificateOrderService;
import org.bolabaden.outrider.apply.certificates.CertificateSyncStage;
import org.bolabaden.outrider.apply.dns.update.DnsRecordsStage;
import org.bolabaden.outrider.apply.haproxy.HaproxySyncStage;
import org.bolabaden.outrider.apply.haproxy.sessions.BackendSessionCounter;
import org.bolabaden.outrider.apply.haproxy.sessions.DrainingSessionsCounter;
import org.bolabaden.outrider.apply.haproxy.socket.ActualState;
import org.bolabaden.outrider.apply.proxyfiles.ProxyFileWriter;
import org.bolabaden.outrider.apply.render.OutputUpdateLoop;
import org.bolabaden.outrider.apply.traefik.LiveRouterPlanner;
import org.bolabaden.outrider.config.distribution.GitPollingStage;
import org.bolabaden.outrider.config.distribution.replication.RegistryReplicationStage;
import org.bolabaden.outrider.config.registry.Configuration;
import org.bolabaden.outrider.config.registry.Registry;
import org.bolabaden.outrider.config.registry.Service;
import org.bolabaden.outrider.config.registry.running.RegistryReloader;
import org.bolabaden.outrider.config.registry.settings.NodeSettings;
import org.bolabaden.outrider.config.registry.values.BackendId;
import org.bolabaden.outrider.fleet.containerhealth.RedundantCheckFilter;
import org.bolabaden.outrider.fleet.peers.AlertDeliveryReport;
import org.bolabaden.outrider.fleet.peers.HealthCheckDeduplicator;
import org.bolabaden.outrider.fleet.peers.NodeReport;
import org.bolabaden.outrider.fleet.peers.PeerReportTracker;
import org.bolabaden.outrider.fleet.routing.ExpectedServicesCalculator;
import org.bolabaden.outrider.fleet.routing.RoutingDecision;
import org.bolabaden.outrider.fleet.routing.RoutingDecisionLoop;
import org.bolabaden.outrider.fleet.routing.reports.LocalRoutingReport;
import org.bolabaden.outrider.fleet.traefik.TraefikMetricsExporter;
import org.bolabaden.outrider.health.drain.DrainManager;
import org.bolabaden.outrider.health.outliers.OutlierDetectionStage;
import org.bolabaden.outrider.health.probe.RecentCheckDurations;
import org.bolabaden.outrider.health.sentinel.PrimaryTrackingStage;
import org.bolabaden.outrider.health.verdicts.HealthTracker;
import org.bolabaden.outrider.health.verdicts.SuspectedPartition;
import org.bolabaden.outrider.plan.BackendsReceivingTraffic;
import org.bolabaden.outrider.plan.HealthEventReporter;
import org.bolabaden.outrider.plan.LatestPlan;
import org.bolabaden.outrider.plan.Plan;
import org.bolabaden.outrider.plan.PlannerThread;
import org.bolabaden.outrider.report.frontdoor.FrontDoorStage;
import org.bolabaden.outrider.report.frontdoor.ProxyCertificateInventory;
import org.bolabaden.outrider.report.history.HistoryRecordingStage;
import org.bolabaden.outrider.report.otlp.BackgroundOtlpExporter;
import org.bolabaden.outrider.report.overview.Overview;
import org.bolabaden.outrider.report.overview.OverviewInput;
import org.bolabaden.outrider.report.traffic.RequestCounter;
import org.bolabaden.outrider.support.cause.DiagnosticsProvider;
import org.bolabaden.outrider.support.observe.EventLog;
import org.bolabaden.outrider.support.observe.MetricsWriter;
import org.bolabaden.outrider.support.observe.ThreadHeartbeat;
import org.jboss.logging.Logger;

/**
 * The running stages that other code queries, in the order of the data flow.
 *
 * @param version this program's version
 * @param diagnostics the causes that stages report by themselves
 * @param series the metrics that are too many to keep, and are written anew at each scrape
 * @param heartbeats the heartbeats of our own threads
 */
public record Stages(
        String version,
        Instant started,
        EventLog events,
        GitPollingStage distribution,
        RegistryReplicationStage replication,
        RegistryReloader registry,
        RoutingDecisionLoop discovery,
        RecentCheckDurations recentChecks,
        RedundantCheckFilter checkFilter,
        HealthCheckDeduplicator checkDeduplicator,
        HealthTracker health,
        HealthEventReporter healthEvents,
        PrimaryTrackingStage primaries,
        PeerReportTracker peers,
        CertificateSyncStage certificates,
        CertificateOrderService certificateOrders,
        ProxyCertificateInventory edgeCertificates,
        DrainManager drains,
        DnsRecordsStage records,
        PlannerThread planner,
        LatestPlan planned,
        ProxyFileWriter proxyFiles,
        OutputUpdateLoop outputs,
        Optional<HaproxySyncStage> haproxy,
        LiveRouterPlanner routerPlanner,
        TraefikMetricsExporter traefikMetrics,
        TraefikDrainProgress traefikSessions,
        RequestCounter requests,
        ServicesMissingFromProxies missingFromProxies,
        OutlierDetectionStage outliers,
        FrontDoorStage frontDoor,
        HistoryRecordingStage history,
        OverviewStage overviewStage,
        Optional<BackgroundOtlpExporter> otlp,
        Supplier<List<AlertDeliveryReport>> receivers,
        DiagnosticsProvider diagnostics,
        Supplier<List<MetricsWriter.Source>> series,
        Supplier<Stream<ThreadHeartbeat>> heartbeats) {
    private static final Logger LOG = Logger.getLogger(Stages.class);

    public Configuration running() {
        return discovery.running();
    }

    public NodeSettings settings() {
        return running().settings();
    }

    public Registry services() {
        return running().registry();
    }

    /** Returns the services and the passthrough names, among which a drain finds its targets. */
    public Registry drainable() {
        RoutingDecision routing = discovery.routing();
        return routing.planned().addPassthroughTo(routing.running().registry());
    }

    /** Returns the plan as the operator sees it, with the names that are gone and without those that have ended. */
    public Plan plan() {
        return ExpectedServicesCalculator.of(planned.plan());
    }

    /** Returns which backends really get new sessions. */
    public BackendsReceivingTraffic proxies() {
        return haproxy.map(HaproxySyncStage::proxies).orElse(BackendsReceivingTraffic.SILENT);
    }

    /** Returns HAProxy's state as last read; empty if it does not answer, or there is no HAProxy. */
    public Optional<ActualState> actual() {
        return haproxy.flatMap(HaproxySyncStage::actual);
    }

    /**
     * Returns the present sessions of each drained backend. A backend of services.yaml is left out if neither proxy
     * has a server for it, or answers. Blocks for a second at most.
     */
    public Map<BackendId, BackendSessionCounter.Busy> busy() {
        Map<BackendId, BackendSessionCounter.Busy> all = new HashMap<>(busyInHaproxy());
        discovery
                .view()
                .drainedServing()
                .forEach((backend, serving) -> all.put(backend, new BackendSessionCounter.Busy(0, serving)));
        // Only its owner knows whether another node's container still gets clients, and says so in its report.
        drained().stream()
                .filter(backend -> services()
                        .service(backend.service())
                        .flatMap(Service::route)
                        .isPresent())
                .forEach(backend -> all.putIfAbsent(backend, new BackendSessionCounter.Busy(0, false)));
        // Traefik does not count the connections that it passes through.
        discovery.routing().planned().passthroughCopies().forEach((backend, copy) -> {
            if (copy.drained()) {
                all.put(backend, new BackendSessionCounter.Busy(0, copy.inUse()));
            }
        });
        if (!drains.inForce().isEmpty()) {
            traefikSessions
                    .busy(this)
                    .forEach((backend, load) -> all.merge(backend, load, BackendSessionCounter.Busy::orMore));
        }
        return all;
    }

    /** Returns this node's proxies that seem dead, by name, each with the reason. */
    public Map<String, String> deadProxies() {
        Map<String, String> dead = new HashMap<>();
        haproxy.flatMap(HaproxySyncStage::deadReason).ifPresent(why -> dead.put(OverviewInput.HAPROXY, why));
        routerPlanner.silence().ifPresent(why -> dead.put(OverviewInput.TRAEFIK, why));
        return dead;
    }

    /**
     * Returns why a proxy at which clients arrive is dead. A HAProxy that only carries hops and TCP services is no such
     * proxy.
     */
    public Optional<String> deadEdge() {
        Map<String, String> dead = deadProxies();
        boolean haproxyIsEdge = settings().templates().stream()
                .anyMatch(template -> template.kind().equals("builtin:haproxy-http"));
        return (haproxyIsEdge
                        ? Stream.of(OverviewInput.TRAEFIK, OverviewInput.HAPROXY)
                        : Stream.of(OverviewInput.TRAEFIK))
                .filter(dead::containsKey)
                .findFirst()
                .map(proxy -> proxy + ": " + dead.get(proxy));
    }

    /** Returns the present overview of nodes, services and causes. */
    public Overview overview() {
        return overviewStage.judge().overview();
    }

    /** Returns the present state as a sample for the history. */
    public HistoryRecordingStage.Sample sample() {
        return overviewStage.judge().sample(outliers::responseMicros, outliers::responseTotal);
    }

    /** The backends of all drains in force. */
    public Set<BackendId> drained() {
        return drains.inForce().all().stream()
                .flatMap(drain -> drain.target().among(services()).stream())
                .collect(Collectors.toSet());
    }

    private Map<BackendId, BackendSessionCounter.Busy> busyInHaproxy() {
        try {
            return haproxy.isPresent() ? haproxy.get().busy(drained()) : Map.of();
        } catch (IOException silent) {
            // Only a debug line: the stage that applies plans to HAProxy already reports that it does not answer.
            LOG.debug("cannot read the drained servers' session counts from HAProxy", silent);
            return Map.of();
        }
    }

    /** What this node tells its peers of itself. Asks HAProxy while something is drained. */
    public NodeReport report() {
        RoutingDecision routing = discovery.routing();
        Configuration running = routing.running();
        LocalRoutingReport own = routing.report();
        NodeReport report = NodeReport.of(
                running.settings().node(),
                version,
                running.registry(),
                registry.running().at(),
                health.isolation().map(SuspectedPartition::reason),
                health.summary(running.registry()),
                drains.shared(),
                DrainingSessionsCounter.of(drains.inForce(), this::drainable, this::busy),
                peers.fleet());
        return report.withRoutes(own.routes(), own.containers(), deadProxies())
                .withAges(own.ages())
                .withGone(own.gone())
                .withExposure(own.exposure())
                .withHolders(own.holders())
                .at(frontDoor.ownAddresses())
                .withHealthyRoutes(discovery.healthyRoutes().routes())
                .withContainerNames(discovery.view().serviceContainers())
                .withEjected(outliers.ejectedCopies(running.registry()))
                .withProtectedSites(routerPlanner.protectedSites())
                .withFaults(LocalContainerFaults.of(this))
                .withInterfaces(peers.membership().ownAddresses())
                .withCertificates(certificates.report())
                .withReceivers(receivers.get())
                .withRegistryVersion(replication.version());
    }

    /** Returns the fault of each of our own threads that has ended or is stuck, by the thread's name. */
    public Map<String, String> faults() {
        long now = System.nanoTime();
        Map<String, String> faults = new TreeMap<>();
        heartbeats
                .get()
                .forEach(heartbeat -> heartbeat.fault(now).ifPresent(fault -> faults.put(heartbeat.name(), fault)));
        return faults;
    }
}
