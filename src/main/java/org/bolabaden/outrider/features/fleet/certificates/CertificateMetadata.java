package org.bolabaden.outrider.features.fleet.certificates;

import java.time.Instant;
import java.util.regex.Pattern;

/**
 * The public metadata of a certificate, without its key.
 *
 * @param fingerprint SHA-256 of the certificate, in lower-case hex
 * @param issuers how many certificates follow it in its chain
 */
public record CertificateMetadata(
        CertificateNames names,
        Instant notBefore,
        Instant notAfter,
        String fingerprint,
        CertificateOrigin origin,
        int issuers) {
    private static final Pattern FINGERPRINT = Pattern.compile("[0-9a-f]{64}");

    public CertificateMetadata {
        if (!FINGERPRINT.matcher(fingerprint).matches()) {
            throw new IllegalArgumentException("a fingerprint is 64 hex digits");
        }
    }

    public boolean isExpired(Instant now) {
        return now.isAfter(notAfter);
    }
}
