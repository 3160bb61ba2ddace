package org.bolabaden.outrider.features.dns.update;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Tells for which of its DNS records this node lacks a certificate that clients accept. */
@FunctionalInterface
public interface MissingCertificateCheck {
    /**
     * Returns the record names for which this node lacks a certificate. It never blocks.
     *
     * @return the reason for each such name; empty if that is not known yet, in which case the zone is left alone
     */
    Optional<Map<String, String>> among(List<String> names);
}
