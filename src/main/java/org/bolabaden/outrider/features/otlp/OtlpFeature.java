package org.bolabaden.outrider.features.otlp;

import jakarta.inject.Singleton;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.core.config.Stage;
import org.bolabaden.outrider.core.health.verdicts.JudgedCheck;
import org.bolabaden.outrider.core.plan.LatestPlan;
import org.bolabaden.outrider.core.sidecar.Feature;
import org.bolabaden.outrider.core.sidecar.SidecarLaunchInputs;
import org.bolabaden.outrider.features.otlp.export.BackgroundOtlpExporter;
import org.bolabaden.outrider.support.events.EventLog;
import org.bolabaden.outrider.support.observe.ScrapedSeries;
import org.bolabaden.outrider.support.observe.SharedPrometheusRegistry;
import org.bolabaden.outrider.support.observe.SidecarStart;
import org.bolabaden.outrider.support.observe.Topic;

/** Exports events, metrics and the traces of verdicts, if watcher.yaml names a collector at the start. */
@Singleton
public final class OtlpFeature implements Feature.Witness, Stage {
    private final Optional<BackgroundOtlpExporter> exporter;

    OtlpFeature(
            SidecarLaunchInputs launch,
            SidecarStart start,
            EventLog events,
            SharedPrometheusRegistry prometheus,
            ScrapedSeries series,
            Topic<JudgedCheck> verdicts,
            LatestPlan plans) {
        exporter = BackgroundOtlpExporter.start(
                launch.settings,
                start.version(),
                events,
                new BackgroundOtlpExporter.Series(prometheus, series::sources),
                Clock.systemUTC());
        exporter.ifPresent(export -> {
            verdicts.subscribe(judged -> export.judged(judged.change(), judged.last()));
            plans.made.subscribe(update -> export.planned(update.plan().sequence(), update.readAt()));
            plans.applied.subscribe(export::proven);
        });
    }

    @Override
    public List<Stage> stages() {
        return List.of(this);
    }

    @Override
    public void close() {
        exporter.ifPresent(BackgroundOtlpExporter::close);
    }
}
