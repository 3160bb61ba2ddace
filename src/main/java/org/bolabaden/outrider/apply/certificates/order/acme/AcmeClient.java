package org.bolabaden.outrider.apply.certificates.order.acme;

import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.nio.file.Path;
import java.security.KeyPair;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.bolabaden.outrider.apply.certificates.order.acme.OrderException.Kind;
import org.bolabaden.outrider.config.registry.settings.CertificateSettings;
import org.bolabaden.outrider.config.registry.values.NodeName;
import org.bolabaden.outrider.fleet.certificates.CertificateNames;
import org.shredzone.acme4j.RenewalInfo;
import org.shredzone.acme4j.connector.Resource;
import org.shredzone.acme4j.exception.AcmeException;

/**
 * The client of this node's account for the ACME authority (RFC 8555). Every call blocks.
 *
 * @param caFile the CAs that signed the authority's own server certificate
 * @param accountUrl known only for a {@linkplain #registered registered} account
 */
public record AcmeClient(
        URI directory,
        Optional<Path> caFile,
        String email,
        KeyPair account,
        Optional<CertificateSettings.ExternalAccount> external,
        Optional<URI> accountUrl) {
    /** The time limit of an order. It is shorter than the time that other nodes wait for an ordering node. */
    public static final Duration LONGEST_ORDER = Duration.ofMinutes(7);

    private static final Duration LONGEST_QUESTION = Duration.ofSeconds(45);

    /**
     * The authority's advice on renewing a certificate.
     *
     * @param window when to renew; empty if the authority suggests nothing
     * @param askAgain when the authority wants to be asked next
     */
    record Suggestion(Optional<RenewalWindow> window, Optional<Duration> askAgain) {}

    /** Returns true if the account needs a binding, and is not known to have it. CAs differ too much to look such an account up each time. */
    public boolean needsRegistration() {
        return external.isPresent() && accountUrl.isEmpty();
    }

    /** Registers the account, unless the authority knows it, and returns the client with the account's URL. */
    public AcmeClient registered() throws OrderException {
        AcmeSession open = new AcmeSession(directory, caFile, LONGEST_ORDER);
        try {
            URI url = URI.create(
                    AccountLogin.at(this, open).getAccount().getLocation().toString());
            return new AcmeClient(directory, caFile, email, account, external, Optional.of(url));
        } catch (AcmeException | RuntimeException failed) {
            throw open.failure(failed, Kind.LOCAL);
        }
    }

    /**
     * Places the order of one certificate, and publishes the answers to its challenges.
     *
     * @param replaces the {@link RenewalInfoCertificateId} of the certificate that this one renews, if this account ordered it
     * @param earlier an order of these names, which is taken up in place of a new one if the authority still works on it
     */
    public AcmeOrder order(
            CertificateNames names, ChallengeSolver answers, Optional<String> replaces, Optional<OrderHandle> earlier)
            throws OrderException, InterruptedException {
        return AcmeOrder.place(
                new AcmeSession(directory, caFile, LONGEST_ORDER), this, names, replaces, earlier, answers);
    }

    /**
     * Asks once for the certificate of an order that took too long. Returns empty while the authority is not done.
     *
     * @throws OrderException of the kind {@link Kind#LOCAL} if the order may still succeed
     */
    public Optional<AcmeOrder.Issued> collect(OrderHandle order, NodeName node) throws OrderException {
        return AcmeOrder.collect(new AcmeSession(directory, caFile, LONGEST_ORDER), this, order, node);
    }

    /** Returns the authority's current time, if its response has a Date header. */
    Optional<Instant> time() throws OrderException {
        AcmeSession open = new AcmeSession(directory, caFile, LONGEST_QUESTION);
        try {
            open.session().resourceUrl(Resource.NEW_ORDER);
            return open.date();
        } catch (AcmeException | RuntimeException failed) {
            throw open.failure(failed, Kind.LOCAL);
        }
    }

    /** Asks when to renew the certificate with that {@link RenewalInfoCertificateId} (RFC 9773). */
    Suggestion suggestion(String renewalId) throws OrderException {
        AcmeSession open = new AcmeSession(directory, caFile, LONGEST_QUESTION);
        try {
            Optional<URL> base = open.session().resourceUrlOptional(Resource.RENEWAL_INFO);
            return base.isPresent()
                    ? suggestion(open, base.get(), renewalId)
                    : new Suggestion(Optional.empty(), Optional.empty());
        } catch (AcmeException | IOException | RuntimeException failed) {
            throw open.failure(failed, Kind.LOCAL);
        }
    }

    private Suggestion suggestion(AcmeSession open, URL base, String renewalId) throws AcmeException, IOException {
        URL url =
                URI.create(base.toString().replaceFirst("/?$", "/") + renewalId).toURL();
        // This request is not signed, so the account's URL is never used and any URL will do.
        RenewalInfo info = open.session().login(url, account).bindRenewalInfo(url);
        info.fetch();
        return new Suggestion(
                Optional.of(new RenewalWindow(info.getSuggestedWindowStart(), info.getSuggestedWindowEnd()))
                        .filter(window -> window.end().isAfter(window.start())),
                open.retryAfter());
    }

    @Override
    public String toString() {
        return directory.toString();
    }
}
