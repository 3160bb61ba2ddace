package org.bolabaden.outrider.fleet.peers;

import io.quarkus.runtime.annotations.RegisterForReflection;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.support.json.SkippableRecord;
import org.bolabaden.outrider.support.observe.Event;
import org.bolabaden.outrider.support.observe.LowerCaseEnum;

/** A {@link ReceiverReport} as JSON. What cannot be read counts as not delivered. */
@RegisterForReflection(ignoreNested = false)
record ReceiverReportJson(String receiver, long ticket, List<DeliveredJson> delivered) implements SkippableRecord {
    private static final int LONGEST_HASH = 64;

    record DeliveredJson(String problem, String incident, String phase, String level, int messages)
            implements SkippableRecord {
        static DeliveredJson of(ReceiverReport.Delivered one) {
            return new DeliveredJson(
                    one.problem(),
                    one.incident(),
                    one.phase().word(),
                    one.level().word(),
                    one.messages());
        }

        Optional<ReceiverReport.Delivered> toDelivered() {
            return LowerCaseEnum.of(ReceiverReport.Phase.values(), phase)
                    .filter(_ -> incident.length() <= LONGEST_HASH)
                    .flatMap(known -> LowerCaseEnum.of(Event.Level.values(), level)
                            .map(severity ->
                                    new ReceiverReport.Delivered(problem, incident, known, severity, messages)));
        }
    }

    static ReceiverReportJson of(ReceiverReport report) {
        return new ReceiverReportJson(
                report.receiver(),
                report.ticket(),
                report.delivered().stream().map(DeliveredJson::of).toList());
    }

    ReceiverReport toReport() {
        return new ReceiverReport(
                receiver,
                ticket,
                delivered.stream()
                        .limit(ReceiverReport.MAX_PROBLEMS)
                        .flatMap(one -> one.toDelivered().stream())
                        .toList());
    }
}
