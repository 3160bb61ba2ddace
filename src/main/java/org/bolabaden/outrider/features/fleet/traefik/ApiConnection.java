package org.bolabaden.outrider.features.fleet.traefik;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;

/**
 * A kept connection to Outrider's own router in the Traefik on this machine. It is opened when needed.
 */
final class ApiConnection implements AutoCloseable {
    private static final int TIMEOUT_MILLIS = 2_000;

    private final Address address;
    private final ApiRouterCredentials credentials;
    private final SSLSocketFactory tls;
    private final KeptConnection connection = new KeptConnection(this::connect);

    /**
     * An entry point of Traefik, and the source address from which to connect to it.
     *
     * @param source empty to let the system choose the address
     */
    record Address(InetSocketAddress entryPoint, Optional<InetAddress> source) {
        URI url() {
            String host = entryPoint.getAddress().getHostAddress();
            return URI.create(
                    "https://" + (host.indexOf(':') >= 0 ? "[" + host + "]" : host) + ":" + entryPoint.getPort());
        }
    }

    /** Thrown when a server answers at the entry point but does not have Outrider's router. */
    static final class NoRouterException extends IOException {
        private static final long serialVersionUID = 1L;

        NoRouterException() {
            super("Traefik has not loaded " + ApiRouterFile.NAME + " at this entry point");
        }
    }

    ApiConnection(Address address, ApiRouterCredentials credentials, SSLSocketFactory tls) {
        this.address = address;
        this.credentials = credentials;
        this.tls = tls;
    }

    /** Sends a GET for a path with its query. */
    TraefikHttpClient.Response fetch(String path) throws IOException {
        // Asks for gzip, since decrypting a long uncompressed list is the largest cost of a poll.
        Map<String, String> headers = Map.of(
                "Host",
                credentials.host(),
                "Authorization",
                credentials.authorization(),
                "Accept",
                "application/json",
                "Accept-Encoding",
                "gzip");
        return connection.get(path, headers, body -> TraefikHttpClient.response(body, TraefikHttpClient.Response.NONE));
    }

    private Socket connect() throws IOException {
        Socket plain = new Socket();
        try {
            plain.bind(new InetSocketAddress(address.source().orElse(null), 0));
            plain.connect(address.entryPoint(), TIMEOUT_MILLIS);
            plain.setSoTimeout(TIMEOUT_MILLIS);
            plain.setTcpNoDelay(true);
            return handshake(plain);
        } catch (IOException | RuntimeException failed) {
            plain.close();
            throw failed;
        }
    }

    /**
     * Makes the TLS handshake, and checks by the negotiated protocol (ALPN) that Outrider's own router answers. The
     * password is therefore not sent to a server that lacks this router.
     */
    private Socket handshake(Socket plain) throws IOException {
        SSLSocket secure = (SSLSocket)
                tls.createSocket(plain, credentials.host(), address.entryPoint().getPort(), true);
        SSLParameters parameters = secure.getSSLParameters();
        parameters.setServerNames(List.of(new SNIHostName(credentials.host())));
        parameters.setApplicationProtocols(new String[] {ApiRouterFile.ALPN, "http/1.1"});
        secure.setSSLParameters(parameters);
        try {
            secure.startHandshake();
        } catch (SSLException refused) {
            // Tell a stopped Traefik from one without the router. While the container is down, Docker's port proxy
            // accepts the connection and then ends it. A running Traefik refuses with a TLS alert.
            if (refused.getCause() instanceof IOException) {
                throw new SocketException("the connection ended during the handshake");
            }
            throw new NoRouterException();
        }
        if (!ApiRouterFile.ALPN.equals(secure.getApplicationProtocol())) {
            throw new NoRouterException();
        }
        return secure;
    }

    @Override
    public void close() {
        connection.close();
    }
}
