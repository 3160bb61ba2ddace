package org.bolabaden.outrider.sidecar;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ThreadLocalRandom;
import org.bolabaden.outrider.config.registry.Backend;
import org.bolabaden.outrider.config.registry.OutboundAddressPolicy;
import org.bolabaden.outrider.config.registry.settings.NodeSettings;
import org.bolabaden.outrider.config.registry.values.BackendId;
import org.bolabaden.outrider.fleet.containerhealth.RedundantCheckFilter;
import org.bolabaden.outrider.fleet.peers.HealthCheckDeduplicator;
import org.bolabaden.outrider.health.followed.EarlyMarkDownPolicies;
import org.bolabaden.outrider.health.followed.FollowedCheckFilter;
import org.bolabaden.outrider.health.followed.HaproxyServerReport;
import org.bolabaden.outrider.health.probe.ProbeListener;
import org.bolabaden.outrider.health.probe.ProbeMetrics;
import org.bolabaden.outrider.health.probe.ProbeResult;
import org.bolabaden.outrider.health.probe.RecentCheckDurations;
import org.bolabaden.outrider.health.probe.engine.ProbeEngine;
import org.bolabaden.outrider.health.replicas.RedisPrimaryReplicaMixDetector;
import org.bolabaden.outrider.health.standby.StandbyFailureFilter;
import org.bolabaden.outrider.health.verdicts.HealthTracker;
import org.bolabaden.outrider.health.verdicts.HealthTracker.Settings;
import org.bolabaden.outrider.health.verdicts.ReachabilityProber;
import org.bolabaden.outrider.report.traffic.HealthCheckCounter;

/** The stages that check backends and judge their health. */
record HealthCheckStages(
        OutboundAddressPolicy addresses,
        ProbeEngine engine,
        RedundantCheckFilter redundantChecks,
        HealthTracker health,
        RecentCheckDurations recent,
        ReachabilityProber reachability,
        HealthCheckDeduplicator sharing,
        HealthCheckCounter counter,
        RedisPrimaryReplicaMixDetector replicas,
        StandbyFailureFilter standbys,
        FollowedCheckFilter followed,
        EarlyMarkDownPolicies markDowns) {
    /**
     * Hands each result to the list of recent checks, to the counts, to the watch for replicas and to the health
     * tracker.
     */
    private record Results(
            ProbeListener health,
            RecentCheckDurations recent,
            HealthCheckCounter counter,
            RedisPrimaryReplicaMixDetector replicas)
            implements ProbeListener {
        @Override
        public Duration onResult(Backend backend, ProbeResult result) {
            recent.onResult(backend, result);
            counter.judged(backend, result);
            replicas.checked(backend, result);
            return health.onResult(backend, result);
        }

        @Override
        public Optional<Duration> extraCheck(Backend backend, ProbeResult failed) {
            return health.extraCheck(backend, failed);
        }
    }

    static HealthCheckStages of(
            StageContext context, ConfigurationStages configuration, CircularDependencyCallbacks callbacks) {
        NodeSettings settings = context.settings();
        ReachabilityProber reachability =
                new ReachabilityProber(context.events(), configuration::running, callbacks::health, callbacks::engine);
        HealthCheckCounter counter = new HealthCheckCounter(
                configuration::services, configuration.peers().probeCounts());
        HealthTracker health = new HealthTracker(
                Settings.of(settings.healthChecks()),
                context.clock(),
                () -> ThreadLocalRandom.current().nextDouble(),
                callbacks::onVerdict,
                reachability,
                callbacks.sharedPacing().orWhileUp(configuration.discovery().view()::minInterval),
                new OnDemandCheckRunner(callbacks::engine, counter));

        ProbeMetrics probes = new ProbeMetrics(context.meters(), counter::sent);
        RecentCheckDurations recent = new RecentCheckDurations();
        OutboundAddressPolicy addresses = OutboundAddressPolicy.of(configuration::settings, configuration::services);
        RedisPrimaryReplicaMixDetector replicas = new RedisPrimaryReplicaMixDetector(
                () -> configuration.registry().running().registry(),
                backend -> callbacks.engine().probeOnce(backend));
        EarlyMarkDownPolicies markDowns =
                new EarlyMarkDownPolicies(health, backend -> callbacks.engine().probeSoon(backend));
        StandbyFailureFilter standbys = new StandbyFailureFilter(
                health::of,
                port -> callbacks
                        .engine()
                        .probeWithTimeout(port, port.check().schedule().timeout()),
                new Results(markDowns, recent, counter, replicas));
        FollowedCheckFilter followed = new FollowedCheckFilter(standbys, context.clock());
        RedundantCheckFilter redundantChecks = new RedundantCheckFilter(
                configuration.discovery(),
                callbacks::engine,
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
                redundantChecks,
                context.events());
        HealthCheckDeduplicator sharing =
                new HealthCheckDeduplicator(context.vertx(), health, engine, configuration::running);
        return new HealthCheckStages(
                addresses,
                engine,
                redundantChecks,
                health,
                recent,
                reachability,
                sharing,
                counter,
                replicas,
                standbys,
                followed,
                markDowns);
    }

    /** Makes one check beside the schedule, which does not count as a client either. */
    CompletionStage<ProbeResult> probeOnce(Backend backend, Backend request) {
        return engine.probeOnce(request).thenApply(result -> {
            counter.sent(backend, result);
            return result;
        });
    }

    /** Takes what HAProxy says of its servers. */
    void reported(Map<BackendId, HaproxyServerReport> reports) {
        standbys.reported(reports, Instant.now());
        health.checkedByUsersHaproxy(markDowns.reported(reports));
        followed.reported(reports).forEach(engine::probeSoon);
    }
}
