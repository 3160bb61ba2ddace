package org.bolabaden.outrider.core.sidecar;

import jakarta.inject.Singleton;
import java.util.Optional;
import org.bolabaden.outrider.core.config.Stage;
import org.bolabaden.outrider.core.haproxy.HaproxySyncStage;
import org.bolabaden.outrider.core.haproxy.LocalHaproxy;
import org.bolabaden.outrider.core.haproxy.follow.HaproxyBackendDiscovery;
import org.bolabaden.outrider.core.haproxy.follow.HaproxyDiscoveryStage;
import org.bolabaden.outrider.core.plan.PlannerThread;

/** The stages that drive HAProxy and read from it. */
@Singleton
record HaproxyStages(
        StageContext context,
        LocalHaproxy haproxy,
        HaproxyHealthFeedback feedback,
        HaproxyBackendDiscovery source,
        HealthCheckStages checks,
        PlannerThread planner,
        StageLifecycle lifecycle) {
    Optional<HaproxySyncStage> applier() {
        return haproxy.stage();
    }

    /**
     * Makes the stage that follows a hand-written haproxy.cfg. In a file of the built-in templates, HAProxy's checks know
     * nothing that Outrider's do not.
     */
    Optional<Stage> following() {
        HaproxyDiscoveryStage.Listeners listeners = new HaproxyDiscoveryStage.Listeners(
                actual -> lifecycle.followHaproxy(() -> feedback.adopt(actual)), checks::reported, planner::replan);
        return applier()
                .filter(_ -> context.settings().templates().stream()
                        .noneMatch(one -> one.kind().startsWith("builtin:haproxy")))
                .map(stage -> new HaproxyDiscoveryStage(source, stage, listeners, context.events()));
    }
}
