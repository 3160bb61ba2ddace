package org.bolabaden.outrider.core.sidecar;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import io.smallrye.common.annotation.Identifier;
import io.vertx.core.Vertx;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.core.config.running.RunningConfiguration;
import org.bolabaden.outrider.core.health.drain.DrainManager;
import org.bolabaden.outrider.core.plan.LatestPlan;
import org.bolabaden.outrider.core.plan.PlannerThread;
import org.bolabaden.outrider.core.report.api.ApiHttpServer;
import org.bolabaden.outrider.core.report.api.agentcheck.AgentCheckServer;
import org.bolabaden.outrider.support.events.EventLog;
import org.bolabaden.outrider.support.events.LibraryLogEventBridge;
import org.bolabaden.outrider.support.observe.ThreadHealth;
import org.bolabaden.outrider.support.systemd.SdNotifySender;

/** Starts the stages with Quarkus, and stops them with it. */
@ApplicationScoped
class Sidecar {
    private final StageLifecycle lifecycle;
    private final StageLifecycle.Order order;
    private final PlanLoop planLoop;
    private final SystemdNotifier notifier;
    private final RunningConfiguration configuration;
    private final EventLog eventLog;
    private final DrainManager drainManager;
    private final PlannerThread planner;
    private final LatestPlan latestPlan;
    private final ThreadHealth threadHealth;
    private final Vertx httpVertx;
    private final Vertx vertx;
    private final MeterRegistry meters;
    private final ApiHttpServer apiServer;
    private Optional<AgentCheckServer> agentCheck = Optional.empty();
    private Optional<ThreadWatchdog> watchdog = Optional.empty();
    private Optional<SdNotifySender> systemd = Optional.empty();

    Sidecar(
            StageLifecycle lifecycle,
            StageLifecycle.Order order,
            PlanLoop planLoop,
            StageMetrics metrics,
            SystemdNotifier notifier,
            RunningConfiguration configuration,
            EventLog eventLog,
            DrainManager drainManager,
            PlannerThread planner,
            LatestPlan latestPlan,
            ThreadHealth threadHealth,
            Vertx httpVertx,
            @Identifier(BackgroundVertxProducer.NAME) Vertx vertx,
            MeterRegistry meters,
            ApiHttpServer apiServer) {
        this.lifecycle = lifecycle;
        this.order = order;
        this.planLoop = planLoop;
        this.notifier = notifier;
        this.configuration = configuration;
        this.eventLog = eventLog;
        this.drainManager = drainManager;
        this.planner = planner;
        this.latestPlan = latestPlan;
        this.threadHealth = threadHealth;
        this.httpVertx = httpVertx;
        this.vertx = vertx;
        this.meters = meters;
        this.apiServer = apiServer;
        metrics.register();
    }

    void start(@Observes StartupEvent event) throws IOException {
        planner.start(planLoop::plan);
        lifecycle.start(order);
        try {
            apiServer.open();
        } catch (IOException | RuntimeException refused) {
            // Quarkus sends no shutdown event after a failed start, and takes its beans away from stages that still
            // run.
            planner.close();
            lifecycle.stop();
            throw refused;
        }
        agentCheck = configuration
                .settings()
                .api()
                .agentCheck()
                .map(listen ->
                        AgentCheckServer.start(vertx, listen, configuration, latestPlan, drainManager, eventLog));
        ThreadWatchdog threadWatchdog = new ThreadWatchdog(
                threadHealth,
                eventLog,
                Map.of("vert.x-eventloop", httpVertx, BackgroundVertxProducer.EVENT_LOOP, vertx));
        watchdog = Optional.of(threadWatchdog);
        Gauge.builder(
                        "outrider.threads.stuck",
                        threadWatchdog,
                        now -> now.faults().size())
                .description("Threads of this sidecar that are stuck.")
                .register(meters);
        systemd = notifier.start(threadWatchdog);
    }

    void stop(@Observes ShutdownEvent event) {
        // Vert.x logs an exception for a connection that arrives while its server closes.
        LibraryLogEventBridge.silence();
        systemd.ifPresent(SdNotifySender::close);
        watchdog.ifPresent(ThreadWatchdog::close);
        agentCheck.ifPresent(AgentCheckServer::close);
        apiServer.close();
        planner.close();
        planLoop.giveWeightsBack();
        lifecycle.stop();
        vertx.close();
    }
}
