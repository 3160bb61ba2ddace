package org.bolabaden.outrider.features.certificates.order;

import java.net.URI;
import java.security.KeyPair;
import java.time.Duration;
import java.util.Optional;
import org.bolabaden.outrider.core.config.settings.CertificateSettings;
import org.bolabaden.outrider.features.certificates.order.acme.AcmeClient;
import org.bolabaden.outrider.features.certificates.order.acme.AcmeKeyPairs;
import org.bolabaden.outrider.features.certificates.order.acme.OrderException;
import org.bolabaden.outrider.support.time.Backoff;
import org.bolabaden.outrider.support.time.Deadline;

/**
 * This node's account at one CA. An account with an external binding is registered before any certificate is due,
 * because Google's binding keys lapse after seven days. Only the ordering thread uses this class.
 */
final class AcmeAccount {
    // Let's Encrypt allows an address ten new accounts in three hours.
    private static final Duration BETWEEN_ACCOUNTS = Duration.ofDays(1);
    private static final Backoff REGISTRATIONS = new Backoff(Duration.ofSeconds(10), Duration.ofMinutes(15));

    private final CertificateSettings settings;
    private final OrderStateFiles files;
    private AcmeClient client;
    private Optional<OrderException> failure = Optional.empty();
    private int failures;
    private Deadline nextRegistration = Deadline.now();
    private Deadline nextReplacement = Deadline.now();

    /** Reads the account that an earlier process saved. The settings must have an email address. */
    AcmeAccount(CertificateSettings settings, OrderStateFiles files) {
        this.settings = settings;
        this.files = files;
        KeyPair key = files.account();
        this.client =
                client(settings, key, settings.externalAccount().flatMap(_ -> files.accountUrl(id(settings, key))));
    }

    private static AcmeClient client(CertificateSettings settings, KeyPair key, Optional<URI> url) {
        return new AcmeClient(
                settings.directory(),
                settings.caFile(),
                settings.email().orElseThrow(),
                key,
                settings.externalAccount(),
                url);
    }

    private static String id(CertificateSettings settings, KeyPair key) {
        return AcmeKeyPairs.thumbprint(key) + " " + settings.directory();
    }

    /** Returns a text that differs for another key, and for another CA. */
    String id() {
        return id(settings, client.account());
    }

    String thumbprint() {
        return AcmeKeyPairs.thumbprint(client.account());
    }

    /** Returns the client for requests that need no account. */
    AcmeClient client() {
        return client;
    }

    /** Returns the client for orders. */
    AcmeClient registered() throws OrderException {
        if (client.needsRegistration()) {
            client = client.registered();
            files.saveAccountUrl(id(), client.accountUrl().orElseThrow());
            failure = Optional.empty();
        }
        return client;
    }

    void registerIfDue() {
        if (client.needsRegistration() && nextRegistration.hasPassed()) {
            try {
                registered();
            } catch (OrderException refusal) {
                failure = Optional.of(refusal);
                nextRegistration =
                        Deadline.after(REGISTRATIONS.after(++failures)).plus(refusal.retryAfter());
            }
        }
    }

    /** Returns why the account is not registered yet. */
    Optional<OrderException> failure() {
        return failure;
    }

    /** Replaces the account that the CA has closed. Returns false if the last replacement was too recent. */
    boolean replace() {
        if (!nextReplacement.hasPassed()) {
            return false;
        }
        nextReplacement = Deadline.after(BETWEEN_ACCOUNTS);
        client = client(settings, files.newAccount(), Optional.empty());
        return true;
    }
}
