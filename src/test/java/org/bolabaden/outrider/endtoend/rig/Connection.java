package org.bolabaden.outrider.endtoend.rig;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.X509TrustManager;
import org.bolabaden.outrider.support.files.Sha256;

/** A client's connection to a node. It takes any certificate, as a stranger would who wants to get in. */
public final class Connection implements AutoCloseable {
    private static final int TIMEOUT_MILLIS = 15_000;

    private final Socket plain;
    private final Socket socket;
    private final InputStream in;

    public Connection(NamespaceSockets sockets, String from, String to, ClientRequest request) throws IOException {
        this(sockets, from, to, request, TlsContexts.WITHOUT_CERTIFICATE);
    }

    public Connection(NamespaceSockets sockets, String from, String to, ClientRequest request, SSLSocketFactory tls)
            throws IOException {
        plain = sockets.client().socket();
        try {
            plain.setTcpNoDelay(true);
            plain.setSoTimeout(TIMEOUT_MILLIS);
            plain.bind(new InetSocketAddress(from, 0));
            plain.connect(new InetSocketAddress(to, request.port()), TIMEOUT_MILLIS);
            socket = request.tls() ? secured(plain, request, tls) : plain;
            in = new BufferedInputStream(socket.getInputStream(), 2048);
        } catch (IOException failed) {
            plain.close();
            throw failed;
        }
    }

    /** Lets each response take that long. */
    public Connection waitingUpTo(Duration timeout) throws IOException {
        plain.setSoTimeout((int) timeout.toMillis());
        return this;
    }

    public ClientResponse exchange(ClientRequest request) throws IOException {
        request.message().writeTo(socket.getOutputStream());
        HttpMessage response = HttpMessage.readFrom(in, request.method().equals("HEAD"));
        return new ClientResponse(
                Integer.parseInt(response.firstLine().split(" ", 3)[1]), response.headers(), response.body());
    }

    /** SHA-256 of the certificate that the server showed. */
    String fingerprint() throws IOException {
        try {
            byte[] shown =
                    ((SSLSocket) socket).getSession().getPeerCertificates()[0].getEncoded();
            return HexFormat.of().formatHex(Sha256.digest().digest(shown));
        } catch (GeneralSecurityException unreadable) {
            throw new IOException(unreadable);
        }
    }

    /** After an upgrade: sends the bytes, and reads as many. */
    public byte[] exchange(byte[] bytes) throws IOException {
        socket.getOutputStream().write(bytes);
        return in.readNBytes(bytes.length);
    }

    private static Socket secured(Socket plain, ClientRequest request, SSLSocketFactory tls) throws IOException {
        SSLSocket socket = (SSLSocket) tls.createSocket(plain, request.host(), request.port(), true);
        SSLParameters parameters = socket.getSSLParameters();
        parameters.setServerNames(List.of(new SNIHostName(request.host())));
        // With two groups the JDK computes two keys for each handshake. Without its C2 compiler, P-256 costs nine times
        // this one.
        parameters.setNamedGroups(new String[] {"x25519"});
        socket.setSSLParameters(parameters);
        socket.startHandshake();
        return socket;
    }

    /** Throws unless the connection is plain, or those CAs have signed a certificate that is valid now. */
    void verify(X509TrustManager trust) throws IOException {
        if (socket instanceof SSLSocket tls) {
            try {
                X509Certificate[] chain = Stream.of(tls.getSession().getPeerCertificates())
                        .map(X509Certificate.class::cast)
                        .toArray(X509Certificate[]::new);
                trust.checkServerTrusted(chain, "UNKNOWN");
            } catch (CertificateException refused) {
                throw new IOException(refused);
            }
        }
    }

    @Override
    public void close() {
        try {
            plain.close();
        } catch (IOException alreadyBroken) {
            // Nothing is left to close.
        }
    }
}
