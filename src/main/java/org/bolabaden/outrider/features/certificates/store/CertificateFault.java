package org.bolabaden.outrider.features.certificates.store;

import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.CauseKind;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.Fault;
import org.bolabaden.outrider.support.observe.PrintableText;

/** Words the faults that leave clients without a valid certificate, now or soon. */
public final class CertificateFault {

    private static final int MAX_TEXT = 500;

    private CertificateFault() {}

    /** Returns the fault of a file, a node or some names. That subject stays the same while the fault lasts. */
    public static Fault of(String subject, String title, String why, String remedy) {
        Cause cause = Cause.of(
                CauseKind.CERTIFICATE,
                PrintableText.line(subject, MAX_TEXT),
                PrintableText.line(title, MAX_TEXT),
                PrintableText.line(why, MAX_TEXT),
                remedy);
        return Fault.of(Event.warn("certificate_trouble")
                        .about(cause.subject())
                        .reason(cause.subject() + ": " + cause.why() + ". " + remedy))
                .shownAs(cause);
    }
}
