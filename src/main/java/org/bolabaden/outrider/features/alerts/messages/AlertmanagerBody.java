package org.bolabaden.outrider.features.alerts.messages;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.FaultKey;
import org.bolabaden.outrider.support.observe.PrintableText;

/**
 * Formats a message as Alertmanager alerts. A fault fires until it is over or no longer repeated. A one-off event
 * fires for five minutes.
 */
public final class AlertmanagerBody {
    private static final int MAX_LABEL = 600;
    private static final Duration EVENT_LIFETIME = Duration.ofMinutes(5);
    private static final Duration FOR_GOOD = Duration.ofDays(365);
    // An alert expires after this many missed repeats, as in Prometheus.
    private static final int MISSED_REPEATS = 4;

    private AlertmanagerBody() {}

    /**
     * Returns the request body for Alertmanager.
     *
     * @param repeatAfter how often an open fault is sent again; zero for never
     */
    public static String of(NotificationMessage message, Duration repeatAfter) {
        ArrayNode alerts = JsonNodeFactory.instance.arrayNode();
        if (message.test()) {
            add(
                    alerts,
                    message,
                    new NotificationLine(
                            NotificationLine.Kind.NEWS,
                            Event.Level.INFO,
                            "test",
                            Optional.empty(),
                            Optional.empty(),
                            NotificationTextFormatter.lines(message).getFirst(),
                            message.at(),
                            Optional.empty(),
                            1),
                    Event.Level.INFO,
                    EVENT_LIFETIME);
        }
        for (NotificationLine line : message.lines()) {
            switch (line.kind()) {
                case BAD, STILL ->
                    add(
                            alerts,
                            message,
                            line,
                            line.level(),
                            repeatAfter.isZero() ? FOR_GOOD : repeatAfter.multipliedBy(MISSED_REPEATS));
                case NEWS -> add(alerts, message, line, line.level(), EVENT_LIFETIME);
                // Resolve the alert at every severity, because a fault that got worse has fired with each of them.
                case OVER, FORGOTTEN ->
                    EnumSet.range(Event.Level.INFO, line.level())
                            .forEach(level -> add(alerts, message, line, level, Duration.ZERO));
                case BRIEF -> {}
            }
        }
        return alerts.toString();
    }

    private static void add(
            ArrayNode alerts, NotificationMessage message, NotificationLine line, Event.Level level, Duration lasts) {
        // Alertmanager identifies an alert by its labels, so they must stay the same while a fault's events change.
        FaultKey key = line.key();
        ObjectNode alert = alerts.addObject()
                .put(
                        "startsAt",
                        Collections.min(List.of(line.since(), message.at())).toString())
                .put("endsAt", message.at().plus(lasts).toString());
        ObjectNode labels = alert.putObject("labels")
                .put("alertname", "outrider_" + key.kind())
                .put("instance", message.node())
                .put(
                        "severity",
                        switch (level) {
                            case INFO -> "info";
                            case WARN -> "warning";
                            case ERROR -> "critical";
                        });
        key.service().ifPresent(service -> labels.put("service", service));
        key.backend().ifPresent(backend -> labels.put("backend", backend));
        // HAProxy's own exporter has these two.
        line.alert()
                .flatMap(firing -> firing.cause().about().server())
                .map(name -> name.split("/", 2))
                .filter(names -> names.length == 2)
                .ifPresent(names -> labels.put("proxy", names[0]).put("server", names[1]));
        line.alert().ifPresent(firing -> labels.put("subject", PrintableText.line(firing.subject(), MAX_LABEL)));
        alert.putObject("annotations")
                .put(
                        "summary",
                        line.alert().map(Alert::title).orElse(line.event().replace('_', ' ')))
                .put("description", line.reason());
    }
}
