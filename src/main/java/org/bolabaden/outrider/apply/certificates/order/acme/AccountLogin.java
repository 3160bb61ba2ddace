package org.bolabaden.outrider.apply.certificates.order.acme;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Set;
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

    private AccountLogin() {}

    static Login at(AcmeClient authority, AcmeSession open) throws AcmeException, OrderException {
        AccountBuilder account = new AccountBuilder()
                .addEmail(authority.email())
                .agreeToTermsOfService()
                .useKeyPair(authority.account());
        if (authority.external().isEmpty()) {
            return account.createLogin(open.session());
        }
        try {
            // Some CAs accept an external account's key only once.
            return new AccountBuilder()
                    .onlyExisting()
                    .useKeyPair(authority.account())
                    .createLogin(open.session());
        } catch (AcmeServerException refusal) {
            if (!type(refusal).equals("accountDoesNotExist")) {
                throw refusal;
            }
            return bind(account, authority.external().get(), open);
        }
    }

    private static Login bind(AccountBuilder account, ExternalAccount external, AcmeSession open)
            throws AcmeException, OrderException {
        try {
            // acme4j would choose the algorithm by the key's length, but not every CA accepts more than HS256.
            return account.withKeyIdentifier(external.keyId(), key(external.keyFile()))
                    .withMacAlgorithm("HS256")
                    .createLogin(open.session());
        } catch (AcmeServerException refusal) {
            if (!BAD_BINDING.contains(type(refusal))) {
                throw refusal;
            }
            throw OrderException.local(
                    open.failure(refusal, OrderException.Kind.LOCAL).reason(), CHECK_EXTERNAL);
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
