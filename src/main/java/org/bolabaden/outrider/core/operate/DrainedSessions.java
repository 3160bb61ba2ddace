package org.bolabaden.outrider.core.operate;

import jakarta.inject.Singleton;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.core.config.running.RunningConfiguration;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.haproxy.HaproxySyncStage;
import org.bolabaden.outrider.core.haproxy.LocalHaproxy;
import org.bolabaden.outrider.core.haproxy.sessions.BackendSessionCounter;
import org.bolabaden.outrider.core.health.drain.DrainManager;
import org.jboss.logging.Logger;

/** Counts the sessions that drained backends still have. */
@Singleton
public final class DrainedSessions {
    private static final Logger LOG = Logger.getLogger(DrainedSessions.class);

    private final RunningConfiguration configuration;
    private final DrainManager drainManager;
    private final LocalHaproxy localHaproxy;
    private final DrainFollower follower;

    DrainedSessions(
            RunningConfiguration configuration,
            DrainManager drainManager,
            LocalHaproxy localHaproxy,
            DrainFollower follower) {
        this.configuration = configuration;
        this.drainManager = drainManager;
        this.localHaproxy = localHaproxy;
        this.follower = follower;
    }

    /**
     * Returns the present sessions of each drained backend. A backend of services.yaml is left out if neither proxy
     * has a server for it, or answers. Blocks for a second at most.
     */
    public Map<BackendId, BackendSessionCounter.Busy> all() {
        Map<BackendId, BackendSessionCounter.Busy> all = new HashMap<>(busyInHaproxy());
        follower.addSessions(all);
        return all;
    }

    private Map<BackendId, BackendSessionCounter.Busy> busyInHaproxy() {
        Optional<HaproxySyncStage> haproxy = localHaproxy.stage();
        try {
            return haproxy.isPresent()
                    ? haproxy.get().busy(drainManager.inForce().among(configuration.services()))
                    : Map.of();
        } catch (IOException silent) {
            // Only a debug line: the stage that applies plans to HAProxy already reports that it does not answer.
            LOG.debug("cannot read the drained servers' session counts from HAProxy", silent);
            return Map.of();
        }
    }
}
