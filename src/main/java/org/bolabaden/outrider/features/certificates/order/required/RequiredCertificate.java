package org.bolabaden.outrider.features.certificates.order.required;

import java.util.Optional;
import org.bolabaden.outrider.features.fleet.certificates.CertificateNames;

/**
 * A certificate that the fleet needs.
 *
 * @param byDns whether its names are proven by DNS-01 alone; else by HTTP-01, for which DNS-01 may stand in
 * @param optional true for a wildcard that nothing asks for, and that only saves a certificate for each name
 * @param unsignable why the CA never signs these names, with the remedy
 */
public record RequiredCertificate(
        CertificateNames names, boolean byDns, boolean optional, Optional<String> unsignable) {

    public RequiredCertificate(CertificateNames names, boolean byDns) {
        this(names, byDns, false, Optional.empty());
    }

    /** Returns false if an order cannot succeed. No CA proves a wildcard by HTTP-01. */
    public boolean canBeProven() {
        return unsignable.isEmpty() && (byDns || !hasWildcard(names));
    }

    public static boolean hasWildcard(CertificateNames names) {
        return names.names().stream().anyMatch(name -> name.startsWith("*."));
    }
}
