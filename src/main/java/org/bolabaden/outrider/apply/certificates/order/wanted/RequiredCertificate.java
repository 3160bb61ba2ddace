package org.bolabaden.outrider.apply.certificates.order.wanted;

import java.util.Optional;
import org.bolabaden.outrider.fleet.certificates.CertificateDomains;

/**
 * A certificate that the fleet needs.
 *
 * @param byDns whether its names are proven by DNS-01 alone; else by HTTP-01, for which DNS-01 may stand in
 * @param optional true for a wildcard that nothing asks for, and that only saves a certificate for each name
 * @param unsignable why the authority never signs these names, with the remedy
 */
public record RequiredCertificate(
        CertificateDomains names, boolean byDns, boolean optional, Optional<String> unsignable) {

    public RequiredCertificate(CertificateDomains names, boolean byDns) {
        this(names, byDns, false, Optional.empty());
    }

    /** Returns false if an order cannot succeed. No authority proves a wildcard by HTTP-01. */
    public boolean canBeProven() {
        return unsignable.isEmpty() && (byDns || !hasWildcard(names));
    }

    public static boolean hasWildcard(CertificateDomains names) {
        return names.names().stream().anyMatch(name -> name.startsWith("*."));
    }
}
