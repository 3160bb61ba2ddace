package org.bolabaden.outrider.features.certificates.served;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.bolabaden.outrider.features.certificates.store.CertificateFault;
import org.bolabaden.outrider.support.events.Fault;

/** Turns the state of the proxy's certificates into faults for the operator. */
final class ProxyCertificateFaults {
    private ProxyCertificateFaults() {}

    /**
     * Returns all faults with the proxy's certificates.
     *
     * @param missing the names that have lacked the fleet's certificate for long enough
     */
    static List<Fault> of(CertificateComparison comparison, Set<String> missing) {
        Stream<Fault> ending =
                comparison.endingSoon().stream().map(certificate -> ending(certificate, comparison.now()));
        Stream<Fault> ignored =
                missing.stream().filter(comparison::holds).limit(1).map(ProxyCertificateFaults::ignored);
        return Stream.concat(ending, ignored).toList();
    }

    /**
     * Returns the text that identifies a certificate in a reported fault. It does not change at expiry, so that
     * "expires soon" and "has expired" are one fault.
     */
    static String subject(PresentedCertificate certificate) {
        return "certificate for " + certificate.names().names().getFirst() + " until " + certificate.notAfter();
    }

    private static Fault ending(PresentedCertificate certificate, Instant now) {
        boolean over = certificate.isExpired(now);
        long hours = Duration.between(now, certificate.notAfter()).toHours();
        String left =
                hours >= 48 ? "in " + hours / 24 + " days" : hours >= 2 ? "in " + hours + " hours" : "within two hours";
        return CertificateFault.of(
                subject(certificate),
                "The certificate for " + certificate.names().names().getFirst()
                        + (over ? " has expired" : " expires " + left),
                "this node's proxy serves this certificate, which "
                        + (over ? "has expired" : "should have been renewed by now"),
                "See 'outrider certificates' for why it was not renewed, or Traefik's log if Traefik requested it.");
    }

    private static Fault ignored(String name) {
        return CertificateFault.of(
                "edge",
                "The proxy does not serve the certificate for " + name,
                "Outrider supplied a valid certificate, but the proxy serves a different one",
                "Check that the proxy's user can read the keys (docs/reference/templates.md), and that no"
                        + " certificate of your own has that name.");
    }
}
