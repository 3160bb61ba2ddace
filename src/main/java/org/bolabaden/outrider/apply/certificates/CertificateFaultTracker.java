package org.bolabaden.outrider.apply.certificates;

import java.time.Instant;
import java.util.List;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.CauseKind;
import org.bolabaden.outrider.support.events.DiagnosticsProvider;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.EventSink;
import org.bolabaden.outrider.support.events.FaultTracker;

/**
 * The current certificate faults of one thread. Each causes an event when it begins and when it ends, and appears in
 * {@code status} while it lasts.
 */
public final class CertificateFaultTracker implements DiagnosticsProvider {
    private final EventSink events;
    private final FaultTracker<String> subjects = new FaultTracker<>();
    private volatile List<CertificateFault> current = List.of();

    public CertificateFaultTracker(EventSink events) {
        this.events = events;
    }

    /** Replaces the list of current faults, and emits events for those that began or ended. */
    public void set(List<CertificateFault> now) {
        current = List.copyOf(now);
        FaultTracker.Changes<String> changes =
                subjects.update(now.stream().map(CertificateFault::subject).toList());
        now.stream()
                .filter(fault -> changes.begun().contains(fault.subject()))
                .forEach(begun -> events.emit(Event.warn("certificate_trouble")
                        .reason(begun.subject() + ": " + begun.why() + ". " + begun.remedy())));
        changes.ended()
                .forEach(subject -> events.emit(Event.info("certificate_trouble_ended")
                        .reason(subject + ": the certificate problem is resolved")));
    }

    public List<CertificateFault> current() {
        return current;
    }

    @Override
    public List<Cause> causes(Instant now) {
        return current.stream()
                .map(fault -> Cause.ofConfiguration(
                        CauseKind.CERTIFICATE, fault.subject(), fault.title(), fault.why(), fault.remedy(), now))
                .toList();
    }
}
