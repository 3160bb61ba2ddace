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

/**
 * Feeds HAProxy's state back to the earlier stages: the servers that it uses when Outrider first sees it, and the
 * backends that fail users' requests.
 */
final class HaproxyFeedback implements Stage {
    // HAProxy answers in a fraction of a millisecond, and a missing one fails at once. A slower one is left to the
    // applier.
    private static final Duration DEADLINE = Duration.ofMillis(250);
    private static final Logger LOG = Logger.getLogger(HaproxyFeedback.class);

    private final Supplier<Stages> stages;
    private final ProbeEngine engine;
    private final HaproxyMetrics metrics;
    private boolean stateRead;

    HaproxyFeedback(Supplier<Stages> stages, ProbeEngine engine, HaproxyMetrics metrics) {
        this.stages = stages;
        this.engine = engine;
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
            // The applier reports a missing HAProxy, and reads its state when it comes.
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
     * Adopts the state of a HAProxy that started after Outrider. It took its servers from its file as ready, which the
     * plans so far did not know.
     *
     * @return the number of the last plan that is outdated by this; 0 if none is
     */
    long onFirstSeen(ActualState found) {
        // HAProxy may have started with a file that was being replaced, so the files are compared again.
        stages.get().outputs().look();
        if (!adopt(found)) {
            return 0;
        }
        // The number is read before the request for a new plan, so that the new plan has a later one.
        long outdated = stages.get().planned().begun();
        stages.get().planner().replan();
        return outdated;
    }

    /**
     * Checks a backend at once after users' requests met an error there: as many checks as a verdict needs, within one
     * fast interval.
     */
    void onTrafficErrors(BackendId backend, PassiveCheckSignal signal) {
        NodeSettings.HealthChecks checks = stages.get().settings().healthChecks();
        if (checks.passive()) {
            metrics.suspected(signal);
            engine.suspect(backend, checks.consecutiveFailures(), checks.succession());
        }
    }
}
