package org.bolabaden.outrider.features.certificates.store;

import java.security.PrivateKey;
import java.security.cert.CertificateEncodingException;
import java.security.cert.X509Certificate;
import java.util.HexFormat;
import java.util.List;
import org.bolabaden.outrider.features.fleet.certificates.CertificateMetadata;
import org.bolabaden.outrider.features.fleet.certificates.CertificateNames;
import org.bolabaden.outrider.features.fleet.certificates.CertificateOrigin;
import org.bolabaden.outrider.features.fleet.certificates.UnusableCertificateException;
import org.bolabaden.outrider.support.files.Sha256;
import org.bolabaden.outrider.support.tls.PemFiles;

/**
 * A certificate with its chain and its private key, checked to belong together. Immutable. It is no record, so that
 * neither {@code toString} nor a JSON mapper can show the key.
 */
public final class CertificateWithKey {

    private final CertificateMetadata metadata;
    private final List<X509Certificate> chain;
    private final String chainPem;
    private final String keyPem;

    private CertificateWithKey(
            CertificateMetadata metadata, List<X509Certificate> chain, String chainPem, String keyPem) {
        this.metadata = metadata;
        this.chain = List.copyOf(chain);
        this.chainPem = chainPem;
        this.keyPem = keyPem;
    }

    /**
     * Validates the names, the chain and the key. {@link CertificateRanking} judges the dates.
     *
     * @param chain the server's certificate, then each issuer
     */
    public static CertificateWithKey of(List<X509Certificate> chain, PrivateKey key, CertificateOrigin origin)
            throws UnusableCertificateException {
        if (chain.isEmpty()) {
            throw new UnusableCertificateException("there is no certificate");
        }
        X509Certificate leaf = chain.getFirst();
        CertificateNames names = CertificateNames.require(leaf);
        CertificateValidator.requireServable(chain, key);
        try {
            StringBuilder text = new StringBuilder();
            for (X509Certificate certificate : chain) {
                text.append(PemFiles.block("CERTIFICATE", certificate.getEncoded()));
            }
            CertificateMetadata metadata = new CertificateMetadata(
                    names,
                    leaf.getNotBefore().toInstant(),
                    leaf.getNotAfter().toInstant(),
                    HexFormat.of().formatHex(Sha256.digest().digest(leaf.getEncoded())),
                    origin,
                    chain.size() - 1);
            return new CertificateWithKey(
                    metadata, chain, text.toString(), PemFiles.block("PRIVATE KEY", key.getEncoded()));
        } catch (CertificateEncodingException broken) {
            throw new UnusableCertificateException("the certificate is damaged: it cannot be encoded as DER");
        }
    }

    public CertificateMetadata metadata() {
        return metadata;
    }

    /** The server's certificate, then each issuer. */
    public List<X509Certificate> chain() {
        return chain;
    }

    String chainPem() {
        return chainPem;
    }

    /** Returns the private key as PKCS#8 in PEM. */
    String keyPem() {
        return keyPem;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof CertificateWithKey that
                && metadata.equals(that.metadata)
                && chainPem.equals(that.chainPem);
    }

    @Override
    public int hashCode() {
        return metadata.hashCode();
    }

    @Override
    public String toString() {
        return "the certificate for " + metadata.names();
    }
}
