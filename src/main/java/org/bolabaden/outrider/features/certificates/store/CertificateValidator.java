package org.bolabaden.outrider.features.certificates.store;

import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.security.interfaces.RSAPublicKey;
import java.util.List;
import org.bolabaden.outrider.features.fleet.certificates.UnusableCertificateException;

/**
 * The checks that a certificate must pass before a proxy gets it. A proxy that refuses one certificate may not start at
 * all.
 */
final class CertificateValidator {
    private static final String SERVER_AUTH = "1.3.6.1.5.5.7.3.1";
    // Shorter RSA keys are refused at OpenSSL's security level 2, the default of Debian's HAProxy.
    private static final int MIN_RSA_BITS = 2048;

    private CertificateValidator() {}

    static void requireServable(List<X509Certificate> chain, PrivateKey key) throws UnusableCertificateException {
        X509Certificate leaf = chain.getFirst();
        if (!List.of("RSA", "EC").contains(leaf.getPublicKey().getAlgorithm())) {
            throw new UnusableCertificateException("the key is neither RSA nor EC, which browsers need; reissue it");
        }
        if (!isPair(leaf.getPublicKey(), key)) {
            throw new UnusableCertificateException("the private key is not the key of this certificate");
        }
        if (!isForServers(leaf)) {
            throw new UnusableCertificateException("the certificate is not for servers; issue it with serverAuth");
        }
        for (int at = 0; at < chain.size(); at++) {
            requireStrong(chain.get(at));
            if (at > 0 && !isSignedBy(chain.get(at - 1), chain.get(at))) {
                throw new UnusableCertificateException("certificate " + (at + 1) + " of the chain did not sign"
                        + " certificate " + at + "; put each issuer after the certificate that it signed");
            }
        }
    }

    private static void requireStrong(X509Certificate certificate) throws UnusableCertificateException {
        if (certificate.getPublicKey() instanceof RSAPublicKey rsa
                && rsa.getModulus().bitLength() < MIN_RSA_BITS) {
            throw new UnusableCertificateException("an RSA key of the chain has "
                    + rsa.getModulus().bitLength() + " bits; issue it with " + MIN_RSA_BITS + " or more");
        }
        if (!isRoot(certificate) && certificate.getSigAlgName().matches("(MD[25]|SHA1)with.*")) {
            throw new UnusableCertificateException("a certificate of the chain is signed with "
                    + certificate.getSigAlgName() + "; issue it with SHA-256");
        }
    }

    private static boolean isForServers(X509Certificate leaf) {
        try {
            List<String> usages = leaf.getExtendedKeyUsage();
            return usages == null || usages.contains(SERVER_AUTH);
        } catch (CertificateParsingException broken) {
            return false;
        }
    }

    static boolean isRoot(X509Certificate certificate) {
        return certificate.getSubjectX500Principal().equals(certificate.getIssuerX500Principal());
    }

    static boolean isSignedBy(X509Certificate certificate, X509Certificate issuer) {
        try {
            certificate.verify(issuer.getPublicKey());
            return true;
        } catch (GeneralSecurityException other) {
            return false;
        }
    }

    static boolean isPair(PublicKey shown, PrivateKey key) {
        try {
            Signature signature =
                    Signature.getInstance(shown.getAlgorithm().equals("EC") ? "SHA256withECDSA" : "SHA256withRSA");
            signature.initSign(key);
            signature.update(shown.getEncoded());
            byte[] signed = signature.sign();
            signature.initVerify(shown);
            signature.update(shown.getEncoded());
            return signature.verify(signed);
        } catch (GeneralSecurityException other) {
            return false;
        }
    }
}
