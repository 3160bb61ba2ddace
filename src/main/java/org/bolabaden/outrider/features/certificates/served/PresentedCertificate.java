package org.bolabaden.outrider.features.certificates.served;

import java.time.Duration;
import java.time.Instant;
import org.bolabaden.outrider.features.fleet.certificates.CertificateNames;

/** A certificate that this node's proxy presented in a handshake. */
public record PresentedCertificate(CertificateNames names, Instant notBefore, Instant notAfter) {
    private static final Duration MAX_WARNING = Duration.ofDays(14);
    // Warn at a sixth of the lifetime: ACME clients renew with a third left, so by then renewal has been failing for a
    // while.
    private static final int WARNING_PART = 6;

    public Duration lifetime() {
        return Duration.between(notBefore, notAfter);
    }

    public boolean isExpired(Instant now) {
        return now.isAfter(notAfter);
    }

    /** Returns whether the certificate should have been renewed by now. */
    boolean endsSoon(Instant now) {
        // Duration.dividedBy is avoided: it uses BigDecimal, and each overview asks this of every name.
        return isExpired(
                now.plusSeconds(Math.min(MAX_WARNING.toSeconds(), lifetime().toSeconds() / WARNING_PART)));
    }
}
