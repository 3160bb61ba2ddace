package org.bolabaden.outrider.features.fleet;

import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.bolabaden.outrider.core.config.running.RegistryReloader;
import org.bolabaden.outrider.core.config.running.RunningConfiguration;
import org.bolabaden.outrider.core.health.drain.DrainManager;
import org.bolabaden.outrider.core.health.drain.PeerDrainSupplier;
import org.bolabaden.outrider.core.health.probe.ProbeRequestCountExchange;
import org.bolabaden.outrider.core.health.probe.engine.ProbeEngine;
import org.bolabaden.outrider.core.health.sentinel.PrimaryTrackingStage;
import org.bolabaden.outrider.core.health.verdicts.HealthTracker;
import org.bolabaden.outrider.core.health.verdicts.JudgedCheck;
import org.bolabaden.outrider.core.plan.PlannerThread;
import org.bolabaden.outrider.core.sidecar.StageContext;
import org.bolabaden.outrider.features.fleet.peers.HealthCheckDeduplicator;
import org.bolabaden.outrider.features.fleet.peers.OwnReportExchange;
import org.bolabaden.outrider.features.fleet.peers.PeerReportTracker;
import org.bolabaden.outrider.features.fleet.routing.saved.ServicesExpectedAfterRestore;
import org.bolabaden.outrider.support.observe.Topic;

/** Makes the stage for the peers' reports. It is made before the registry is loaded, since it may hold a change of that. */
final class PeersWiring {
    private PeersWiring() {}

    @Produces
    @Singleton
    static PeerReportTracker peers(
            StageContext context,
            PeerReportTracker.OfferedRegistry offered,
            PlannerThread planner,
            Topic<JudgedCheck> verdicts) {
        ServicesExpectedAfterRestore.keepExpected(
                context.settings().node(),
                context.stateDirectory(),
                context.events(),
                context.clock().instant());
        PeerReportTracker peers =
                new PeerReportTracker(context.vertx(), context.settings(), offered, context.events(), context.clock());
        peers.drains().onChange(planner::replan);
        verdicts.onChange(peers::publishSoon);
        AtomicBoolean removed = new AtomicBoolean();
        peers.ticks().onChange(() -> {
            boolean now = peers.membership().isRemoved();
            if (removed.getAndSet(now) != now) {
                planner.replan();
            }
        });
        return peers;
    }

    @Produces
    @Singleton
    static OwnReportExchange exchange(
            StageContext context,
            PeerReportTracker peers,
            OwnReport report,
            RunningConfiguration running,
            DrainManager drains,
            HealthCheckDeduplicator sharing,
            PrimaryTrackingStage primaries) {
        return new OwnReportExchange(
                context.vertx(),
                peers,
                new OwnReportExchange.Inputs(
                        report::get,
                        running,
                        drains::inForce,
                        sharing,
                        service -> primaries.offeredAt(service, running.services())),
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
