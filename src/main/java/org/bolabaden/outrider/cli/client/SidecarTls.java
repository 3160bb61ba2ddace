package org.bolabaden.outrider.cli.client;

import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.support.tls.HealthCheckTlsSettings;
import org.bolabaden.outrider.support.tls.PemFiles;

/**
 * The TLS settings with which a command connects to this node's sidecar. It trusts the exact certificate that
 * watcher.yaml names, whatever its name and CA. It also trusts one that the fleet's CAs signed, because the file may
 * have just been replaced. It presents the node's client certificate for peers.
 */
public final class SidecarTls implements X509TrustManager {
    private final List<X509Certificate> own;
    private final List<X509TrustManager> cas;

    private SidecarTls(List<X509Certificate> own, List<X509TrustManager> cas) {
        this.own = own;
        this.cas = cas;
    }

    /**
     * Returns the socket factory for a command's connections.
     *
     * @throws PemFiles.UnreadableException when a file cannot be used
     */
    public static SSLSocketFactory sockets(NodeSettings settings, NodeSettings.ApiTls tls) {
        try {
            SidecarTls trust = new SidecarTls(
                    PemFiles.chain(tls.own().certificate()),
                    Stream.of(settings.peers().caFile(), tls.clientCa())
                            .flatMap(Optional::stream)
                            .flatMap(SidecarTls::trusting)
                            .toList());
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(keyManagers(settings, tls), new TrustManager[] {trust}, null);
            return context.getSocketFactory();
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException("cannot set up TLS for the connection to the sidecar", impossible);
        }
    }

    // Without client_ca_file no client certificate is needed, so the key is not read; it may belong to another user.
    private static KeyManager[] keyManagers(NodeSettings settings, NodeSettings.ApiTls tls) {
        Optional<HealthCheckTlsSettings.Credentials> credentials =
                tls.clientCa().isPresent() ? settings.clientCredentials() : Optional.empty();
        return credentials.map(PemFiles::credentials).orElse(new KeyManager[0]);
    }

    private static Stream<X509TrustManager> trusting(Path file) {
        return Stream.of(PemFiles.cas(file))
                .filter(X509TrustManager.class::isInstance)
                .map(X509TrustManager.class::cast);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
        if (chain.length > 0 && !own.isEmpty() && own.getFirst().equals(chain[0])) {
            chain[0].checkValidity();
            return;
        }
        List<String> why = new ArrayList<>();
        for (X509TrustManager ca : cas) {
            try {
                ca.checkServerTrusted(chain, type);
                return;
            } catch (CertificateException refused) {
                why.add(refused.getMessage());
            }
        }
        throw new CertificateException(
                "its certificate differs from api.tls.certificate_file" + (why.isEmpty() ? "" : " " + why));
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
        throw new CertificateException("nobody calls a command");
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return new X509Certificate[0];
    }
}
