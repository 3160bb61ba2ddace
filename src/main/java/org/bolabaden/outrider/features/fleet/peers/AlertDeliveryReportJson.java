package org.bolabaden.outrider.features.fleet.peers;

import io.quarkus.runtime.annotations.RegisterForReflection;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.json.SkipIfInvalidRecord;
import org.bolabaden.outrider.support.observe.LowerCaseEnum;

/** An {@link AlertDeliveryReport} as JSON. What cannot be read counts as not delivered. */
@RegisterForReflection(ignoreNested = false)
record AlertDeliveryReportJson(String receiver, long ticket, List<DeliveredJson> delivered)
        implements SkipIfInvalidRecord {
    private static final int MAX_HASH = 64;

    record DeliveredJson(String problem, String incident, String phase, String level, int messages)
            implements SkipIfInvalidRecord {
        static DeliveredJson of(AlertDeliveryReport.Delivered one) {
            return new DeliveredJson(
                    one.fault(), one.incident(), one.phase().word(), one.level().word(), one.messages());
        }

        Optional<AlertDeliveryReport.Delivered> toDelivered() {
            return LowerCaseEnum.of(AlertDeliveryReport.Phase.values(), phase)
                    .filter(_ -> incident.length() <= MAX_HASH)
                    .flatMap(known -> LowerCaseEnum.of(Event.Level.values(), level)
                            .map(severity ->
                                    new AlertDeliveryReport.Delivered(problem, incident, known, severity, messages)));
        }
    }

    static AlertDeliveryReportJson of(AlertDeliveryReport report) {
        return new AlertDeliveryReportJson(
                report.receiver(),
                report.ticket(),
                report.delivered().stream().map(DeliveredJson::of).toList());
    }

    AlertDeliveryReport toReport() {
        return new AlertDeliveryReport(
                receiver,
                ticket,
                delivered.stream()
                        .limit(AlertDeliveryReport.MAX_FAULTS)
                        .flatMap(one -> one.toDelivered().stream())
                        .toList());
    }
}
