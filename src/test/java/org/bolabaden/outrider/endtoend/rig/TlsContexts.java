package org.bolabaden.outrider.endtoend.rig;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.UUID;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;
import org.bolabaden.outrider.blackbox.Pki;

/** TLS for the tests' own clients and servers. They take any certificate, as a stranger would who wants to get in. */
public final class TlsContexts {
    public static final SSLSocketFactory WITHOUT_CERTIFICATE = factory(new KeyManager[0]);

    private static final String PASSWORD = "for-tests";

    private TlsContexts() {}

    /** Returns a factory with no session to resume: a resumed session shows the certificate of its first handshake. */
    static SSLSocketFactory fresh() {
        return factory(new KeyManager[0]);
    }

    /** Sockets that present that certificate. */
    static SSLSocketFactory presenting(Pki.Issued issued) {
        Path bundle = issued.key().resolveSibling(UUID.randomUUID() + ".p12");
        Pki.Programs.run(
                bundle.getParent(),
                "openssl",
                "pkcs12",
                "-export",
                "-in",
                issued.certificate().toString(),
                "-inkey",
                issued.key().toString(),
                "-out",
                bundle.toString(),
                "-passout",
                "pass:" + PASSWORD);
        try {
            KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            keys.init(KeyStore.getInstance(bundle.toFile(), PASSWORD.toCharArray()), PASSWORD.toCharArray());
            return factory(keys.getKeyManagers());
        } catch (GeneralSecurityException | IOException failed) {
            throw new IllegalStateException(failed);
        }
    }

    private static SSLSocketFactory factory(KeyManager[] keys) {
        TrustManager trusting = new X509TrustManager() {
            @Override
            public void checkClientTrusted(X509Certificate[] chain, String kind) {}

            @Override
            public void checkServerTrusted(X509Certificate[] chain, String kind) {}

            @Override
            public X509Certificate[] getAcceptedIssuers() {
                return new X509Certificate[0];
            }
        };
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(keys, new TrustManager[] {trusting}, null);
            return context.getSocketFactory();
        } catch (GeneralSecurityException failed) {
            throw new IllegalStateException(failed);
        }
    }
}
