package org.bolabaden.outrider.features.certificates.order;

import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.Optional;
import org.bolabaden.outrider.features.certificates.order.acme.RenewalWindow;
import org.bolabaden.outrider.features.certificates.order.acme.TimeMinMax;
import org.bolabaden.outrider.features.fleet.certificates.CertificateMetadata;
import org.bolabaden.outrider.features.fleet.certificates.CertificateOrigin;

/** Computes when a certificate is due for renewal, in the same way on every node. */
final class RenewalTime {
    private static final Duration SHORT_LIFE = Duration.ofDays(10);
    private static final Duration LAST_DAYS = Duration.ofDays(7);
    private static final int PLACES = 0x10000;

    private RenewalTime() {}

    /**
     * Returns the renewal time, which lies in the CA's window. Without a window it is at two thirds of the
     * certificate's life, or at half of a short life. The fingerprint picks a place in the first half of the window,
     * which leaves the second half to the nodes whose turn comes later.
     */
    static Instant of(CertificateMetadata certificate, Optional<RenewalWindow> window) {
        if (certificate.origin().method() == CertificateOrigin.Method.IMPORTED) {
            return lastCall(certificate);
        }
        Duration life = life(certificate);
        int place = HexFormat.fromHexDigits(certificate.fingerprint(), 0, 4);
        Instant due = window.map(asked -> asked.start()
                        .plus(Duration.between(asked.start(), asked.end())
                                .dividedBy(2L * PLACES)
                                .multipliedBy(place)))
                .orElseGet(() -> certificate.notAfter().minus(life.dividedBy(life.compareTo(SHORT_LIFE) < 0 ? 2 : 3)));
        return TimeMinMax.min(due, lastCall(certificate));
    }

    /**
     * Returns the time from which a certificate that the fleet does not renew, such as an imported one, no longer
     * prevents an order for its names.
     */
    static Instant lastCall(CertificateMetadata certificate) {
        return certificate.notAfter().minus(TimeMinMax.min(life(certificate).dividedBy(6), LAST_DAYS));
    }

    static Duration life(CertificateMetadata certificate) {
        return Duration.between(certificate.notBefore(), certificate.notAfter());
    }
}
