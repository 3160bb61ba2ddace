package org.bolabaden.outrider.core.sidecar;

import jakarta.enterprise.inject.Produces;
import jakarta.enterprise.inject.Typed;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.OutboundAddressPolicy;
import org.bolabaden.outrider.core.config.Stage;
import org.bolabaden.outrider.core.config.checks.HealthCheckDefinition;
import org.bolabaden.outrider.core.config.running.RegistryReloader;
import org.bolabaden.outrider.core.config.running.RunningConfiguration;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.health.followed.EarlyMarkDownPolicies;
import org.bolabaden.outrider.core.health.followed.FollowedCheckFilter;
import org.bolabaden.outrider.core.health.followed.HaproxyServerReport;
import org.bolabaden.outrider.core.health.probe.ProbeListener;
import org.bolabaden.outrider.core.health.probe.ProbeMetrics;
import org.bolabaden.outrider.core.health.probe.ProbeRequestCountExchange;
import org.bolabaden.outrider.core.health.probe.ProbeResult;
import org.bolabaden.outrider.core.health.probe.RecentCheckDurations;
import org.bolabaden.outrider.core.health.probe.engine.ProbeEngine;
import org.bolabaden.outrider.core.health.replicas.RedisPrimaryReplicaMixDetector;
import org.bolabaden.outrider.core.health.standby.StandbyFailureFilter;
import org.bolabaden.outrider.core.health.verdicts.BackendHealth;
import org.bolabaden.outrider.core.health.verdicts.BackendVerdict;
import org.bolabaden.outrider.core.health.verdicts.BackendVerdictChange;
import org.bolabaden.outrider.core.health.verdicts.BusyBackendProber;
import org.bolabaden.outrider.core.health.verdicts.HealthTracker;
import org.bolabaden.outrider.core.health.verdicts.HealthTracker.Settings;
import org.bolabaden.outrider.core.health.verdicts.JudgedCheck;
import org.bolabaden.outrider.core.health.verdicts.ReachabilityProber;
import org.bolabaden.outrider.core.plan.PlannerThread;
import org.bolabaden.outrider.core.report.traffic.HealthCheckCounter;
import org.bolabaden.outrider.support.observe.Topic;

/** Makes the stages that check backends and judge their health, and joins them from the probe engine to the verdict. */
@Singleton
final class HealthCheckStages {
    @Produces
    @Singleton
    final ProbeEngine engine;

    @Produces
    @Singleton
    final HealthTracker health;

    @Produces
    @Singleton
    final RecentCheckDurations recent = new RecentCheckDurations();

    @Produces
    @Singleton
    final HealthCheckCounter counter;

    final OutboundAddressPolicy addresses;
    final FollowedCheckFilter followed;
    final EarlyMarkDownPolicies markDowns;

    @Produces
    @Singleton
    @Typed(FilteredChecks.class)
    final FilteredChecks filtered;

    private final ReachabilityProber reachability;
    private final RedisPrimaryReplicaMixDetector replicas;
    private final StandbyFailureFilter standbys;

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

    HealthCheckStages(
            StageContext context,
            RunningConfiguration configuration,
            RegistryReloader registry,
            ProbeRequestCountExchange exchange,
            PlannerThread planner,
            Topic<JudgedCheck> verdicts) {
        NodeSettings settings = context.settings();
        reachability = new ReachabilityProber(context.events(), configuration::get, this::health, this::engine);
        counter = new HealthCheckCounter(configuration::services, exchange);
        health = new HealthTracker(
                Settings.of(settings.healthChecks()),
                context.clock(),
                () -> ThreadLocalRandom.current().nextDouble(),
                change -> onVerdict(change, verdicts, planner),
                reachability,
                this::pace,
                new OnDemandCheckRunner(this::engine, counter));
        addresses = OutboundAddressPolicy.of(configuration::settings, configuration::services);
        replicas = new RedisPrimaryReplicaMixDetector(
                () -> registry.running().registry(), backend -> engine().probeOnce(backend));
        markDowns = new EarlyMarkDownPolicies(health, backend -> engine().probeSoon(backend));
        standbys = new StandbyFailureFilter(
                health::of,
                port -> engine().probeWithTimeout(port, port.check().schedule().timeout()),
                new Results(markDowns, recent, counter, replicas));
        followed = new FollowedCheckFilter(standbys, context.clock());
        filtered = new FilteredChecks(new ProbeMetrics(context.meters(), counter::sent), followed);
        engine = ProbeEngine.start(
                ProbeDefaults.settings(
                        settings.node(),
                        configuration::services,
                        settings.healthChecks().maxConcurrent(),
                        addresses),
                filtered,
                context.events());
    }

    private ProbeEngine engine() {
        return engine;
    }

    private HealthTracker health() {
        return health;
    }

    private Optional<Duration> pace(BackendId backend, BackendVerdict.Status settled) {
        return filtered.pace(backend, settled);
    }

    private void onVerdict(BackendVerdictChange change, Topic<JudgedCheck> verdicts, PlannerThread planner) {
        verdicts.publish(
                new JudgedCheck(change, health.of(change.backend().id()).flatMap(BackendHealth::last)));
        planner.replan();
    }

    /** Returns the filters that must know a configuration before HAProxy's reports of it arrive. */
    List<Stage> filters() {
        return List.of(standbys, followed, markDowns);
    }

    /** Returns the stages that make the checks, in the order in which they start. */
    List<Stage> checkers() {
        return List.of(recent, replicas, filtered, engine, reachability);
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

    /**
     * Makes extra checks on the probe engine. A discovered container gets none: its own request is patient already, and has
     * a rate limit.
     */
    record OnDemandCheckRunner(Supplier<ProbeEngine> engine, HealthCheckCounter counts) implements BusyBackendProber {
        @Override
        public boolean soon(Backend backend) {
            boolean written = isWritten(backend);
            if (written) {
                engine.get().probeSoon(backend.id());
            }
            return written;
        }

        @Override
        public CompletionStage<Boolean> passesWithin(Backend backend, Duration timeout) {
            if (!isWritten(backend) || backend.check() instanceof HealthCheckDefinition.Exec) {
                return CompletableFuture.completedFuture(false);
            }
            return engine.get().probeWithTimeout(backend, timeout).thenApply(result -> {
                counts.sent(backend, result);
                return result.passed();
            });
        }

        private static boolean isWritten(Backend backend) {
            return backend.check().schedule().maxWait().isEmpty();
        }
    }
}
