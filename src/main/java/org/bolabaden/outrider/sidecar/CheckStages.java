package org.bolabaden.outrider.sidecar;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ThreadLocalRandom;
import org.bolabaden.outrider.config.registry.AddressRule;
import org.bolabaden.outrider.config.registry.Backend;
import org.bolabaden.outrider.config.registry.settings.NodeSettings;
import org.bolabaden.outrider.config.registry.values.BackendId;
import org.bolabaden.outrider.fleet.peers.CheckSharingStage;
import org.bolabaden.outrider.fleet.watch.ContainerWatch;
import org.bolabaden.outrider.health.followed.FallGuards;
import org.bolabaden.outrider.health.followed.FollowedChecks;
import org.bolabaden.outrider.health.followed.ProxyReport;
import org.bolabaden.outrider.health.probe.ProbeListener;
import org.bolabaden.outrider.health.probe.ProbeMetrics;
import org.bolabaden.outrider.health.probe.ProbeResult;
import org.bolabaden.outrider.health.probe.RecentChecks;
import org.bolabaden.outrider.health.probe.engine.ProbeEngine;
import org.bolabaden.outrider.health.replicas.ReplicaWatch;
import org.bolabaden.outrider.health.standby.StandbyWatch;
import org.bolabaden.outrider.health.verdicts.HealthTracker;
import org.bolabaden.outrider.health.verdicts.HealthTracker.Judgement;
import org.bolabaden.outrider.health.verdicts.WitnessChecker;
import org.bolabaden.outrider.report.traffic.HealthCheckCounter;

/** The stages that check backends and judge their health. */
record CheckStages(
        AddressRule addresses,
        ProbeEngine engine,
        ContainerWatch watch,
        HealthTracker health,
        RecentChecks recent,
        WitnessChecker witnesses,
        CheckSharingStage sharing,
        HealthCheckCounter counts,
        ReplicaWatch replicas,
        StandbyWatch standbys,
        FollowedChecks followed,
        FallGuards falls) {
    /** Hands each result to the list of recent checks, to the counts, to the watch for replicas and to the health tracker. */
    private record Results(ProbeListener health, RecentChecks recent, HealthCheckCounter counts, ReplicaWatch replicas)
            implements ProbeListener {
        @Override
        public Duration onResult(Backend backend, ProbeResult result) {
            recent.onResult(backend, result);
            counts.judged(backend, result);
            replicas.checked(backend, result);
            return health.onResult(backend, result);
        }

        @Override
        public Optional<Duration> oneMore(Backend backend, ProbeResult failed) {
            return health.oneMore(backend, failed);
        }
    }

    static CheckStages of(StageContext context, ConfigurationStages configuration, LateBoundStages later) {
        NodeSettings settings = context.settings();
        WitnessChecker witnesses =
                new WitnessChecker(context.events(), configuration::running, later::health, later::engine);
        HealthCheckCounter counts = new HealthCheckCounter(
                configuration::services, configuration.peers().checkNotices());
        HealthTracker health = new HealthTracker(
                Judgement.of(settings.healthChecks()),
                context.clock(),
                () -> ThreadLocalRandom.current().nextDouble(),
                later::onVerdict,
                witnesses,
                later.sharedPacing().orWhileUp(configuration.discovery().view()::pace),
                new EngineChecks(later::engine, counts));

        ProbeMetrics probes = new ProbeMetrics(context.meters(), counts::sent);
        RecentChecks recent = new RecentChecks();
        AddressRule addresses = AddressRule.of(configuration::settings, configuration::services);
        ReplicaWatch replicas = new ReplicaWatch(
                () -> configuration.registry().running().registry(),
                backend -> later.engine().probeOnce(backend));
        FallGuards falls = new FallGuards(health);
        StandbyWatch standbys = new StandbyWatch(
                health::of,
                port -> later.engine()
                        .probePatiently(port, port.check().schedule().timeout()),
                new Results(falls, recent, counts, replicas));
        FollowedChecks followed = new FollowedChecks(standbys, context.clock());
        ContainerWatch watch = new ContainerWatch(
                configuration.discovery(),
                later::engine,
                health,
                followed,
                probes,
                () -> configuration.peers().fleet().healthyRoutes(),
                configuration.peers()::publishSoon);
        ProbeEngine engine = ProbeEngine.start(
                ProbeDefaults.settings(
                        settings.node(),
                        configuration::services,
                        settings.healthChecks().maxConcurrent(),
                        addresses),
                watch,
                context.events());
        CheckSharingStage sharing = new CheckSharingStage(context.vertx(), health, engine, configuration::running);
        return new CheckStages(
                addresses, engine, watch, health, recent, witnesses, sharing, counts, replicas, standbys, followed,
                falls);
    }

    /** Makes one check beside the schedule, which does not count as a visitor either. */
    CompletionStage<ProbeResult> probeOnce(Backend backend, Backend request) {
        return engine.probeOnce(request).thenApply(result -> {
            counts.sent(backend, result);
            return result;
        });
    }

    /** Takes what HAProxy says of its servers. */
    void reported(Map<BackendId, ProxyReport> reports) {
        standbys.reported(reports, Instant.now());
        health.checkedByUsersHaproxy(falls.reported(reports));
        followed.reported(reports).forEach(engine::probeSoon);
    }
}
