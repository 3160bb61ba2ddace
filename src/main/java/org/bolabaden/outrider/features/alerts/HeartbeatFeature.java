package org.bolabaden.outrider.features.alerts;

import jakarta.inject.Singleton;
import java.util.List;
import org.bolabaden.outrider.config.registry.Stage;
import org.bolabaden.outrider.report.notify.send.HeartbeatSender;
import org.bolabaden.outrider.report.notify.send.UncleanStopNotifier;
import org.bolabaden.outrider.report.overview.LatestOverview;
import org.bolabaden.outrider.report.stages.ProxyWatch;
import org.bolabaden.outrider.sidecar.Feature;
import org.bolabaden.outrider.sidecar.StageContext;

/** Tells the user that this sidecar lives: by a heartbeat while the node serves, and by an alert after a crash. */
@Singleton
public record HeartbeatFeature(
        StageContext context, AlertsFeature alerts, ProxyWatch proxyWatch, LatestOverview latestOverview)
        implements Feature {
    @Override
    public List<Stage> stages() {
        return List.of(
                new HeartbeatSender(context.vertx(), this::serves, context.events(), HeartbeatSender.PERIOD),
                new UncleanStopNotifier(context.stateDirectory(), alerts::emit));
    }

    private boolean serves() {
        return proxyWatch.deadEdge().isEmpty()
                && latestOverview.get().filter(HeartbeatSender::showsService).isPresent();
    }
}
