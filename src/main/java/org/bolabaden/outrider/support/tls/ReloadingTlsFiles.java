package org.bolabaden.outrider.support.tls;

import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509ExtendedTrustManager;
import javax.net.ssl.X509KeyManager;

/**
 * This sidecar's certificate and trusted CAs, reloaded when their files change. If new files are unusable, the previous
 * ones stay in force.
 */
public final class ReloadingTlsFiles {
    private final Optional<HealthCheckTlsSettings.Credentials> own;
    private final Optional<Path> trusted;
    private volatile Optional<X509ExtendedKeyManager> credentials;
    private volatile Optional<X509ExtendedTrustManager> cas;
    private List<PemFiles.Stamp> stamps;
    private String fault = "";
    private int inARow;

    /** The result of checking the TLS files for changes. */
    public sealed interface Result {
        /** The files have not changed, or a fault in them needs no report now. */
        record Same() implements Result {}

        /** The files were replaced, and their users must switch to the new certificate and CAs. */
        record Renewed() implements Result {}

        /**
         * The files are unusable in two checks in a row. One failure is tolerated, because files are replaced one after
         * the other. This is returned once for each fault.
         *
         * @param why the fault, with the file's name
         */
        record Unusable(String why) implements Result {}
    }

    /**
     * Reads the certificate, key and CA files.
     *
     * @throws PemFiles.UnreadableException when one cannot be used
     */
    public ReloadingTlsFiles(Optional<HealthCheckTlsSettings.Credentials> own, Optional<Path> trusted) {
        this.own = own;
        this.trusted = trusted;
        stamps = PemFiles.stamps(trusted, own);
        credentials = own.map(ReloadingTlsFiles::credentials);
        cas = trusted.map(ReloadingTlsFiles::cas);
    }

    /** Returns the certificate that this sidecar presents, or empty if it has none. */
    public Optional<X509ExtendedKeyManager> credentials() {
        return credentials;
    }

    /** Returns the CAs that this sidecar trusts, or empty if none are configured. */
    public Optional<X509ExtendedTrustManager> cas() {
        return cas;
    }

    /**
     * Checks whether the files have changed, and reloads them if so. It reads files, so do not call it on an event
     * loop.
     */
    public synchronized Result reload() {
        try {
            List<PemFiles.Stamp> now = PemFiles.stamps(trusted, own);
            if (now.equals(stamps)) {
                fault = "";
                return new Result.Same();
            }
            // Read both the certificate and the CAs before either is replaced.
            Optional<X509ExtendedKeyManager> keys = own.map(ReloadingTlsFiles::credentials);
            Optional<X509ExtendedTrustManager> trust = trusted.map(ReloadingTlsFiles::cas);
            credentials = keys;
            cas = trust;
            stamps = now;
            fault = "";
            return new Result.Renewed();
        } catch (PemFiles.UnreadableException unusable) {
            return unusable(String.valueOf(unusable.getMessage()));
        }
    }

    private Result unusable(String why) {
        inARow = why.equals(fault) ? inARow + 1 : 1;
        fault = why;
        return inARow == 2 ? new Result.Unusable(why) : new Result.Same();
    }

    private static X509ExtendedKeyManager credentials(HealthCheckTlsSettings.Credentials files) {
        return Stream.of(PemFiles.credentials(files))
                .filter(X509ExtendedKeyManager.class::isInstance)
                .map(X509ExtendedKeyManager.class::cast)
                .filter(ReloadingTlsFiles::isPair)
                .findFirst()
                .orElseThrow(() -> new PemFiles.UnreadableException(
                        PemFiles.Purpose.CREDENTIALS,
                        files.key(),
                        new UnusablePemException("not the private key of " + files.certificate())));
    }

    private static boolean isPair(X509KeyManager keys) {
        PrivateKey secret = keys.getPrivateKey(PemFiles.ALIAS);
        X509Certificate[] chain = keys.getCertificateChain(PemFiles.ALIAS);
        if (secret == null || chain == null || chain.length == 0) {
            return false;
        }
        try {
            String algorithm = switch (secret.getAlgorithm()) {
                case "RSA" -> "SHA256withRSA";
                case "EC" -> "SHA256withECDSA";
                default -> secret.getAlgorithm();
            };
            byte[] text = new byte[32];
            new SecureRandom().nextBytes(text);
            Signature signature = Signature.getInstance(algorithm);
            signature.initSign(secret);
            signature.update(text);
            byte[] signed = signature.sign();
            signature.initVerify(chain[0].getPublicKey());
            signature.update(text);
            return signature.verify(signed);
        } catch (GeneralSecurityException differ) {
            return false;
        }
    }

    private static X509ExtendedTrustManager cas(Path file) {
        for (TrustManager manager : PemFiles.cas(file)) {
            if (manager instanceof X509ExtendedTrustManager trust) {
                return trust;
            }
        }
        throw new IllegalStateException("the Java runtime provides no X.509 trust manager for TLS");
    }
}
