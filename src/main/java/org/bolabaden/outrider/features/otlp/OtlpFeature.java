package org.bolabaden.outrider.features.otlp;

import jakarta.inject.Singleton;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.config.registry.Stage;
import org.bolabaden.outrider.health.probe.ProbeResult;
import org.bolabaden.outrider.health.verdicts.BackendVerdictChange;
import org.bolabaden.outrider.plan.PlanToApply;
import org.bolabaden.outrider.report.otlp.BackgroundOtlpExporter;
import org.bolabaden.outrider.sidecar.CoreListener;
import org.bolabaden.outrider.sidecar.Feature;
import org.bolabaden.outrider.sidecar.SidecarLaunchInputs;
import org.bolabaden.outrider.support.events.EventLog;
import org.bolabaden.outrider.support.observe.ScrapedSeries;
import org.bolabaden.outrider.support.observe.SharedPrometheusRegistry;
import org.bolabaden.outrider.support.observe.SidecarStart;

/** Exports events, metrics and the traces of verdicts, if watcher.yaml names a collector at the start. */
@Singleton
public final class OtlpFeature implements Feature.Witness, CoreListener, Stage {
    private final Optional<BackgroundOtlpExporter> exporter;

    OtlpFeature(
            SidecarLaunchInputs launch,
            SidecarStart start,
            EventLog events,
            SharedPrometheusRegistry prometheus,
            ScrapedSeries series) {
        exporter = BackgroundOtlpExporter.start(
                launch.settings,
                start.version(),
                events,
                new BackgroundOtlpExporter.Series(prometheus, series::sources),
                Clock.systemUTC());
    }

    @Override
    public List<Stage> stages() {
        return List.of(this);
    }

    @Override
    public void onVerdict(BackendVerdictChange change, Optional<ProbeResult> lastCheck) {
        exporter.ifPresent(export -> export.judged(change, lastCheck));
    }

    @Override
    public void onPlan(PlanToApply update) {
        exporter.ifPresent(export -> export.planned(update.plan().sequence(), update.readAt()));
    }

    @Override
    public void onApplied(long plan) {
        exporter.ifPresent(export -> export.proven(plan));
    }

    @Override
    public void close() {
        exporter.ifPresent(BackgroundOtlpExporter::close);
    }
}
