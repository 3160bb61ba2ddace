package org.bolabaden.outrider.features.alerts;

import io.micrometer.core.instrument.MeterRegistry;
import io.smallrye.common.annotation.Identifier;
import io.vertx.core.Vertx;
import jakarta.annotation.Priority;
import jakarta.inject.Provider;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.config.registry.Configuration;
import org.bolabaden.outrider.config.registry.Stage;
import org.bolabaden.outrider.fleet.peers.NodeReportSection;
import org.bolabaden.outrider.fleet.peers.PeerReportTracker;
import org.bolabaden.outrider.plan.LatestPlan;
import org.bolabaden.outrider.report.history.HistoryRecordingStage;
import org.bolabaden.outrider.report.notify.AlertGauges;
import org.bolabaden.outrider.report.notify.send.DeliveryCounts;
import org.bolabaden.outrider.report.notify.send.NotificationDispatcher;
import org.bolabaden.outrider.report.notify.send.NotificationSender;
import org.bolabaden.outrider.report.notify.send.PeerNotificationExchange;
import org.bolabaden.outrider.report.overview.LatestOverview;
import org.bolabaden.outrider.sidecar.BackgroundVertxProducer;
import org.bolabaden.outrider.sidecar.CoreListener;
import org.bolabaden.outrider.sidecar.Feature;
import org.bolabaden.outrider.sidecar.SidecarLaunchInputs;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.EventLog;
import org.bolabaden.outrider.support.observe.DynamicLabelMeters;
import org.bolabaden.outrider.support.observe.ReportSection;
import org.bolabaden.outrider.support.observe.ScrapedSeries;

/** Sends alerts to the receivers in watcher.yaml. Of the witnesses it is made first, so that it also reports their faults. */
@Singleton
@Priority(1)
public final class AlertsFeature implements Feature.Witness, CoreListener, Stage {
    private final NotificationDispatcher notifications;
    private final LatestOverview overview;
    private final Provider<PeerReportTracker> peers;
    private final Provider<HistoryRecordingStage> history;

    AlertsFeature(
            SidecarLaunchInputs launch,
            EventLog events,
            MeterRegistry meters,
            @Identifier(BackgroundVertxProducer.NAME) Vertx vertx,
            LatestOverview overview,
            LatestPlan plans,
            Provider<PeerReportTracker> peers,
            Provider<HistoryRecordingStage> history) {
        this.overview = overview;
        this.peers = peers;
        this.history = history;
        this.notifications = new NotificationDispatcher(
                launch.settings.node().value(),
                new NotificationSender(vertx),
                Clock.systemUTC(),
                events,
                new DeliveryCounts(meters),
                overview,
                plans::plan);
        notifications.follow(launch.settings.receivers());
    }

    /** Passes the receivers an event that is not for the log. */
    void emit(Event event) {
        notifications.emit(event);
    }

    @Override
    public List<Stage> stages() {
        return List.of(this);
    }

    @Override
    public void start() {
        notifications.shareWith(new PeerNotificationExchange(peers.get()::fleet, peers.get()::publishSoon));
        notifications.resume(history.get().openCauses());
    }

    /** Only the user's files end open faults: a container that goes is an outage. */
    @Override
    public void onReloaded(Configuration running) {
        notifications.configure(running);
    }

    @Override
    public void register(DynamicLabelMeters meters, ScrapedSeries series) {
        AlertGauges.register(overview, meters);
    }

    @Override
    public Optional<ReportSection> reportSection() {
        return NodeReportSection.of(report -> report.withReceivers(notifications.reports()));
    }

    @Override
    public void close() {
        notifications.close();
    }
}
