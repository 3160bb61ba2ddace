package org.bolabaden.outrider.core.health.outliers;

import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.health.verdicts.HealthTracker;
import org.bolabaden.outrider.core.health.weights.PoolBalancingConfig;
import org.bolabaden.outrider.support.events.EventSink;
import org.bolabaden.outrider.support.observe.ResponseCounts;

/** The real {@link OutlierDetectionStage} beside a HAProxy, without its thread. */
public record SimulatedOutliers(OutlierDetectionStage stage) {
    public static SimulatedOutliers of(
            Supplier<BackendsInRotation> plan,
            HealthTracker health,
            Supplier<Map<BackendId, ResponseCounts>> counts,
            OutlierDetectionStage.Prober prober,
            Path state,
            Runnable replan,
            EventSink events) {
        return new SimulatedOutliers(new OutlierDetectionStage(
                new OutlierDetectionStage.Inputs(
                        plan,
                        health,
                        _ -> PoolBalancingConfig.BY_REGISTRY,
                        () -> Optional.of(counts.get()),
                        Optional::empty,
                        () -> {},
                        Map::of,
                        Optional::empty,
                        Set::of,
                        new SaturatedBackendAnnouncements((_, _) -> false, _ -> {}),
                        prober),
                state,
                replan,
                events));
    }

    public void turn(Instant now) {
        stage.iterate(now);
    }
}
