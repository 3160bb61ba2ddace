package org.bolabaden.outrider.features.alerts;

import jakarta.inject.Singleton;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.bolabaden.outrider.core.config.Stage;
import org.bolabaden.outrider.core.report.history.History;
import org.bolabaden.outrider.core.report.overview.LatestOverview;
import org.bolabaden.outrider.core.report.stages.ProxyWatch;
import org.bolabaden.outrider.core.sidecar.Feature;
import org.bolabaden.outrider.core.sidecar.StageContext;
import org.bolabaden.outrider.core.sidecar.StageLifecycle;
import org.bolabaden.outrider.features.alerts.send.HeartbeatSender;
import org.bolabaden.outrider.features.alerts.send.NotificationDispatcher;
import org.bolabaden.outrider.features.alerts.send.PeerNotificationExchange;
import org.bolabaden.outrider.features.alerts.send.UncleanStopNotifier;
import org.bolabaden.outrider.features.fleet.peers.PeerReportTracker;

/**
 * Connects the alerts, which are made before all stages, with the later ones. It also tells the user that this sidecar
 * lives: by a heartbeat while the node serves, and by an alert after a crash.
 */
@Singleton
public final class HeartbeatFeature implements Feature {
    private final List<Stage> stages;

    HeartbeatFeature(
            StageContext context,
            AlertsFeature alerts,
            ProxyWatch proxies,
            LatestOverview overview,
            PeerReportTracker peers,
            History history,
            StageLifecycle lifecycle) {
        NotificationDispatcher notifications = alerts.notifications;
        notifications.shareWith(new PeerNotificationExchange(peers::fleet, peers::publishSoon));
        notifications.resume(history.openCauses());
        // Only the user's files end open faults: a container that goes is an outage.
        lifecycle.reloaded.subscribe(notifications::configure);
        BooleanSupplier serves = () -> proxies.deadEdge().isEmpty()
                && overview.get().filter(HeartbeatSender::showsService).isPresent();
        stages = List.of(
                new HeartbeatSender(context.vertx(), serves, context.events(), HeartbeatSender.PERIOD),
                new UncleanStopNotifier(context.stateDirectory(), notifications::emit));
    }

    @Override
    public List<Stage> stages() {
        return stages;
    }
}
