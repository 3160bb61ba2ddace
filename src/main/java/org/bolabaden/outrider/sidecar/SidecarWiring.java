package org.bolabaden.outrider.sidecar;

import io.micrometer.core.instrument.MeterRegistry;
import io.smallrye.common.annotation.Identifier;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.apply.certificates.order.CertificateOrderingStage;
import org.bolabaden.outrider.apply.haproxy.HaproxyFrontends;
import org.bolabaden.outrider.apply.haproxy.HaproxySyncStage;
import org.bolabaden.outrider.apply.haproxy.follow.HaproxyBackendDiscovery;
import org.bolabaden.outrider.apply.haproxy.follow.HaproxyDiscoveryStage;
import org.bolabaden.outrider.apply.haproxy.traffic.DryRunObserver;
import org.bolabaden.outrider.config.distribution.replication.RegistryReplicationStage;
import org.bolabaden.outrider.config.registry.Stage;
import org.bolabaden.outrider.config.registry.load.ConfigurationDirectory;
import org.bolabaden.outrider.config.registry.load.LoadedRegistry;
import org.bolabaden.outrider.config.registry.load.RegistryWatcher;
import org.bolabaden.outrider.config.registry.running.SecretFileWarnings;
import org.bolabaden.outrider.config.registry.settings.NodeSettings;
import org.bolabaden.outrider.config.registry.yaml.ConfigurationException;
import org.bolabaden.outrider.fleet.docker.faults.AuthWarnings;
import org.bolabaden.outrider.fleet.peers.PeerSecretsFetcher;
import org.bolabaden.outrider.fleet.routing.DiscoveryRoutingResult;
import org.bolabaden.outrider.fleet.routing.RoutingDecisionLoop;
import org.bolabaden.outrider.fleet.routing.saved.ServicesExpectedAfterRestore;
import org.bolabaden.outrider.fleet.traefik.RouterRequestCounts;
import org.bolabaden.outrider.fleet.traefik.TraefikPoller;
import org.bolabaden.outrider.health.outliers.OutlierDetectionStage;
import org.bolabaden.outrider.health.outliers.SaturatedBackendAnnouncements;
import org.bolabaden.outrider.health.sentinel.PrimaryTrackingStage;
import org.bolabaden.outrider.health.sentinel.sessions.SentinelConnector;
import org.bolabaden.outrider.health.verdicts.BackendHealth;
import org.bolabaden.outrider.health.weights.PoolBalancingConfig;
import org.bolabaden.outrider.plan.HealthEventReporter;
import org.bolabaden.outrider.plan.LatestPlan;
import org.bolabaden.outrider.plan.PlannerThread;
import org.bolabaden.outrider.plan.ReplanRequest;
import org.bolabaden.outrider.report.frontdoor.FrontDoorStage;
import org.bolabaden.outrider.report.frontdoor.HealthRecheckOnCertificateChange;
import org.bolabaden.outrider.report.frontdoor.MissingDnsRecordCheck;
import org.bolabaden.outrider.report.frontdoor.RequestPathMonitor;
import org.bolabaden.outrider.report.history.HistoryRecordingStage;
import org.bolabaden.outrider.report.notify.send.DeliveryCounts;
import org.bolabaden.outrider.report.notify.send.HeartbeatSender;
import org.bolabaden.outrider.report.notify.send.NotificationDispatcher;
import org.bolabaden.outrider.report.notify.send.NotificationSender;
import org.bolabaden.outrider.report.notify.send.PeerNotificationExchange;
import org.bolabaden.outrider.report.notify.send.UncleanStopNotifier;
import org.bolabaden.outrider.report.otlp.BackgroundOtlpExporter;
import org.bolabaden.outrider.report.overview.LatestOverview;
import org.bolabaden.outrider.report.stages.AddressGuardCheck;
import org.bolabaden.outrider.report.stages.FailedReleaseWatch;
import org.bolabaden.outrider.report.stages.OperatorCommandExecutor;
import org.bolabaden.outrider.report.stages.OverviewStage;
import org.bolabaden.outrider.report.stages.OwnAddressWatch;
import org.bolabaden.outrider.report.stages.ServicesMissingFromProxies;
import org.bolabaden.outrider.report.stages.StageFailureTracker;
import org.bolabaden.outrider.report.stages.Stages;
import org.bolabaden.outrider.report.stages.TraefikDrainProgress;
import org.bolabaden.outrider.report.statuspage.PublicStatusServer;
import org.bolabaden.outrider.report.traffic.RequestCounter;
import org.bolabaden.outrider.support.names.SiteNameLookup;
import org.bolabaden.outrider.support.observe.EventJson;
import org.bolabaden.outrider.support.observe.EventLog;
import org.bolabaden.outrider.support.observe.LibraryLogEventBridge;
import org.bolabaden.outrider.support.observe.MemoizedResult;
import org.bolabaden.outrider.support.observe.MetricsWriter;
import org.bolabaden.outrider.support.observe.RotatingEventLogFile;
import org.bolabaden.outrider.support.observe.SharedPrometheusRegistry;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.eclipse.microprofile.reactive.messaging.spi.Connector;

/** Makes the stages, group by group, and puts them in order for {@link StageLifecycle}. It decides nothing. */
@ApplicationScoped
class SidecarWiring {
    private final Stages stages;
    private final HealthCheckStages checks;
    private final PlanLoop planLoop;
    private final StageLifecycle lifecycle;

    private volatile List<MetricsWriter.Source> series = List.of();

    SidecarWiring(
            @ConfigProperty(name = "quarkus.application.version") String version,
            MeterRegistry meters,
            SharedPrometheusRegistry prometheus,
            @Identifier(BackgroundVertxProducer.NAME) Vertx vertx,
            Vertx httpVertx,
            PlanChannel plans,
            @Connector("redis-sentinel") SentinelConnector sentinels)
            throws ConfigurationException {
        Clock clock = Clock.systemUTC();
        SidecarLaunchInputs launch = SidecarLaunchInputs.current();
        Optional<LoadedRegistry> read = launch.takeRegistry();
        NodeSettings settings = launch.settings;
        String node = settings.node().value();
        EventLog events = new EventLog(new EventJson(node), clock, System.out, launch.logLine, file(settings.events()));
        if (settings.haproxy().observed()) {
            events.beginDryRun();
        }
        LibraryLogEventBridge.replaceStandardError(events);
        LatestOverview published = new LatestOverview();
        OverviewStage overview = new OverviewStage(this::stages, published, events);
        LatestPlan planned = new LatestPlan();
        // Notifications come first, so that they also report the faults that the start finds.
        NotificationDispatcher notifications = new NotificationDispatcher(
                node,
                new NotificationSender(vertx),
                clock,
                events,
                new DeliveryCounts(meters),
                published,
                planned::plan);
        notifications.follow(settings.receivers());
        lifecycle = new StageLifecycle(this::stages, notifications);
        lifecycle.addAll(List.of(new StageFailureTracker(events, lifecycle::heartbeats)));
        Optional<BackgroundOtlpExporter> otlp = BackgroundOtlpExporter.start(
                settings, version, events, new BackgroundOtlpExporter.Series(prometheus, this::series), clock);

        ServicesExpectedAfterRestore.keepExpected(settings.node(), settings.stateDir(), events, clock.instant());
        StageContext context = new StageContext(settings, clock, events, meters, vertx, httpVertx);
        CircularDependencyCallbacks callbacks = new CircularDependencyCallbacks(this::stages, this::checks, lifecycle);
        ConfigurationStages configuration = ConfigurationStages.of(context, launch, read, callbacks);
        PlannerThread planner = new PlannerThread(this::plan, events);

        checks = HealthCheckStages.of(context, configuration, callbacks);
        PrimaryTrackingStage primaries = new PrimaryTrackingStage(
                sentinels, settings.stateDir(), checks.addresses(), planner::replan, events, clock);

        ProxyStages proxies = ProxyStages.of(context, configuration, checks, primaries, otlp, this::stages);
        CertificateStages certificates = CertificateStages.of(context, configuration, proxies.haproxy(), callbacks);
        stages = new Stages(
                version,
                clock.instant(),
                events,
                configuration.distribution(),
                replication(context, launch.directory, configuration),
                configuration.registry(),
                configuration.discovery(),
                checks.recent(),
                checks.redundantChecks(),
                checks.sharing(),
                checks.health(),
                new HealthEventReporter(
                        events,
                        configuration::services,
                        configuration.drains()::inForce,
                        () -> configuration
                                .discovery()
                                .routing()
                                .planned()
                                .gone()
                                .ended()
                                .keySet(),
                        checks.health(),
                        clock),
                primaries,
                configuration.peers(),
                certificates.shared(),
                certificates.orders(),
                certificates.served(),
                configuration.drains(),
                DnsWiring.records(context, configuration, certificates, () -> stages().deadEdge()),
                planner,
                planned,
                configuration.files(),
                proxies.outputs(),
                proxies.haproxy(),
                proxies.routerPlanner(),
                proxies.traefikMetrics(),
                new TraefikDrainProgress(configuration.poller()),
                requests(configuration, checks, proxies),
                new ServicesMissingFromProxies(),
                outliers(configuration, checks, proxies, planned, planner::replan, context),
                frontDoor(context, configuration, proxies, certificates, planned, overview),
                new HistoryRecordingStage(
                        settings.stateDir(),
                        node,
                        () -> stages().sample(),
                        () -> stages().requests().traffic(),
                        proxies.haproxy().map(HaproxySyncStage::observer).orElseGet(DryRunObserver::new),
                        events,
                        clock),
                overview,
                otlp,
                notifications::reports,
                lifecycle::causes,
                this::series,
                lifecycle::heartbeats);

        planLoop = new PlanLoop(plans, stages, checks.markDowns());
        prometheus.sample(
                StageMetrics.sampled(stages, proxies.traefikMetrics(), certificates.orders(), published, meters));
        StageMetrics.register(stages, checks.engine(), meters);
        series = StageMetrics.series(stages, proxies.traefikMetrics());
        lifecycle.addAll(inOrder(context, configuration, proxies.feedback(), certificates.orders()));
        notifications.shareWith(new PeerNotificationExchange(stages.peers()::fleet, stages.peers()::publishSoon));
        notifications.resume(stages.history().openCauses());
        lifecycle.addAll(List.of(new UncleanStopNotifier(settings.stateDir(), notifications::emit)));
    }

    private RegistryReplicationStage replication(
            StageContext context, ConfigurationDirectory directory, ConfigurationStages configuration) {
        return new RegistryReplicationStage(
                directory,
                configuration.localVersion(),
                configuration.registry(),
                configuration.distribution()::isByPeers,
                new PeerSecretsFetcher(context.vertx(), configuration.peers(), configuration::settings),
                lifecycle::reloadAfter,
                context.events());
    }

    private static RequestCounter requests(
            ConfigurationStages configuration, HealthCheckStages checks, ProxyStages proxies) {
        return new RequestCounter(new RequestCounter.Inputs(
                configuration::services,
                proxies.haproxy().map(HaproxySyncStage::requests),
                proxies.traefikMetrics(),
                configuration.poller()::running,
                checks.counter(),
                backend -> checks.health().of(backend).flatMap(BackendHealth::last)));
    }

    private static OutlierDetectionStage outliers(
            ConfigurationStages configuration,
            HealthCheckStages checks,
            ProxyStages proxies,
            LatestPlan planned,
            Runnable replan,
            StageContext context) {
        TraefikPoller poller = configuration.poller();
        MemoizedResult<Map<String, List<String>>> counted = new MemoizedResult<>();
        return new OutlierDetectionStage(
                new OutlierDetectionStage.Inputs(
                        planned::plan,
                        checks.health(),
                        service -> proxies.haproxy()
                                .map(stage -> stage.balancing(service))
                                .orElse(PoolBalancingConfig.BY_REGISTRY),
                        () -> proxies.haproxy().flatMap(HaproxySyncStage::responses),
                        proxies.traefikMetrics()::responses,
                        proxies.traefikMetrics()::readSoon,
                        () -> poller.running()
                                .map(traefik -> counted.of(List.of(traefik.http()), traefik.http()::countedServices))
                                .orElse(Map.of()),
                        new RouterRequestCounts(proxies.traefikMetrics(), poller),
                        () -> configuration
                                .discovery()
                                .routing()
                                .discovered()
                                .map(DiscoveryRoutingResult::accessControlMismatches)
                                .orElse(Set.of()),
                        new SaturatedBackendAnnouncements(
                                (node, service) -> configuration.peers().fleet().isFull(node, service),
                                configuration.discovery().healthyRoutes()::full),
                        checks::probeOnce),
                context.stateDirectory(),
                replan,
                context.events());
    }

    /**
     * Returns all stages in the order in which they start. They stop in reverse, so each comes after those that it
     * needs until it stops.
     */
    private List<Stage> inOrder(
            StageContext context,
            ConfigurationStages configuration,
            HaproxyHealthFeedback feedback,
            CertificateOrderingStage orders) {
        TraefikPoller poller = configuration.poller();
        HeapTrimmer heap = HeapTrimmer.ofThisProcess();
        YoungGenerationSizer young = YoungGenerationSizer.ofThisProcess();
        List<Stage> all = new ArrayList<>(List.of(young, PeriodicTask.shrinkYoung(context.vertx(), young)));
        all.addAll(List.of(heap, PeriodicTask.trimHeap(context.vertx(), heap), stages.proxyFiles()));
        stages.haproxy().ifPresent(all::add);
        all.addAll(List.of(stages.outputs(), checks.health(), stages.healthEvents(), stages.primaries(), feedback));
        all.addAll(List.of(checks.standbys(), checks.followed(), checks.markDowns()));
        following(context, configuration.haproxy(), feedback).ifPresent(all::add);
        all.addAll(List.of(
                checks.recent(), checks.replicas(), checks.engine(), checks.redundantChecks(), checks.reachability()));
        stages.haproxy().map(HaproxySyncStage::passiveChecks).ifPresent(all::add);
        all.addAll(List.of(stages.records(), poller, stages.traefikMetrics(), stages.outliers()));
        all.addAll(List.of(stages.distribution(), stages.replication(), stages.peers()));
        all.addAll(List.of(stages.certificates(), stages.frontDoor()));
        all.addAll(List.of(stages.discovery(), orders));
        all.add(PeriodicTask.retryWrites(context.vertx(), List.of(stages.drains(), stages.peers(), stages.registry())));
        all.add(new AuthWarnings(stages.discovery()::containers, poller::running));
        all.add(new AddressGuardCheck(stages.registry().directory()));
        all.add(new SecretFileWarnings(context.stateDirectory(), context.events()));
        all.addAll(List.of(
                registryWatcher(),
                stages.history(),
                stages.overviewStage(),
                PeriodicTask.releasePages(context.vertx())));
        all.add(OwnAddressWatch.of(stages));
        all.add(new FailedReleaseWatch(stages));
        all.add(new HeartbeatSender(context.vertx(), this::serves, context.events(), HeartbeatSender.PERIOD));
        all.add(new PublicStatusServer(context.httpVertx(), stages.history(), context.events()));
        return all;
    }

    private boolean serves() {
        return stages.deadEdge().isEmpty()
                && stages.overviewStage()
                        .latest()
                        .filter(HeartbeatSender::showsService)
                        .isPresent();
    }

    /** In a file of the built-in templates, HAProxy's checks know nothing that Outrider's do not. */
    private Optional<Stage> following(
            StageContext context, HaproxyBackendDiscovery source, HaproxyHealthFeedback feedback) {
        HaproxyDiscoveryStage.Listeners listeners = new HaproxyDiscoveryStage.Listeners(
                actual -> lifecycle.followHaproxy(() -> feedback.adopt(actual)),
                checks::reported,
                stages.planner()::replan);
        return stages.haproxy()
                .filter(_ -> context.settings().templates().stream()
                        .noneMatch(one -> one.kind().startsWith("builtin:haproxy")))
                .map(haproxy -> new HaproxyDiscoveryStage(source, haproxy, listeners, context.events()));
    }

    private FrontDoorStage frontDoor(
            StageContext context,
            ConfigurationStages configuration,
            ProxyStages proxies,
            CertificateStages certificates,
            LatestPlan planned,
            OverviewStage overview) {
        RoutingDecisionLoop discovery = configuration.discovery();
        WorkerExecutor resolving = context.vertx().createSharedWorkerExecutor("name-lookups", 2);
        return new FrontDoorStage(
                new FrontDoorStage.Inputs(
                        planned::get,
                        proxies.outputs()::statuses,
                        configuration.poller(),
                        () -> stages().actual().isPresent(),
                        discovery.healthyRoutes()::misrouted,
                        discovery::labelFaults,
                        new MissingDnsRecordCheck(
                                SiteNameLookup.ofTheMachine(),
                                lookup -> resolving.executeBlocking(Executors.callable(lookup), false),
                                overview::judgeSoon)),
                certificates.served(),
                new HealthRecheckOnCertificateChange.Inputs(
                        discovery::watched,
                        backend -> checks.health().of(backend).flatMap(BackendHealth::last),
                        checks.engine()::probeOnce,
                        checks.engine()::doubt),
                new RequestPathMonitor.Inputs(
                        proxies.haproxy().map(stage -> new HaproxyFrontends(stage, context.settings())),
                        proxies.traefikMetrics(),
                        checks.counter(),
                        () -> stages().outliers().errors(),
                        () -> stages().history().openCauses().stream()
                                .flatMap(cause -> cause.down().stream())
                                .collect(Collectors.toSet()),
                        overview::judgeSoon,
                        configuration.peers()::publishSoon),
                context.events());
    }

    private RegistryWatcher registryWatcher() {
        return new RegistryWatcher(
                () -> Stream.concat(
                                stages.registry().watched().stream(),
                                stages.outputs().templates(stages.settings()))
                        .collect(Collectors.toSet()),
                SidecarLaunchInputs.current().signals::takeHangup,
                lifecycle::onFilesChanged,
                stages.distribution()::settleTime,
                stages.events());
    }

    private static Optional<RotatingEventLogFile> file(NodeSettings.Events desired) {
        return desired.file().map(path -> new RotatingEventLogFile(path, desired.maxSize(), desired.keep()));
    }

    PlanLoop planLoop() {
        return planLoop;
    }

    StageLifecycle lifecycle() {
        return lifecycle;
    }

    private void plan(ReplanRequest request) {
        planLoop.plan(request);
    }

    private HealthCheckStages checks() {
        return checks;
    }

    @Produces
    @Singleton
    Stages stages() {
        return stages;
    }

    @Produces
    @Singleton
    OperatorCommandExecutor operator() {
        return new OperatorCommandExecutor(stages, lifecycle::reload);
    }

    private List<MetricsWriter.Source> series() {
        return series;
    }
}
