package org.bolabaden.outrider.support.tls;

import io.vertx.core.net.TrustOptions;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertPathBuilderException;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import javax.net.ssl.X509TrustManager;
import javax.security.auth.x500.X500Principal;

/**
 * Trusts the servers that the host trusts. Every client that was given no CA file uses this class, because the JDK's
 * own roots are those of the machine that built the native executable.
 *
 * <p>Nothing is read before a server shows a certificate. Then only the roots that its chain names are parsed and
 * kept, and the JDK verifies the chain against them. A root that the host gains or loses counts from the next
 * handshake on. The JDK's roots count only if the host has none, as in an image without a distribution.
 */
public final class SystemTrustManager extends X509ExtendedTrustManager {
    // Bounds the cache, since a server chooses the names in its chain.
    private static final int MAX_CHAINS = 64;

    // The native executable makes this instance while it is built, so it must hold nothing of the host until it is
    // used.
    private static final SystemTrustManager SHARED =
            new SystemTrustManager(() -> SystemCaPaths.of(System.getenv(), Path.of("/")));

    private final Supplier<SystemCaPaths> host;
    private final Map<Set<X500Principal>, Loaded> loaded = new ConcurrentHashMap<>();
    private Optional<SSLSocketFactory> sockets = Optional.empty();

    /** The verifier for chains with certain issuers; it is empty if the host has no such root. */
    private record Loaded(
            List<PemFiles.Stamp> stamps, List<Path> unreadable, Optional<X509ExtendedTrustManager> verifier) {}

    SystemTrustManager(Supplier<SystemCaPaths> host) {
        this.host = host;
    }

    /** Returns trust managers for the CAs of that file alone, or for the host's if there is no file. */
    public static TrustManager[] managers(Optional<Path> caFile) {
        return caFile.map(PemFiles::cas).orElseGet(() -> new TrustManager[] {SHARED});
    }

    /** Returns the same for a client of Vert.x, which reads the file itself when it connects. */
    public static TrustOptions options(Optional<Path> caFile) {
        return caFile.<TrustOptions>map(VertxPemFiles::cas).orElseGet(() -> TrustOptions.wrap(SHARED));
    }

    /**
     * Returns a new context for clients that trusts the CAs of that file alone, or the host's if there is no file.
     *
     * @throws PemFiles.UnreadableException if the file cannot be used
     */
    public static SSLContext context(Optional<Path> caFile) {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, managers(caFile), null);
            return context;
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException("the Java runtime cannot initialise TLS", impossible);
        }
    }

    /**
     * Returns a factory of sockets that trust the host's roots. It is always the same, since the JDK keeps connections
     * for each factory.
     */
    public static SSLSocketFactory sockets() {
        return SHARED.keptSockets();
    }

    private synchronized SSLSocketFactory keptSockets() {
        SSLSocketFactory made =
                sockets.orElseGet(() -> context(Optional.empty()).getSocketFactory());
        sockets = Optional.of(made);
        return made;
    }

    /** Returns true if the certificate is a root of the host, or one of them has its issuer's name. */
    public static boolean knowsIssuer(X509Certificate certificate) {
        try {
            return SHARED.verifier(new X509Certificate[] {certificate}).getAcceptedIssuers().length > 0;
        } catch (CertificateException unknown) {
            return false;
        }
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
        verifier(chain).checkServerTrusted(chain, type);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        verifier(chain).checkServerTrusted(chain, type, socket);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        verifier(chain).checkServerTrusted(chain, type, engine);
    }

    private X509ExtendedTrustManager verifier(X509Certificate[] chain) throws CertificateException {
        // The subjects count too, since a host may trust an intermediate CA or a server's own certificate.
        Set<X500Principal> names = new HashSet<>();
        for (X509Certificate one : chain) {
            names.add(one.getIssuerX500Principal());
            names.add(one.getSubjectX500Principal());
        }
        SystemCaPaths files = host.get();
        List<PemFiles.Stamp> stamps = files.stamps();
        Loaded known = loaded.get(names);
        if (known == null
                || !known.stamps().equals(stamps)
                || known.unreadable().stream().anyMatch(Files::isReadable)) {
            known = new Loaded(stamps, files.unreadable(), load(files, names));
            if (loaded.size() >= MAX_CHAINS) {
                loaded.clear();
            }
            loaded.put(names, known);
        }
        return known.verifier().orElseThrow(SystemTrustManager::untrusted);
    }

    private static CertificateException untrusted() {
        return new CertificateException(
                "no CA that this host trusts has signed the certificate", new CertPathBuilderException());
    }

    private static Optional<X509ExtendedTrustManager> load(SystemCaPaths files, Set<X500Principal> names)
            throws CertificateException {
        List<Certificate> roots = new ArrayList<>();
        // An operator who names a trust store of Java gets that one.
        boolean ofTheHost = System.getProperty("javax.net.ssl.trustStore") == null
                && (files.read(der -> named(der, names).ifPresent(roots::add)) > 0 || files.named());
        try {
            if (!ofTheHost) {
                roots.addAll(builtIn(names));
            }
            return roots.isEmpty()
                    ? Optional.empty()
                    : Optional.of((X509ExtendedTrustManager) PemFiles.trusting(roots)[0]);
        } catch (IOException | GeneralSecurityException unusable) {
            throw new CertificateException("the host's CAs cannot be loaded", unusable);
        }
    }

    private static Optional<Certificate> named(byte[] der, Set<X500Principal> names) {
        try {
            return CertificateSubject.of(der).filter(names::contains).isEmpty()
                    ? Optional.empty()
                    : Optional.of(
                            CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(der)));
        } catch (CertificateException damaged) {
            return Optional.empty();
        }
    }

    private static List<X509Certificate> builtIn(Set<X500Principal> names) throws GeneralSecurityException {
        TrustManagerFactory jdk = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        jdk.init((KeyStore) null);
        return Stream.of(((X509TrustManager) jdk.getTrustManagers()[0]).getAcceptedIssuers())
                .filter(root -> names.contains(root.getSubjectX500Principal()))
                .toList();
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
        throw new CertificateException("the host's CAs are trusted only for server certificates, not for clients");
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        checkClientTrusted(chain, type);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        checkClientTrusted(chain, type);
    }

    /** Returns none: only a server tells its peer which CAs it accepts. */
    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return new X509Certificate[0];
    }
}
