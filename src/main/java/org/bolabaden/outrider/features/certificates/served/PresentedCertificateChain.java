package org.bolabaden.outrider.features.certificates.served;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.tls.BrowserStyleHostnameVerifier;

/**
 * What a proxy showed in a TLS handshake for one name. No request follows the handshake, so no application and no
 * access log sees it.
 *
 * @param chain the server's certificate first; none if the proxy refused the name
 */
public record PresentedCertificateChain(List<X509Certificate> chain) {
    private static final int TIMEOUT_MILLIS = 2_000;

    /**
     * Fetches the certificate chain that the proxy shows for the host. The chain has no certificates if the proxy
     * refuses the name; the result is empty if the handshake fails otherwise before a certificate comes. Blocks for
     * some seconds at most.
     */
    public static Optional<PresentedCertificateChain> at(Endpoint address, String host) {
        ChainRecorder recorder = new ChainRecorder();
        try (Socket plain = new Socket(java.net.Proxy.NO_PROXY)) {
            plain.connect(new InetSocketAddress(address.host(), address.port()), TIMEOUT_MILLIS);
            plain.setSoTimeout(TIMEOUT_MILLIS);
            handshake(plain, host, recorder);
        } catch (IOException | GeneralSecurityException | IllegalArgumentException ended) {
            // A handshake that fails for lack of a client certificate has already recorded the proxy's chain.
            if (String.valueOf(ended.getMessage()).contains("unrecognized_name")) {
                return Optional.of(new PresentedCertificateChain(List.of()));
            }
        }
        return Optional.of(recorder.seen).filter(seen -> !seen.isEmpty()).map(PresentedCertificateChain::new);
    }

    /** Returns when the server's certificate expires; empty if the proxy refused the name. */
    public Optional<Instant> expiry() {
        return chain.stream().findFirst().map(leaf -> leaf.getNotAfter().toInstant());
    }

    Optional<String> subject() {
        return chain.stream()
                .findFirst()
                .map(leaf -> leaf.getSubjectX500Principal().getName());
    }

    /** Makes the TLS handshake. The context is new each time, since a resumed session shows no certificate. */
    private static void handshake(Socket plain, String host, ChainRecorder recorder)
            throws IOException, GeneralSecurityException {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(new KeyManager[0], new TrustManager[] {recorder}, null);
        try (SSLSocket tls = (SSLSocket) context.getSocketFactory().createSocket(plain, host, plain.getPort(), true)) {
            SSLParameters parameters = tls.getSSLParameters();
            parameters.setServerNames(List.of(BrowserStyleHostnameVerifier.serverName(host)));
            tls.setSSLParameters(parameters);
            tls.startHandshake();
        }
    }

    /**
     * A trust manager that only records the server's certificates, to be verified later. That is safe because no data
     * is sent over the connection.
     */
    private static final class ChainRecorder implements X509TrustManager {
        private List<X509Certificate> seen = List.of();

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type) {
            seen = List.of(chain);
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type) {}

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }
}
