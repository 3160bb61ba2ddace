package org.bolabaden.outrider.apply.certificates.order.acme;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import javax.crypto.SecretKey;
import javax.crypto.spec.SecretKeySpec;
import org.bolabaden.outrider.config.registry.settings.CertificateSettings.ExternalAccount;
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

    static Login at(AcmeClient authority, AcmeSession open) throws AcmeException, OrderException {
        if (authority.accountUrl().isPresent()) {
            return open.session().login(AcmeSession.url(authority.accountUrl().get()), authority.account());
        }
        if (authority.external().isEmpty()) {
            return withContact(authority).createLogin(open.session());
        }
        try {
            return bind(withContact(authority), authority.external().get(), open);
        } catch (OrderException refusal) {
            Optional<Login> existing = lookUp(authority, open);
            if (existing.isEmpty()) {
                throw refusal;
            }
            return existing.get();
        }
    }

    private static AccountBuilder withContact(AcmeClient authority) {
        return new AccountBuilder()
                .addEmail(authority.email())
                .agreeToTermsOfService()
                .useKeyPair(authority.account());
    }

    /**
     * Finds an account whose binding key is spent or gone, and whose URL was not stored. step-ca refuses a look-up with a contact, and
     * ZeroSSL one without.
     */
    private static Optional<Login> lookUp(AcmeClient authority, AcmeSession open) throws AcmeException {
        for (AccountBuilder form :
                List.of(new AccountBuilder().useKeyPair(authority.account()), withContact(authority))) {
            try {
                return Optional.of(form.onlyExisting().createLogin(open.session()));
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

    private static Login bind(AccountBuilder account, ExternalAccount external, AcmeSession open)
            throws AcmeException, OrderException {
        try {
            // acme4j would choose the algorithm by the key's length, but not every CA accepts more than HS256.
            return account.withKeyIdentifier(external.keyId(), key(external.keyFile()))
                    .withMacAlgorithm("HS256")
                    .createLogin(open.session());
        } catch (AcmeServerException refusal) {
            OrderException failure = open.failure(refusal, OrderException.Kind.LOCAL);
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
