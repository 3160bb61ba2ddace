package org.bolabaden.outrider.features.certificates.order.acme;

import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.nio.file.Path;
import java.security.KeyPair;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.bolabaden.outrider.core.config.settings.CertificateSettings;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.certificates.order.acme.OrderException.Kind;
import org.bolabaden.outrider.features.fleet.certificates.CertificateNames;
import org.shredzone.acme4j.RenewalInfo;
import org.shredzone.acme4j.connector.Resource;
import org.shredzone.acme4j.exception.AcmeException;

/**
 * The client of this node's account for the CA (RFC 8555). Every call blocks.
 *
 * @param caFile the CAs that signed the CA's own server certificate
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
    public static final Duration MAX_ORDER = Duration.ofMinutes(7);

    private static final Duration MAX_REQUEST = Duration.ofSeconds(45);

    /**
     * The CA's suggestion for renewing a certificate.
     *
     * @param window when to renew; empty if the CA suggests nothing
     * @param askAgain when the CA wants to be asked next
     */
    record Suggestion(Optional<RenewalWindow> window, Optional<Duration> askAgain) {}

    /**
     * Returns true if the account needs a binding, and is not known to have it. CAs differ too much to look such an
     * account up each time.
     */
    public boolean needsRegistration() {
        return external.isPresent() && accountUrl.isEmpty();
    }

    /** Registers the account, unless the CA knows it, and returns the client with the account's URL. */
    public AcmeClient registered() throws OrderException {
        AcmeSession session = new AcmeSession(directory, caFile, MAX_ORDER);
        try {
            URI url = URI.create(
                    AccountLogin.at(this, session).getAccount().getLocation().toString());
            return new AcmeClient(directory, caFile, email, account, external, Optional.of(url));
        } catch (AcmeException | RuntimeException failed) {
            throw session.failure(failed, Kind.LOCAL);
        }
    }

    /**
     * Places the order of one certificate, and publishes the responses to its challenges.
     *
     * @param replaces the {@link RenewalInfoCertificateId} of the certificate that this one renews, if this account
     *     ordered it
     * @param earlier an order of these names, which is taken up in place of a new one if the CA still works on it
     */
    public AcmeOrder order(
            CertificateNames names, ChallengeSolver solver, Optional<String> replaces, Optional<OrderHandle> earlier)
            throws OrderException, InterruptedException {
        return AcmeOrder.place(new AcmeSession(directory, caFile, MAX_ORDER), this, names, replaces, earlier, solver);
    }

    /**
     * Asks once for the certificate of an order that took too long. Returns empty while the CA is not done.
     *
     * @throws OrderException of the kind {@link Kind#LOCAL} if the order may still succeed
     */
    public Optional<AcmeOrder.Issued> collect(OrderHandle order, NodeName node) throws OrderException {
        return AcmeOrder.collect(new AcmeSession(directory, caFile, MAX_ORDER), this, order, node);
    }

    /** Returns the CA's current time, if its response has a Date header. */
    Optional<Instant> time() throws OrderException {
        AcmeSession session = new AcmeSession(directory, caFile, MAX_REQUEST);
        try {
            session.session().resourceUrl(Resource.NEW_ORDER);
            return session.date();
        } catch (AcmeException | RuntimeException failed) {
            throw session.failure(failed, Kind.LOCAL);
        }
    }

    /** Asks when to renew the certificate with that {@link RenewalInfoCertificateId} (RFC 9773). */
    Suggestion suggestion(String renewalId) throws OrderException {
        AcmeSession session = new AcmeSession(directory, caFile, MAX_REQUEST);
        try {
            Optional<URL> base = session.session().resourceUrlOptional(Resource.RENEWAL_INFO);
            return base.isPresent()
                    ? suggestion(session, base.get(), renewalId)
                    : new Suggestion(Optional.empty(), Optional.empty());
        } catch (AcmeException | IOException | RuntimeException failed) {
            throw session.failure(failed, Kind.LOCAL);
        }
    }

    private Suggestion suggestion(AcmeSession session, URL base, String renewalId) throws AcmeException, IOException {
        URL url =
                URI.create(base.toString().replaceFirst("/?$", "/") + renewalId).toURL();
        // This request is not signed, so the account's URL is never used and any URL will do.
        RenewalInfo info = session.session().login(url, account).bindRenewalInfo(url);
        info.fetch();
        return new Suggestion(
                Optional.of(new RenewalWindow(info.getSuggestedWindowStart(), info.getSuggestedWindowEnd()))
                        .filter(window -> window.end().isAfter(window.start())),
                session.retryAfter());
    }

    @Override
    public String toString() {
        return directory.toString();
    }
}
