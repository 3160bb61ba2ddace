package org.bolabaden.outrider.publicfiles;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.Map;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManagerFactory;
import org.bolabaden.outrider.endtoend.rig.HttpMessage;
import org.bolabaden.outrider.endtoend.rig.NamespaceSockets;

/** Sends requests to a HAProxy, each on a new connection. */
record Clients(NamespaceSockets from, String proxy, SSLSocketFactory tls) {

    static final String FAILED = "failed";
    private static final int TIMEOUT_MILLIS = 10_000;

    static SSLSocketFactory trusting(Path ca) throws IOException, GeneralSecurityException {
        KeyStore roots = KeyStore.getInstance("PKCS12");
        roots.load(null, null);
        try (InputStream in = Files.newInputStream(ca)) {
            roots.setCertificateEntry(
                    "test", CertificateFactory.getInstance("X.509").generateCertificate(in));
        }
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(roots);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);
        return context.getSocketFactory();
    }

    /** Returns the address of the server that answered, or {@link #FAILED}. */
    String request(URI url) {
        try (Socket socket = from.client().socket()) {
            socket.setSoTimeout(TIMEOUT_MILLIS);
            socket.connect(new InetSocketAddress(proxy, url.getPort()), TIMEOUT_MILLIS);
            return switch (url.getScheme()) {
                case "mysql" -> logIn(socket);
                case "https" -> get(tls.createSocket(socket, url.getHost(), url.getPort(), true), url);
                default -> get(socket, url);
            };
        } catch (IOException failed) {
            return FAILED;
        }
    }

    private static String get(Socket socket, URI url) throws IOException {
        new HttpMessage("GET " + url.getPath() + " HTTP/1.1", Map.of("Host", url.getHost(), "Connection", "close"), "")
                .writeTo(socket.getOutputStream());
        HttpMessage response = HttpMessage.readFrom(new BufferedInputStream(socket.getInputStream()), false);
        return response.firstLine().contains(" 200 ") ? response.body() : FAILED;
    }

    private static String logIn(Socket socket) throws IOException {
        MysqlPacket greeting = MysqlPacket.readFrom(socket.getInputStream());
        new MysqlPacket(1, "visitor").writeTo(socket.getOutputStream());
        MysqlPacket.readFrom(socket.getInputStream());
        return greeting.payload().trim();
    }
}
