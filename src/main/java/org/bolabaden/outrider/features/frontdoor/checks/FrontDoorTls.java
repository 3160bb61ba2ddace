package org.bolabaden.outrider.features.frontdoor.checks;

import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.bolabaden.outrider.support.tls.BrowserStyleHostnameVerifier;
import org.bolabaden.outrider.support.tls.TrustAllManager;
import org.jspecify.annotations.Nullable;

/**
 * Makes the TLS handshakes of front door probes, which are a large fleet's main cost at rest. A resumed session spares
 * the certificate and its signature. Only sessions of TLS 1.3 are kept: there a server that has forgotten one makes a
 * full handshake, so no probe fails for it. Thread-safe.
 */
final class FrontDoorTls {
    // It counts from the last full handshake. A site is probed once a minute.
    private static final Duration LIFETIME = Duration.ofHours(1);
    private static final int MAX_SESSIONS = 512;

    private @Nullable SSLContext context;

    /** Returns the connection after its handshake for that host. */
    Socket secure(Socket plain, String host) throws IOException {
        SSLSocket tls = (SSLSocket) context().getSocketFactory().createSocket(plain, host, plain.getPort(), true);
        SSLParameters parameters = tls.getSSLParameters();
        parameters.setServerNames(List.of(BrowserStyleHostnameVerifier.serverName(host)));
        tls.setSSLParameters(parameters);
        tls.startHandshake();
        if (!tls.getSession().getProtocol().equals("TLSv1.3")) {
            tls.getSession().invalidate();
        }
        return tls;
    }

    private synchronized SSLContext context() throws IOException {
        if (context == null) {
            context = TrustAllManager.context();
            context.getClientSessionContext().setSessionCacheSize(MAX_SESSIONS);
            context.getClientSessionContext().setSessionTimeout((int) LIFETIME.toSeconds());
        }
        return context;
    }
}
