package org.bolabaden.outrider.features.alerts.messages;

import io.micrometer.core.instrument.Tags;
import java.util.Map;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.report.overview.LatestOverview;
import org.bolabaden.outrider.core.report.overview.Overview;
import org.bolabaden.outrider.support.events.AlertType;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.observe.DynamicLabelMeters;

/** The overview as gauges, with the levels that messages have. Nothing has a series while all is well. */
public final class AlertGauges {
    private AlertGauges() {}

    public static void register(LatestOverview latestOverview, DynamicLabelMeters meters) {
        meters.gauges(
                "outrider.service.down",
                "1 while 'outrider status' reports the service as down, or the service is flapping.",
                () -> latestOverview.get().map(AlertGauges::down).orElse(Map.of()));
        meters.gauges(
                "outrider.causes",
                "Problems that 'outrider status' lists as faults.",
                () -> latestOverview.get().map(AlertGauges::causes).orElse(Map.of()));
    }

    private static Map<Tags, Integer> down(Overview overview) {
        FiringAlerts alerts = new FiringAlerts(overview, _ -> false);
        return alerts.firing().values().stream()
                .filter(alert -> alert.type() == AlertType.SITE_DOWN)
                .collect(Collectors.toMap(alert -> Tags.of("service", alert.subject()), _ -> 1));
    }

    private static Map<Tags, Long> causes(Overview overview) {
        return overview.causes().stream()
                .filter(cause -> cause.condition().isBad())
                .collect(Collectors.groupingBy(AlertGauges::labels, Collectors.counting()));
    }

    private static Tags labels(Cause cause) {
        return Tags.of("kind", cause.kind().word())
                .and("level", Alert.level(cause).word())
                .and("service", cause.about().service().orElse(""))
                .and("node", cause.about().node().orElse(""));
    }
}
