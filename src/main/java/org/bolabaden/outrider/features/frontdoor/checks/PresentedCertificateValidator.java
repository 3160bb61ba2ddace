package org.bolabaden.outrider.features.frontdoor.checks;

import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import javax.net.ssl.X509TrustManager;
import org.bolabaden.outrider.features.certificates.served.PresentedCertificateChain;
import org.bolabaden.outrider.support.events.RequestPathStep;
import org.bolabaden.outrider.support.events.RequestPathStepFault;
import org.bolabaden.outrider.support.names.HostName;
import org.bolabaden.outrider.support.observe.PrintableText;
import org.bolabaden.outrider.support.tls.BrowserStyleHostnameVerifier;
import org.bolabaden.outrider.support.tls.PemFiles;
import org.bolabaden.outrider.support.tls.SystemTrustManager;

/** Judges the certificate that a proxy shows for a name as a browser does, and says how to fix a fault. */
final class PresentedCertificateValidator {

    private static final int MAX_NAME = 120;
    private static final String BEHIND_A_CDN =
            " If a CDN or a tunnel hides this certificate from clients, set health_checks.front_door to"
                    + " {certificates: off}.";

    private PresentedCertificateValidator() {}

    /**
     * Returns the first fault of the certificate chain.
     *
     * @param proxy the proxy's name, for messages
     * @param trusted tells whether a known CA has signed the chain
     */
    static Optional<RequestPathStepFault> of(
            String proxy,
            String host,
            PresentedCertificateChain presented,
            Predicate<PresentedCertificateChain> trusted,
            Instant now) {
        if (presented.chain().isEmpty()) {
            return Optional.of(new RequestPathStepFault(
                    RequestPathStep.CERTIFICATE,
                    "no_certificate",
                    "no certificate",
                    proxy + " refuses the TLS handshake",
                    "Give " + proxy + " a certificate for the name. The proxy's log says why it has none.",
                    true));
        }
        X509Certificate leaf = presented.chain().getFirst();
        if (!HostName.isAddress(host) && !BrowserStyleHostnameVerifier.covers(leaf, host)) {
            return Optional.of(new RequestPathStepFault(
                    RequestPathStep.CERTIFICATE,
                    "wrong_certificate",
                    "a certificate for another name",
                    proxy + " shows " + quoted(leaf.getSubjectX500Principal().getName()) + ", which browsers refuse",
                    "Give " + proxy + " a certificate for the name. The proxy's log says why it has none."
                            + BEHIND_A_CDN,
                    false));
        }
        return outOfDate(proxy, leaf, now)
                .or(() -> trusted.test(presented) ? Optional.empty() : untrusted(proxy, leaf));
    }

    private static Optional<RequestPathStepFault> outOfDate(String proxy, X509Certificate leaf, Instant now) {
        Instant from = leaf.getNotBefore().toInstant().truncatedTo(ChronoUnit.SECONDS);
        Instant until = leaf.getNotAfter().toInstant().truncatedTo(ChronoUnit.SECONDS);
        if (now.isAfter(until)) {
            return Optional.of(new RequestPathStepFault(
                    RequestPathStep.CERTIFICATE,
                    "expired",
                    "an expired certificate",
                    "the certificate that " + proxy + " presents expired at " + until,
                    "Renew the certificate, and have " + proxy + " load it.",
                    true));
        }
        return now.isBefore(from)
                ? Optional.of(new RequestPathStepFault(
                        RequestPathStep.CERTIFICATE,
                        "not_yet_valid",
                        "a certificate that is not valid yet",
                        "the certificate that " + proxy + " presents is valid only from " + from,
                        "Check this machine's clock, and that of the certificate's issuer.",
                        false))
                : Optional.empty();
    }

    private static Optional<RequestPathStepFault> untrusted(String proxy, X509Certificate leaf) {
        return Optional.of(new RequestPathStepFault(
                RequestPathStep.CERTIFICATE,
                "untrusted",
                "an untrusted certificate",
                "the certificate that " + proxy + " shows is signed by "
                        + quoted(leaf.getIssuerX500Principal().getName()) + ", which is not a known CA",
                "Give " + proxy + " the whole chain of a public CA. If your clients trust the current CA,"
                        + " add it to health_checks.front_door.ca_file." + BEHIND_A_CDN,
                false));
    }

    private static String quoted(String name) {
        return "'" + PrintableText.line(name, MAX_NAME) + "'";
    }

    /** Returns true if a CA of those files, or else of the system, has signed the chain. Reads the files. */
    static boolean isTrusted(PresentedCertificateChain presented, List<Path> files) {
        return files.stream().anyMatch(file -> accepts(Optional.of(file), presented))
                || accepts(Optional.empty(), presented);
    }

    private static boolean accepts(Optional<Path> caFile, PresentedCertificateChain presented) {
        try {
            // With the auth type "UNKNOWN", the JDK checks the key's usage as for TLS 1.3.
            ((X509TrustManager) SystemTrustManager.managers(caFile)[0])
                    .checkServerTrusted(presented.chain().toArray(X509Certificate[]::new), "UNKNOWN");
            return true;
        } catch (GeneralSecurityException | PemFiles.UnreadableException refused) {
            return false;
        }
    }
}
