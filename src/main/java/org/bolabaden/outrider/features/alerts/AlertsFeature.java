package org.bolabaden.outrider.features.alerts;

import io.micrometer.core.instrument.MeterRegistry;
import io.smallrye.common.annotation.Identifier;
import io.vertx.core.Vertx;
import jakarta.annotation.Priority;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.util.List;
import org.bolabaden.outrider.core.config.Stage;
import org.bolabaden.outrider.core.plan.LatestPlan;
import org.bolabaden.outrider.core.report.overview.LatestOverview;
import org.bolabaden.outrider.core.sidecar.BackgroundVertxProducer;
import org.bolabaden.outrider.core.sidecar.Feature;
import org.bolabaden.outrider.core.sidecar.SidecarLaunchInputs;
import org.bolabaden.outrider.features.alerts.messages.AlertGauges;
import org.bolabaden.outrider.features.alerts.send.DeliveryCounts;
import org.bolabaden.outrider.features.alerts.send.NotificationDispatcher;
import org.bolabaden.outrider.features.alerts.send.NotificationSender;
import org.bolabaden.outrider.features.fleet.peers.NodeReportSection;
import org.bolabaden.outrider.support.events.EventLog;
import org.bolabaden.outrider.support.observe.DynamicLabelMeters;
import org.bolabaden.outrider.support.observe.ScrapedSeries;

/** Sends alerts to the receivers in watcher.yaml. Of the witnesses it is made first, so that it also reports their faults. */
@Singleton
@Priority(1)
public final class AlertsFeature implements Feature.Witness, Stage {
    final NotificationDispatcher notifications;
    private final LatestOverview overview;

    AlertsFeature(
            SidecarLaunchInputs launch,
            EventLog events,
            MeterRegistry meters,
            @Identifier(BackgroundVertxProducer.NAME) Vertx vertx,
            LatestOverview overview,
            LatestPlan plans) {
        this.overview = overview;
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

    @Override
    public List<Stage> stages() {
        return List.of(this);
    }

    @Override
    public void register(DynamicLabelMeters meters, ScrapedSeries series) {
        AlertGauges.register(overview, meters);
    }

    @Produces
    @Singleton
    static NodeReportSection section(AlertsFeature alerts) {
        return report -> report.withReceivers(alerts.notifications.reports());
    }

    @Override
    public void close() {
        notifications.close();
    }
}
