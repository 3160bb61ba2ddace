package org.bolabaden.outrider.sidecar;

import io.micrometer.core.instrument.MeterRegistry;
import io.smallrye.common.annotation.Identifier;
import io.vertx.core.Vertx;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.certificates.CertificateStage;
import org.bolabaden.outrider.certificates.edge.EdgeWatch;
import org.bolabaden.outrider.certificates.order.AccountProofs;
import org.bolabaden.outrider.certificates.order.AuthorityClock;
import org.bolabaden.outrider.certificates.order.OrderStage;
import org.bolabaden.outrider.discovery.DiscoveryStage;
import org.bolabaden.outrider.distribution.DistributionStage;
import org.bolabaden.outrider.distribution.editions.EditionStage;
import org.bolabaden.outrider.dns.update.PublicRecords;
import org.bolabaden.outrider.docker.ContainerStage;
import org.bolabaden.outrider.drain.ClockSteps;
import org.bolabaden.outrider.drain.DrainStage;
import org.bolabaden.outrider.frontdoor.FrontDoorStage;
import org.bolabaden.outrider.haproxy.EarlierRelease;
import org.bolabaden.outrider.haproxy.HaproxyMetrics;
import org.bolabaden.outrider.haproxy.HaproxyStage;
import org.bolabaden.outrider.health.BackendHealth;
import org.bolabaden.outrider.health.HealthTracker;
import org.bolabaden.outrider.health.HealthTracker.Judgement;
import org.bolabaden.outrider.health.VerdictChange;
import org.bolabaden.outrider.health.WitnessChecker;
import org.bolabaden.outrider.history.HistoryStage;
import org.bolabaden.outrider.notify.send.DeliveryCounts;
import org.bolabaden.outrider.notify.send.MessageSender;
import org.bolabaden.outrider.notify.send.Notifications;
import org.bolabaden.outrider.observe.Event;
import org.bolabaden.outrider.observe.EventFile;
import org.bolabaden.outrider.observe.EventJson;
import org.bolabaden.outrider.observe.EventLog;
import org.bolabaden.outrider.observe.Heartbeat;
import org.bolabaden.outrider.observe.LibraryLog;
import org.bolabaden.outrider.observe.MetricsWriter;
import org.bolabaden.outrider.observe.SharedCollectors;
import org.bolabaden.outrider.otlp.OtlpExport;
import org.bolabaden.outrider.outliers.OutlierStage;
import org.bolabaden.outrider.overview.Cause;
import org.bolabaden.outrider.overview.CauseSource;
import org.bolabaden.outrider.peers.CheckSharingStage;
import org.bolabaden.outrider.peers.PeerContact;
import org.bolabaden.outrider.peers.PeerStage;
import org.bolabaden.outrider.peers.SealedFetch;
import org.bolabaden.outrider.plan.HealthEventReporter;
import org.bolabaden.outrider.plan.LatestPlan;
import org.bolabaden.outrider.plan.PlannerThread;
import org.bolabaden.outrider.probe.ProbeEngine;
import org.bolabaden.outrider.probe.ProbeListener;
import org.bolabaden.outrider.probe.ProbeMetrics;
import org.bolabaden.outrider.probe.ProbeResult;
import org.bolabaden.outrider.probe.RecentChecks;
import org.bolabaden.outrider.registry.AddressRule;
import org.bolabaden.outrider.registry.Backend;
import org.bolabaden.outrider.registry.Configuration;
import org.bolabaden.outrider.registry.NodeSettings;
import org.bolabaden.outrider.registry.Registry;
import org.bolabaden.outrider.registry.Stage;
import org.bolabaden.outrider.registry.load.ConfigurationDirectory;
import org.bolabaden.outrider.registry.load.LoadedRegistry;
import org.bolabaden.outrider.registry.load.RegistryWatcher;
import org.bolabaden.outrider.registry.running.RegistryHistory;
import org.bolabaden.outrider.registry.running.RegistryStage;
import org.bolabaden.outrider.registry.running.SecretFileWarnings;
import org.bolabaden.outrider.registry.yaml.ConfigurationException;
import org.bolabaden.outrider.render.MissingPrograms;
import org.bolabaden.outrider.render.OutputStage;
import org.bolabaden.outrider.render.RenderMetrics;
import org.bolabaden.outrider.sentinel.PrimaryStage;
import org.bolabaden.outrider.sentinel.SentinelConnector;
import org.bolabaden.outrider.stages.OperatorActions;
import org.bolabaden.outrider.stages.Stages;
import org.bolabaden.outrider.statuspage.PublicListener;
import org.bolabaden.outrider.traefik.RunningTraefik;
import org.bolabaden.outrider.traefik.TraefikMetrics;
import org.bolabaden.outrider.traefik.TraefikPoller;
import org.bolabaden.outrider.watch.ContainerWatch;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.eclipse.microprofile.reactive.messaging.spi.Connector;

/** Says which stages there are, and who hears whom; it decides nothing. */
@ApplicationScoped
class SidecarWiring {
    private final Stages stages;
    /** All that works, each after those that it needs until its end. */
    private final List<Stage> all = new ArrayList<>();

    private final Notifications notifications;
    private volatile List<MetricsWriter.Source> series = List.of();

    /** Results of checks are judged; beside that they are remembered. */
    private record Results(HealthTracker health, RecentChecks recent) implements ProbeListener {
        @Override
        public Duration onResult(Backend backend, ProbeResult result) {
            recent.onResult(backend, result);
            return health.onResult(backend, result);
        }

        @Override
        public Optional<Duration> oneMore(Backend backend, ProbeResult failed) {
            return health.oneMore(backend, failed);
        }
    }

    SidecarWiring(
            @ConfigProperty(name = "quarkus.application.version") String version,
            MeterRegistry meters,
            SharedCollectors prometheus,
            @Identifier(StageLoop.NAME) Vertx vertx,
            Vertx readers,
            @Connector("redis-sentinel") SentinelConnector sentinels)
            throws ConfigurationException {
        Clock clock = Clock.systemUTC();
        Launch launch = Launch.current();
        Optional<LoadedRegistry> read = launch.takeRegistry();
        ConfigurationDirectory files = launch.files;
        NodeSettings settings = launch.settings;
        Path state = settings.stateDir();
        EventLog events =
                new EventLog(new EventJson(settings.node().value()), clock, System.out, file(settings.events()));
        LibraryLog.replaceStandardError(events);
        // Before anything else can happen: what a start finds wrong is told too.
        notifications = new Notifications(
                settings.node().value(), new MessageSender(vertx), clock, events, new DeliveryCounts(meters));
        notifications.follow(settings.receivers());
        Optional<OtlpExport> otlp =
                OtlpExport.start(settings, version, events, new OtlpExport.Series(prometheus, this::series), clock);

        boolean upgraded = EarlierRelease.ranHere(state);
        DistributionStage distribution = new DistributionStage(files, state, events, clock);
        RegistryHistory history = new RegistryHistory(files, state, events);
        RegistryStage registry = distribution.explaining(() -> new RegistryStage(
                files, history, clock, events, new RegistryStage.Start(settings, read, launch.force)));
        distribution.connect(() -> reload(false));
        ContainerStage containers = new ContainerStage(registry::running, state, events, clock);
        TraefikPoller poller = new TraefikPoller(containers::running, events);
        DiscoveryStage discovery = new DiscoveryStage(containers::running, poller, state, readers, events, clock);
        Supplier<Registry> services = () -> discovery.running().registry();
        Supplier<NodeSettings> now = () -> discovery.running().settings();
        PlannerThread planner = new PlannerThread(events);
        LatestPlan planned = new LatestPlan();

        WitnessChecker witnesses = new WitnessChecker(events, discovery::running);
        HealthTracker health = new HealthTracker(
                Judgement.of(settings.healthChecks()),
                clock,
                () -> ThreadLocalRandom.current().nextDouble(),
                this::onVerdict,
                witnesses);
        ProbeMetrics probes = new ProbeMetrics(meters);
        RecentChecks recentChecks = new RecentChecks();
        AddressRule addresses = AddressRule.of(now, services);
        ContainerWatch watch = new ContainerWatch(discovery, health, new Results(health, recentChecks), probes);
        ProbeEngine engine = ProbeEngine.start(
                ProbeDefaults.settings(
                        settings.node(), services, settings.healthChecks().maxConcurrent(), addresses),
                watch,
                events);
        witnesses.connect(health, engine);
        CheckSharingStage sharing = new CheckSharingStage(vertx, health, engine, discovery::running);
        health.setCheckPacing(sharing.orWhileUp(discovery::pace));

        PrimaryStage primaries = new PrimaryStage(sentinels, state, events, clock);
        primaries.connect(addresses, planner::replan);
        PeerStage peers = new PeerStage(vertx, state, events, clock);
        watch.connect(engine, () -> peers.fleet().vouched(), peers::publishSoon);
        DrainStage drains = new DrainStage(
                state, settings.node(), peers::fleet, events, clock, new ClockSteps(clock, System::nanoTime));
        HealthEventReporter healthEvents = new HealthEventReporter(events, services, drains::inForce, health, clock);
        PublicRecords records = new PublicRecords(
                new PublicRecords.Seams(
                        settings.node().value(),
                        () -> drains.inForce().ofNode(name -> services.get().isSelf(name, settings.node())),
                        () -> peers.fleet().lost(),
                        () -> peers.fleet().members().size() + 1),
                vertx,
                System.getenv(),
                events,
                clock,
                meters);

        HaproxyMetrics haproxyMetrics =
                new HaproxyMetrics(meters, plan -> otlp.ifPresent(export -> export.proven(plan)));
        HaproxyFeedback feedback = new HaproxyFeedback(this::stages, engine, haproxyMetrics);
        Optional<HaproxyStage> haproxy = HaproxyStage.of(
                settings,
                events,
                new HaproxyStage.Listeners(
                        haproxyMetrics, primaries::noted, feedback::onFirstSeen, feedback::onTrafficErrors));
        haproxy.ifPresent(stage -> haproxyMetrics.driven(meters));
        haproxy.filter(stage -> upgraded).ifPresent(stage -> stage.applier().upgraded());

        AuthorityClock certificateTime = new AuthorityClock(clock);
        EditionStage editions = new EditionStage(
                files,
                registry,
                distribution::isByPeers,
                new SealedFetch(vertx, peers, now),
                this::reloadAfter,
                events);
        CertificateStage certificates = new CertificateStage(
                new SealedFetch(vertx, peers, now),
                () -> haproxy.flatMap(HaproxyStage::actual)
                        .map(actual -> actual.worker().pid()),
                events,
                certificateTime);
        OrderStage orders = new OrderStage(
                certificates,
                new AccountProofs(account ->
                        peers.token().proofOfAccount(now.get().peers().tokenFile(), account)),
                discovery::own,
                state,
                readers,
                events,
                certificateTime);
        certificates.orderBy(orders);
        certificates.onNews(peers::publishSoon);
        peers.watchCertificates(certificates::heard);
        EdgeWatch edgeCertificates = new EdgeWatch(certificates, events, clock);
        records.watchCertificates(edgeCertificates::unservedRecords);

        RunningTraefik traefik =
                RunningTraefik.following(poller, () -> containers.running().settings(), this::onRoutersChanged, events);
        TraefikMetrics traefikMetrics = new TraefikMetrics(
                () -> now.get().traefik().metrics(),
                () -> services.get().services().keySet(),
                events);
        OutlierStage outliers = new OutlierStage(
                new OutlierStage.Inputs(
                        planned::plan,
                        health::of,
                        () -> haproxy.flatMap(HaproxyStage::responses),
                        traefikMetrics::responses,
                        traefikMetrics::readSoon,
                        poller::running,
                        engine::probeOnce),
                planner::replan,
                events);
        OutputStage outputs = new OutputStage(
                ProxyOutputs.outputs(
                        settings,
                        haproxy.map(HaproxyStage::applier),
                        events,
                        new RenderMetrics(meters),
                        haproxyMetrics,
                        traefik),
                events,
                plan -> haproxy.ifPresent(stage -> stage.applier().filesWritten(plan)),
                traefik);
        RegistryWatcher watcher = new RegistryWatcher(
                () -> Stream.concat(registry.watched().stream(), outputs.templates(now.get()))
                        .collect(Collectors.toSet()),
                this::onFilesChanged,
                distribution::settleTime,
                events);

        HistoryStage past = new HistoryStage(state, settings.node().value(), () -> stages().sample(), events, clock);
        stages = new Stages(
                version,
                clock.instant(),
                events,
                distribution,
                editions,
                registry,
                containers,
                discovery,
                recentChecks,
                sharing,
                health,
                healthEvents,
                primaries,
                peers,
                certificates,
                edgeCertificates,
                drains,
                records,
                planner,
                planned,
                outputs,
                haproxy,
                traefik,
                traefikMetrics,
                outliers,
                past,
                otlp,
                this::causes,
                this::series,
                this::heartbeats);
        peers.connect(
                planner::replan,
                () -> {
                    containers.heard();
                    discovery.heard();
                    watch.heard();
                },
                stages::report,
                discovery::running,
                sharing,
                service -> primaries.offeredAt(service, services.get()));
        containers.connect(() -> peers.fleet().containers(), this::onDiscovered);
        discovery.connect(() -> peers.fleet().offers(), this::onDiscovered, engine::probeSoon);
        discovery.watchNodes(() -> PeerContact.of(peers.fleet()));
        containers.competeWith(discovery::claims);
        discovery.watchDrained(stages::drained);
        peers.watchDrains(drains::inForce);

        prometheus.sample(StageMetrics.sampled(stages, traefikMetrics, orders, meters));
        StageMetrics.register(stages, engine, meters);
        series = StageMetrics.series(stages, traefikMetrics);

        all.add(new YoungHeap());
        haproxy.ifPresent(all::add);
        all.addAll(List.of(outputs, health, healthEvents, primaries, feedback, recentChecks, engine, watch, witnesses));
        haproxy.map(HaproxyStage::passiveChecks).ifPresent(all::add);
        all.addAll(List.of(
                records,
                poller,
                traefikMetrics,
                outliers,
                new FrontDoorStage(
                        new FrontDoorStage.Inputs(
                                planned::get,
                                outputs::statuses,
                                poller,
                                () -> stages().actual().isPresent(),
                                discovery::misrouted),
                        events),
                distribution,
                editions,
                peers,
                certificates,
                edgeCertificates,
                containers,
                discovery,
                orders,
                Chore.retryWrites(
                        vertx, List.of(drains::retryFailedWrite, peers::retryFailedWrite, registry::retryFailedWrite)),
                new SecretFileWarnings(state, events),
                watcher,
                past,
                Chore.releasePages(vertx),
                new PublicListener(readers, past, events)));
    }

    private static Optional<EventFile> file(NodeSettings.Events wanted) {
        return wanted.file().map(path -> new EventFile(path, wanted.maxSize(), wanted.keep()));
    }

    /** Begins the work. */
    synchronized void start(PlanLoop planning) {
        planning.start();
        Configuration running = stages.running();
        EarlierRelease.mark(running.settings().stateDir());
        all.forEach(stage -> {
            stage.start();
            stage.configure(running);
        });
        stages.planner().replan();
        MissingPrograms.of(running.settings().templates(), System.getenv().getOrDefault("PATH", ""))
                .forEach(line ->
                        stages.events().emit(Event.warn("program_missing").reason(line)));
        stages.events().emit(Event.info("started").reason(running.registry() + ", configuration loaded"));
    }

    /** Ends the work and leaves the proxies as they are. */
    void stop() {
        stages.events().emit(Event.info("stopping").reason("the proxies keep their last state"));
        all.reversed().forEach(Stage::close);
        notifications.close();
        stages.otlp().ifPresent(OtlpExport::close);
        stages.events().close();
    }

    /**
     * Reads the user's files anew, and has all go by what they say.
     *
     * @param force however much of what runs they take away
     */
    synchronized void reload(boolean force) {
        if (stages.registry().reload(force).isPresent()) {
            follow();
            notifications.configure(stages.running());
        }
    }

    /** No load sees some of the files that are written and not the others. Their writer says whether to force them. */
    private synchronized void reloadAfter(BooleanSupplier write) {
        reload(write.getAsBoolean());
    }

    private void follow() {
        Configuration running = stages.running();
        all.forEach(stage -> stage.configure(running));
        stages.planner().replan();
    }

    private synchronized void onDiscovered() {
        follow();
        stages.peers().publishSoon();
    }

    private void onFilesChanged() {
        stages.distribution().reconsider();
        stages.editions().reconsider();
        reload(false);
        stages.outputs().look();
    }

    private void onRoutersChanged() {
        stages.outputs().look();
    }

    private void onVerdict(VerdictChange change) {
        stages.otlp()
                .ifPresent(export -> export.judged(
                        change, stages.health().of(change.backend().id()).flatMap(BackendHealth::last)));
        stages.healthEvents().changed(change);
        stages.peers().publishSoon();
        stages.planner().replan();
    }

    @Produces
    @Singleton
    Stages stages() {
        return stages;
    }

    @Produces
    @Singleton
    OperatorActions operator() {
        return new OperatorActions(stages, this::reload);
    }

    private List<MetricsWriter.Source> series() {
        return series;
    }

    /** What the stages that are a {@link CauseSource} find wrong. */
    private List<Cause> causes(Instant now) {
        return all.stream()
                .flatMap(stage -> stage instanceof CauseSource source ? source.causes(now).stream() : Stream.empty())
                .toList();
    }

    /** The threads of the stages, each with its signs of life. */
    private Stream<Heartbeat> heartbeats() {
        return Stream.concat(
                Stream.of(stages.planner().heartbeat()), all.stream().flatMap(Stage::heartbeats));
    }
}
