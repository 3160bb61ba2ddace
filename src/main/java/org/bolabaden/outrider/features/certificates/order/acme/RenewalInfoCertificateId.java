package org.bolabaden.outrider.features.certificates.order.acme;

import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;

/**
 * The id by which a CA is asked about a certificate's renewal (RFC 9773, 4.1). Like {@link SigningRequest}, it
 * avoids Bouncy Castle.
 */
public final class RenewalInfoCertificateId {
    private static final String AUTHORITY_KEY_IDENTIFIER = "2.5.29.35";
    private static final byte KEY_IDENTIFIER = (byte) 0x80;

    private RenewalInfoCertificateId() {}

    /** Returns the certificate's renewal id, or empty if the certificate does not name its issuer's key. */
    public static Optional<String> of(X509Certificate certificate) {
        byte[] extension = certificate.getExtensionValue(AUTHORITY_KEY_IDENTIFIER);
        if (extension == null) {
            return Optional.empty();
        }
        // The extension is an octet string around a sequence, whose first element is the key identifier if there is
        // one.
        int first = contentOf(extension, contentOf(extension, 0));
        if (first + 1 >= extension.length || extension[first] != KEY_IDENTIFIER || extension[first + 1] < 0) {
            return Optional.empty();
        }
        byte[] key = Arrays.copyOfRange(extension, first + 2, first + 2 + extension[first + 1]);
        Base64.Encoder text = Base64.getUrlEncoder().withoutPadding();
        return Optional.of(text.encodeToString(key) + "."
                + text.encodeToString(certificate.getSerialNumber().toByteArray()));
    }

    private static int contentOf(byte[] der, int element) {
        byte length = element + 1 < der.length ? der[element + 1] : 0;
        return element + 2 + (length < 0 ? length & 0x7f : 0);
    }
}
