package org.bolabaden.outrider.features.peers;

import io.quarkus.arc.WithCaching;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Provider;
import jakarta.inject.Singleton;
import java.util.function.Supplier;
import org.bolabaden.outrider.config.distribution.replication.RegistryReplicationStage;
import org.bolabaden.outrider.config.registry.running.RegistryReloader;
import org.bolabaden.outrider.config.registry.running.RunningConfiguration;
import org.bolabaden.outrider.fleet.peers.HealthCheckDeduplicator;
import org.bolabaden.outrider.fleet.peers.PeerReportTracker;
import org.bolabaden.outrider.fleet.routing.saved.ServicesExpectedAfterRestore;
import org.bolabaden.outrider.health.drain.DrainManager;
import org.bolabaden.outrider.health.drain.PeerDrainSupplier;
import org.bolabaden.outrider.health.probe.ProbeRequestCountExchange;
import org.bolabaden.outrider.health.probe.engine.ProbeEngine;
import org.bolabaden.outrider.health.sentinel.PrimaryTrackingStage;
import org.bolabaden.outrider.health.verdicts.HealthTracker;
import org.bolabaden.outrider.plan.PlannerThread;
import org.bolabaden.outrider.sidecar.StageContext;

/** Makes the stage for the peers' reports. It is made before the registry is loaded, since it may hold a change of that. */
final class PeersWiring {
    private PeersWiring() {}

    @Produces
    @Singleton
    static PeerReportTracker peers(
            StageContext context,
            RunningConfiguration running,
            PlannerThread planner,
            @WithCaching Provider<OwnReport> report,
            @WithCaching Provider<DrainManager> drains,
            @WithCaching Provider<RegistryReplicationStage> replication,
            @WithCaching Provider<HealthCheckDeduplicator> sharing,
            Provider<PrimaryTrackingStage> primaries,
            @WithCaching Provider<PeerNews> news) {
        ServicesExpectedAfterRestore.keepExpected(
                context.settings().node(),
                context.stateDirectory(),
                context.events(),
                context.clock().instant());
        return new PeerReportTracker(
                context.vertx(),
                context.settings(),
                new PeerReportTracker.Inputs(
                        () -> report.get().get(),
                        running::get,
                        () -> drains.get().inForce(),
                        () -> replication.get().version(),
                        sharing::get,
                        service -> primaries.get().offeredAt(service, running.services())),
                new PeerReportTracker.Listeners(
                        planner::replan,
                        () -> news.get().onRoutes(),
                        () -> news.get().onCertificates(),
                        () -> news.get().onProtectedSites(),
                        () -> news.get().onMembers()),
                context.events(),
                context.clock());
    }

    @Produces
    @Singleton
    static Supplier<PeerDrainSupplier> drains(PeerReportTracker peers, RegistryReloader registry) {
        return peers.known(registry.running())::get;
    }

    @Produces
    @Singleton
    static ProbeRequestCountExchange checkCounts(PeerReportTracker peers) {
        return peers.probeCounts();
    }

    @Produces
    @Singleton
    static HealthCheckDeduplicator sharing(
            StageContext context, HealthTracker health, ProbeEngine engine, RunningConfiguration running) {
        return new HealthCheckDeduplicator(context.vertx(), health, engine, running::get);
    }
}
