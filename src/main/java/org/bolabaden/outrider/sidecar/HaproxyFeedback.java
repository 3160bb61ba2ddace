package org.bolabaden.outrider.sidecar;

import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.bolabaden.outrider.haproxy.ActualState;
import org.bolabaden.outrider.haproxy.HaproxyMetrics;
import org.bolabaden.outrider.haproxy.PassiveCheckSignal;
import org.bolabaden.outrider.haproxy.RuntimeSocket;
import org.bolabaden.outrider.haproxy.ServersInUse;
import org.bolabaden.outrider.probe.ProbeEngine;
import org.bolabaden.outrider.registry.BackendId;
import org.bolabaden.outrider.registry.Configuration;
import org.bolabaden.outrider.registry.NodeSettings;
import org.bolabaden.outrider.registry.Stage;
import org.bolabaden.outrider.stages.Stages;
import org.jboss.logging.Logger;

/** What HAProxy tells the stages before it: whom it serves when we meet it, and which backends fail users' requests. */
final class HaproxyFeedback implements Stage {
    // HAProxy answers in a fraction of a millisecond, and nobody at once; what answers later is met by the applier.
    private static final Duration DEADLINE = Duration.ofMillis(250);
    private static final Logger LOG = Logger.getLogger(HaproxyFeedback.class);

    private final Supplier<Stages> stages;
    private final ProbeEngine engine;
    private final HaproxyMetrics metrics;
    private boolean met;

    HaproxyFeedback(Supplier<Stages> stages, ProbeEngine engine, HaproxyMetrics metrics) {
        this.stages = stages;
        this.engine = engine;
        this.metrics = metrics;
    }

    /** Meets HAProxy before the first check, which would decide at once over a backend of which nothing is known. */
    @Override
    public void configure(Configuration now) {
        if (!met) {
            met = true;
            now.settings().haproxy().socket().ifPresent(this::meet);
        }
    }

    private void meet(String socket) {
        try {
            adopt(ActualState.read(new RuntimeSocket(socket, DEADLINE)));
        } catch (IOException notThere) {
            // The applier reports it, and meets HAProxy when it comes.
            LOG.debug("HAProxy does not answer at the start", notThere);
        }
    }

    private boolean adopt(ActualState found) {
        Map<BackendId, InetAddress> serving = ServersInUse.of(
                        found, stages.get().services().services().values())
                .serving();
        boolean held = stages.get()
                .primaries()
                .adopt(serving.keySet().stream()
                        .collect(Collectors.groupingBy(BackendId::service, Collectors.toSet())));
        return stages.get().health().adopt(serving) || held;
    }

    /**
     * HAProxy came up after us, with servers that it took from its file as ready: what was planned knew nothing of it.
     *
     * @return the last plan that is outdated by that; 0: none
     */
    long onFirstSeen(ActualState found) {
        // It may have started with a file that was being replaced.
        stages.get().outputs().look();
        if (!adopt(found)) {
            return 0;
        }
        // Before the request: the plan that answers it has a later number.
        long outdated = stages.get().planned().begun();
        stages.get().planner().replan();
        return outdated;
    }

    /** Users' requests met an error: as many checks as a verdict needs, over one fast interval. */
    void onTrafficErrors(BackendId backend, PassiveCheckSignal signal) {
        NodeSettings.HealthChecks checks = stages.get().settings().healthChecks();
        if (checks.passive()) {
            metrics.suspected(signal);
            engine.suspect(backend, checks.consecutiveFailures(), checks.succession());
        }
    }
}
