package org.bolabaden.outrider.certificates.edge;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SNIServerName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;
import org.bolabaden.outrider.certificates.NameSet;
import org.bolabaden.outrider.registry.Endpoint;

/** One TLS handshake with the edge. It trusts every certificate, because it only looks and sends nothing. */
final class EdgeHandshake implements X509TrustManager {
    private static final int DEADLINE_MILLIS = 2_000;

    // Noted during the handshake: an edge that demands a client certificate may end it.
    private Optional<X509Certificate> shown = Optional.empty();

    private EdgeHandshake() {}

    /** Blocks for some seconds at most. A context of its own keeps it from resuming a session, which shows no certificate. */
    static EdgeAnswer ask(Endpoint edge, String name) {
        EdgeHandshake look = new EdgeHandshake();
        try (Socket plain = new Socket(java.net.Proxy.NO_PROXY)) {
            plain.connect(new InetSocketAddress(edge.host(), edge.port()), DEADLINE_MILLIS);
            plain.setSoTimeout(DEADLINE_MILLIS);
            look.shakeHands(plain, name);
        } catch (IOException | GeneralSecurityException failed) {
            if (String.valueOf(failed.getMessage()).contains("unrecognized_name")) {
                return new EdgeAnswer.HasNone();
            }
        }
        return look.shown.map(certificate -> answer(certificate, name)).orElseGet(EdgeAnswer.Silent::new);
    }

    private void shakeHands(Socket plain, String name) throws IOException, GeneralSecurityException {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(new KeyManager[0], new TrustManager[] {this}, null);
        try (SSLSocket tls = (SSLSocket) context.getSocketFactory().createSocket(plain, null, plain.getPort(), true)) {
            SSLParameters parameters = tls.getSSLParameters();
            // As bytes: the other constructor refuses an underscore.
            parameters.setServerNames(List.of(new SNIServerName(0, name.getBytes(StandardCharsets.US_ASCII)) {}));
            tls.setSSLParameters(parameters);
            tls.startHandshake();
        }
    }

    private static EdgeAnswer answer(X509Certificate certificate, String name) {
        return NameSet.in(certificate)
                .filter(names -> names.covers(name))
                .<EdgeAnswer>map(names -> new EdgeAnswer.Shows(new ShownCertificate(
                        names,
                        certificate.getNotBefore().toInstant(),
                        certificate.getNotAfter().toInstant())))
                .orElseGet(EdgeAnswer.HasNone::new);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String kind) {
        shown = Stream.of(chain).findFirst();
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String kind) throws CertificateException {
        throw new CertificateException("this is a client");
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return new X509Certificate[0];
    }
}
