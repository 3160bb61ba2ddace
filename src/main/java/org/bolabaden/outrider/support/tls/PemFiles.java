package org.bolabaden.outrider.support.tls;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import org.bolabaden.outrider.support.observe.ConfigExcerptRedactor;
import org.bolabaden.outrider.support.secret.RegularFileReader;
import org.bolabaden.outrider.support.secret.SecretFile;

/** Reads certificates and keys from PEM files. */
public final class PemFiles {
    // The size limit of a PEM file: twenty times a distribution's CA bundle.
    private static final int MAX_BYTES = 4 * 1024 * 1024;

    // The key store needs no password, because it exists only in memory during one call.
    private static final char[] NO_PASSWORD = {};

    static final String ALIAS = "own";

    private PemFiles() {}

    /**
     * Spares the key stores their key derivation. They exist only in memory, so it protects nothing, and Vert.x builds
     * several for each connection with a client certificate. On a busy host that took longer than the connection's time
     * limit.
     */
    public static void skipKeyDerivation() {
        System.setProperty("keystore.pkcs12.keyPbeIterationCount", "1");
    }

    /** A file's metadata, which stays equal as long as the file is unchanged. */
    public record Stamp(FileTime modified, long size, Object key) {}

    /** What a PEM file was needed for, which names the failure of a check that cannot read it. */
    public enum Purpose {
        AUTHORITIES("ca_unreadable"),
        CREDENTIALS("certificate_unreadable");

        private final String word;

        Purpose(String word) {
            this.word = word;
        }
    }

    /** A file that is missing, not readable, or does not hold what it should. */
    public static final class UnreadableException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private final Purpose purpose;

        UnreadableException(Purpose purpose, Path file, Exception cause) {
            super((cause instanceof NoSuchFileException ? ConfigExcerptRedactor.missing(file) : file) + ": "
                    + describe(cause));
            this.purpose = purpose;
        }

        // Describes the cause in own words, because the message of a missing or forbidden file is only its path.
        private static String describe(Exception cause) {
            return switch (cause) {
                case NoSuchFileException missing -> "no such file";
                case AccessDeniedException denied -> "is not readable by the user running Outrider";
                case RegularFileReader.UnfitException unfit -> String.valueOf(unfit.getMessage());
                case UnusablePemException ours -> String.valueOf(ours.getMessage());
                // The cause's message is left out, because it may quote the file's content.
                default -> cause.getClass().getSimpleName();
            };
        }

        /** Returns the failure reason for a health check that could not read the file. */
        public String word() {
            return purpose.word;
        }
    }

    /** Returns the current stamps of the CA, certificate and key files. */
    public static List<Stamp> stamps(Optional<Path> cas, Optional<HealthCheckTlsSettings.Credentials> credentials) {
        return Stream.concat(
                        cas.stream().map(file -> stamp(Purpose.AUTHORITIES, file)),
                        credentials.stream()
                                .flatMap(both -> Stream.of(both.certificate(), both.key()))
                                .map(file -> stamp(Purpose.CREDENTIALS, file)))
                .toList();
    }

    /** Returns trust managers that trust only the CAs in the file. */
    public static TrustManager[] cas(Path file) {
        try {
            return trusting(certificates(file));
        } catch (IOException | GeneralSecurityException unusable) {
            throw new UnreadableException(Purpose.AUTHORITIES, file, unusable);
        }
    }

    static TrustManager[] trusting(Collection<? extends Certificate> all) throws IOException, GeneralSecurityException {
        KeyStore cas = empty();
        for (Certificate ca : all) {
            cas.setCertificateEntry(Integer.toString(cas.size()), ca);
        }
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(cas);
        return trust.getTrustManagers();
    }

    /** Returns key managers that present the certificate, under the name {@link #ALIAS}. */
    public static KeyManager[] credentials(HealthCheckTlsSettings.Credentials files) {
        try {
            KeyStore store = empty();
            Certificate[] chain = certificates(files.certificate()).toArray(Certificate[]::new);
            store.setKeyEntry(ALIAS, key(files.key()), NO_PASSWORD, chain);
            KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            keys.init(store, NO_PASSWORD);
            return keys.getKeyManagers();
        } catch (IOException | GeneralSecurityException unusable) {
            throw new UnreadableException(Purpose.CREDENTIALS, files.certificate(), unusable);
        }
    }

    /** Returns the certificates in a file, the server's own first. */
    public static List<X509Certificate> chain(Path file) {
        try {
            return certificates(file).stream()
                    .filter(X509Certificate.class::isInstance)
                    .map(X509Certificate.class::cast)
                    .toList();
        } catch (IOException | GeneralSecurityException unusable) {
            throw new UnreadableException(Purpose.CREDENTIALS, file, unusable);
        }
    }

    /** Refuses a file that exists, but is no regular file of a size that PEM files have. */
    static void requirePlain(Purpose purpose, Path file) {
        if (Files.exists(file)) {
            var _ = stamp(purpose, file);
        }
    }

    private static Stamp stamp(Purpose purpose, Path file) {
        try {
            BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
            if (!attributes.isRegularFile() || attributes.size() > MAX_BYTES) {
                throw new UnusablePemException("not a PEM file of at most " + MAX_BYTES / 1024 / 1024 + " MiB");
            }
            Object key = Objects.requireNonNullElse(attributes.fileKey(), "");
            return new Stamp(attributes.lastModifiedTime(), attributes.size(), key);
        } catch (IOException unusable) {
            throw new UnreadableException(purpose, file, unusable);
        }
    }

    private static KeyStore empty() throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
        store.load(null, null);
        return store;
    }

    private static Collection<? extends Certificate> certificates(Path file)
            throws IOException, GeneralSecurityException {
        CertificateFactory x509 = CertificateFactory.getInstance("X.509");
        List<Certificate> found = new ArrayList<>();
        // Other PEM blocks are skipped, because the file may also hold the key.
        for (String part : text(file).split("(?=-----BEGIN )", -1)) {
            if (part.startsWith("-----BEGIN CERTIFICATE-----")) {
                byte[] bytes = part.getBytes(StandardCharsets.ISO_8859_1);
                found.add(x509.generateCertificate(new ByteArrayInputStream(bytes)));
            }
        }
        if (found.isEmpty()) {
            throw new UnusablePemException("no certificate in it");
        }
        return found;
    }

    private static PrivateKey key(Path file) throws IOException {
        SecretFile.requireKept(file);
        return PrivateKeys.read(text(file));
    }

    private static String text(Path file) throws IOException {
        return new String(RegularFileReader.bytes(file, MAX_BYTES), StandardCharsets.ISO_8859_1);
    }

    /** Returns DER as a block of PEM text with that label. */
    public static String block(String kind, byte[] content) {
        String lines = Base64.getMimeEncoder(64, "\n".getBytes(StandardCharsets.US_ASCII))
                .encodeToString(content);
        return "-----BEGIN " + kind + "-----\n" + lines + "\n-----END " + kind + "-----\n";
    }
}
