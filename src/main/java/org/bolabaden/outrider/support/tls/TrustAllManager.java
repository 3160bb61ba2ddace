package org.bolabaden.outrider.support.tls;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;

/**
 * A trust manager that accepts any certificate. It is for servers on this machine, and for {@code verify: false} in
 * services.yaml.
 */
public final class TrustAllManager implements X509TrustManager {
    private TrustAllManager() {}

    public static TrustManager[] managers() {
        return new TrustManager[] {new TrustAllManager()};
    }

    public static SSLSocketFactory sockets() throws IOException {
        return context().getSocketFactory();
    }

    /** Returns a new context, which has no session yet. */
    public static SSLContext context() throws IOException {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, managers(), null);
            return context;
        } catch (GeneralSecurityException none) {
            throw new IOException("TLS cannot be initialised: " + none.getMessage(), none);
        }
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) {}

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) {}

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return new X509Certificate[0];
    }
}
