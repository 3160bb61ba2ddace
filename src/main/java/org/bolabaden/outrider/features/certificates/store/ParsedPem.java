package org.bolabaden.outrider.features.certificates.store;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.bolabaden.outrider.features.fleet.certificates.UnusableCertificateException;
import org.bolabaden.outrider.support.tls.PrivateKeys;

/**
 * The certificates and private keys in a PEM text, in their order. Text between the blocks, indentation and CRLF do not
 * matter. It is no record, so that {@code toString} cannot show a key.
 */
final class ParsedPem {
    private static final String BEGIN = "-----BEGIN ";

    private final List<X509Certificate> certificates = new ArrayList<>();
    private final List<PrivateKey> keys = new ArrayList<>();

    private ParsedPem() {}

    static ParsedPem read(String text) throws UnusableCertificateException {
        if (!text.contains(BEGIN)) {
            throw new UnusableCertificateException("it holds no PEM text; expected a line that begins with -----BEGIN");
        }
        ParsedPem found = new ParsedPem();
        for (String part : text.split("(?=" + BEGIN + ")", -1)) {
            if (part.startsWith(BEGIN)) {
                found.add(part);
            }
        }
        return found;
    }

    private void add(String block) throws UnusableCertificateException {
        String kind =
                block.substring(BEGIN.length()).lines().findFirst().orElse("").strip();
        int end = block.indexOf("-----END " + kind);
        if (end < 0 || !kind.endsWith("-----")) {
            throw new UnusableCertificateException(
                    "it ends in the middle of a PEM block; copy the complete file again");
        }
        if (kind.matches("((TRUSTED |X509 )?CERTIFICATE|PKCS7|PKCS #7 SIGNED DATA|CMS)-----")) {
            certificates.addAll(decode(block.substring(block.indexOf(kind) + kind.length(), end)));
        } else if (kind.startsWith("ENCRYPTED ") || block.contains("Proc-Type: 4,ENCRYPTED")) {
            throw new UnusableCertificateException("its private key has a passphrase; remove that with openssl pkey");
        } else if (kind.endsWith("PRIVATE KEY-----")) {
            keys.add(key(block));
        }
    }

    /** Parses one certificate, or the certificates of a PKCS#7 bundle, which Windows also labels as a certificate. */
    static List<X509Certificate> certificatesOf(byte[] der) throws CertificateException {
        CertificateFactory x509 = CertificateFactory.getInstance("X.509");
        try {
            return List.of((X509Certificate) x509.generateCertificate(new ByteArrayInputStream(der)));
        } catch (CertificateException perhapsBundle) {
            List<X509Certificate> bundle = x509.generateCertificates(new ByteArrayInputStream(der)).stream()
                    .map(X509Certificate.class::cast)
                    .toList();
            if (bundle.isEmpty()) {
                throw perhapsBundle;
            }
            return bundle;
        }
    }

    private static List<X509Certificate> decode(String base64) throws UnusableCertificateException {
        try {
            return certificatesOf(Base64.getMimeDecoder().decode(base64));
        } catch (CertificateException | IllegalArgumentException broken) {
            throw new UnusableCertificateException("a certificate in it is damaged; copy the file again");
        }
    }

    private static PrivateKey key(String block) throws UnusableCertificateException {
        try {
            return PrivateKeys.read(block);
        } catch (IOException broken) {
            throw new UnusableCertificateException(
                    "its private key is damaged, or neither RSA nor EC with P-256, P-384 or P-521");
        }
    }

    List<X509Certificate> certificates() {
        return certificates;
    }

    List<PrivateKey> keys() {
        return keys;
    }
}
