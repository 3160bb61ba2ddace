package org.bolabaden.outrider.features.certificates.order.acme;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import javax.crypto.SecretKey;
import javax.crypto.spec.SecretKeySpec;
import org.bolabaden.outrider.core.config.settings.CertificateSettings.ExternalAccount;
import org.bolabaden.outrider.support.secret.SecretFile;
import org.shredzone.acme4j.AccountBuilder;
import org.shredzone.acme4j.Login;
import org.shredzone.acme4j.exception.AcmeException;
import org.shredzone.acme4j.exception.AcmeServerException;

/** Logs in to this node's ACME account, which the CA creates if it does not know the account's key. */
final class AccountLogin {
    static final String CHECK_EXTERNAL =
            "give certificates.external_account the key ID and HMAC key from your CA (docs/certificates.md#use-another-public-ca)";
    private static final int MAX_KEY_FILE = 4_096;
    private static final Set<String> BAD_BINDING = Set.of("unauthorized", "malformed");
    private static final Pattern CLOSED = Pattern.compile("deactivated|revoked");

    private AccountLogin() {}

    static Login at(AcmeClient client, AcmeSession session) throws AcmeException, OrderException {
        if (client.accountUrl().isPresent()) {
            return session.session().login(AcmeSession.url(client.accountUrl().get()), client.account());
        }
        if (client.external().isEmpty()) {
            return withContact(client).createLogin(session.session());
        }
        try {
            return bind(withContact(client), client.external().get(), session);
        } catch (OrderException refusal) {
            Optional<Login> existing = lookUp(client, session);
            if (existing.isEmpty()) {
                throw refusal;
            }
            return existing.get();
        }
    }

    private static AccountBuilder withContact(AcmeClient client) {
        return new AccountBuilder()
                .addEmail(client.email())
                .agreeToTermsOfService()
                .useKeyPair(client.account());
    }

    /**
     * Finds an account whose binding key is spent or gone, and whose URL was not stored. step-ca refuses a look-up with
     * a contact, and ZeroSSL one without.
     */
    private static Optional<Login> lookUp(AcmeClient client, AcmeSession session) throws AcmeException {
        for (AccountBuilder form : List.of(new AccountBuilder().useKeyPair(client.account()), withContact(client))) {
            try {
                return Optional.of(form.onlyExisting().createLogin(session.session()));
            } catch (AcmeServerException refusal) {
                if (type(refusal).equals("accountDoesNotExist")) {
                    break;
                } else if (CLOSED.matcher(refusal.getProblem().toString()).find()) {
                    throw refusal;
                }
            }
        }
        return Optional.empty();
    }

    private static Login bind(AccountBuilder account, ExternalAccount external, AcmeSession session)
            throws AcmeException, OrderException {
        try {
            // acme4j would choose the algorithm by the key's length, but not every CA accepts more than HS256.
            return account.withKeyIdentifier(external.keyId(), key(external.keyFile()))
                    .withMacAlgorithm("HS256")
                    .createLogin(session.session());
        } catch (AcmeServerException refusal) {
            OrderException failure = session.failure(refusal, OrderException.Kind.LOCAL);
            throw BAD_BINDING.contains(type(refusal))
                    ? OrderException.local(failure.reason(), CHECK_EXTERNAL)
                    : failure;
        }
    }

    private static String type(AcmeServerException refusal) {
        return refusal.getType().toString().replaceFirst(".*:", "");
    }

    private static SecretKey key(Path file) throws OrderException {
        try {
            return new SecretKeySpec(
                    Base64.getUrlDecoder()
                            .decode(SecretFile.line(file, MAX_KEY_FILE).strip()),
                    "HMAC");
        } catch (IOException unreadable) {
            throw OrderException.local(String.valueOf(unreadable.getMessage()), CHECK_EXTERNAL);
        } catch (IllegalArgumentException malformed) {
            throw OrderException.local(file + " does not contain a base64url-encoded HMAC key", CHECK_EXTERNAL);
        }
    }
}
