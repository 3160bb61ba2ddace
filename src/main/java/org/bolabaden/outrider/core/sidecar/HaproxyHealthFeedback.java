package org.bolabaden.outrider.core.sidecar;

import jakarta.inject.Singleton;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.Configuration;
import org.bolabaden.outrider.core.config.Stage;
import org.bolabaden.outrider.core.config.running.RunningConfiguration;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.haproxy.HaproxyMetrics;
import org.bolabaden.outrider.core.haproxy.desired.ServersUpAtStartup;
import org.bolabaden.outrider.core.haproxy.socket.ActualState;
import org.bolabaden.outrider.core.haproxy.socket.RuntimeSocket;
import org.bolabaden.outrider.core.haproxy.traffic.PassiveCheckSignal;
import org.bolabaden.outrider.core.haproxy.traffic.TrafficCountersListener;
import org.bolabaden.outrider.core.health.sentinel.PrimaryTrackingStage;
import org.bolabaden.outrider.core.plan.LatestPlan;
import org.bolabaden.outrider.core.plan.PlannerThread;
import org.bolabaden.outrider.support.observe.Signal;
import org.jboss.logging.Logger;

/**
 * Feeds HAProxy's state back to the earlier stages: the servers that it uses when Outrider first sees it, and the
 * backends that fail users' requests.
 */
@Singleton
final class HaproxyHealthFeedback implements Stage, TrafficCountersListener {
    // The timeout for reading HAProxy's state at the start. It normally answers, or fails, within a millisecond. If it
    // is slower, the stage that applies plans to HAProxy reads the state later.
    private static final Duration DEADLINE = Duration.ofMillis(250);
    private static final Logger LOG = Logger.getLogger(HaproxyHealthFeedback.class);

    private final RunningConfiguration configuration;
    private final PrimaryTrackingStage primaryTracker;
    private final PlannerThread planner;
    private final LatestPlan latestPlan;
    private final HealthCheckStages checkStages;
    private final HaproxyMetrics metrics;
    final Signal firstContact = new Signal();
    final Signal counted = new Signal();
    private boolean stateRead;

    HaproxyHealthFeedback(
            RunningConfiguration configuration,
            PrimaryTrackingStage primaryTracker,
            PlannerThread planner,
            LatestPlan latestPlan,
            HealthCheckStages checkStages,
            HaproxyMetrics metrics) {
        this.configuration = configuration;
        this.primaryTracker = primaryTracker;
        this.planner = planner;
        this.latestPlan = latestPlan;
        this.checkStages = checkStages;
        this.metrics = metrics;
    }

    /**
     * Reads HAProxy's state before the first check, which would otherwise decide at once about a backend that has no
     * history.
     */
    @Override
    public void configure(Configuration now) {
        if (!stateRead) {
            stateRead = true;
            now.settings().haproxy().socket().ifPresent(this::readState);
        }
    }

    private void readState(String socket) {
        try {
            adopt(ActualState.read(new RuntimeSocket(socket, DEADLINE)));
        } catch (IOException notThere) {
            // The stage that applies plans to HAProxy reports its absence, and reads its state once it runs.
            LOG.debug("HAProxy does not answer while Outrider starts; its state is read later", notThere);
        }
    }

    /** Takes over which servers are in use, and returns true if that calls for a new plan. */
    boolean adopt(ActualState actual) {
        Map<BackendId, InetAddress> serving = ServersUpAtStartup.of(
                        actual, configuration.services().services().values())
                .serving();
        boolean held = primaryTracker.adopt(
                serving.keySet().stream().collect(Collectors.groupingBy(BackendId::service, Collectors.toSet())));
        return checkStages.health.adopt(serving) || held;
    }

    /**
     * Takes over which servers are in use from a HAProxy that started after Outrider, and requests a new plan if
     * needed. That HAProxy made the servers in its file ready, which earlier plans did not know.
     *
     * @return the number of the last plan that is outdated by this; 0 if none is
     */
    long onFirstSeen(ActualState actual) {
        firstContact.fire();
        if (!adopt(actual)) {
            return 0;
        }
        // Read the latest plan's number before requesting a new plan, so that the new one does not count as outdated.
        long outdated = latestPlan.begun();
        planner.replan();
        return outdated;
    }

    /**
     * Checks a backend at once after users' requests met an error there: as many checks as a verdict needs, within one
     * fast interval.
     */
    @Override
    public void suspected(BackendId backend, PassiveCheckSignal signal) {
        NodeSettings.HealthChecks checks = configuration.settings().healthChecks();
        // A busy backend looks stalled again and again, and more checks would only lengthen its queue.
        if (checks.passive()
                && !(signal == PassiveCheckSignal.STALL
                        && checkStages.health.busy().contains(backend))) {
            metrics.suspected(signal);
            if (signal == PassiveCheckSignal.CONNECT_ERRORS) {
                checkStages.followed.connectionFailed(backend);
                checkStages.markDowns.connectionFailed(backend);
            }
            checkStages.engine.suspect(backend, checks.consecutiveFailures(), checks.succession());
        }
    }

    @Override
    public void answered(BackendId backend, Instant after) {
        checkStages.health.answeredClient(backend, after);
    }

    @Override
    public void counted() {
        counted.fire();
    }
}
