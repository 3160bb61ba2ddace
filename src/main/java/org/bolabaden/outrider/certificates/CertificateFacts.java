package org.bolabaden.outrider.certificates;

import java.time.Instant;
import java.util.regex.Pattern;

/**
 * What may be said of a certificate in public.
 *
 * @param fingerprint SHA-256 of the certificate, in lower-case hex
 */
public record CertificateFacts(
        NameSet names, Instant notBefore, Instant notAfter, String fingerprint, CertificateOrigin origin) {
    private static final Pattern FINGERPRINT = Pattern.compile("[0-9a-f]{64}");

    public CertificateFacts {
        if (!FINGERPRINT.matcher(fingerprint).matches()) {
            throw new IllegalArgumentException("a fingerprint is 64 hex digits");
        }
    }

    public boolean isExpired(Instant now) {
        return now.isAfter(notAfter);
    }
}
