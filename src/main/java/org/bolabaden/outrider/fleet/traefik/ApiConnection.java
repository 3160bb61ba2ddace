package org.bolabaden.outrider.fleet.traefik;

import io.netty.handler.codec.http.HttpMethod;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.bolabaden.outrider.support.http.BlockingConnection;
import org.bolabaden.outrider.support.http.HttpExchange;
import org.jspecify.annotations.Nullable;

/**
 * A kept connection to Outrider's own router in the Traefik on this machine. It is opened when needed. Not thread-safe.
 */
final class ApiConnection implements AutoCloseable {
    private static final int TIMEOUT_MILLIS = 2_000;

    private final Address address;
    private final ApiRouterCredentials credentials;
    private final SSLSocketFactory tls;
    private @Nullable HttpExchange exchange;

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

    private record Streams(Socket socket) implements BlockingConnection {
        @Override
        public int read(byte[] into) throws IOException {
            return socket.getInputStream().read(into);
        }

        @Override
        public void write(byte[] bytes) throws IOException {
            socket.getOutputStream().write(bytes);
        }

        @Override
        public void close() throws IOException {
            socket.close();
        }
    }

    ApiConnection(Address address, ApiRouterCredentials credentials, SSLSocketFactory tls) {
        this.address = address;
        this.credentials = credentials;
        this.tls = tls;
    }

    /**
     * Sends a GET for a path with its query. If Traefik has closed the kept connection, the request is repeated once on
     * a new one.
     */
    TraefikHttpClient.Response fetch(String path) throws IOException {
        HttpExchange kept = exchange;
        if (kept != null) {
            try {
                return get(kept, path);
            } catch (TraefikHttpClient.StatusException | SocketTimeoutException failed) {
                throw failed;
            } catch (IOException closed) {
                return get(connect(), path);
            }
        }
        return get(connect(), path);
    }

    private TraefikHttpClient.Response get(HttpExchange open, String path) throws IOException {
        exchange = open;
        try {
            // Asks for gzip, since decrypting a long uncompressed list is the largest cost of a poll.
            Map<String, String> headers = Map.of(
                    "Host",
                    credentials.host(),
                    "Authorization",
                    credentials.authorization(),
                    "Accept",
                    "application/json",
                    "Accept-Encoding",
                    "gzip",
                    "Connection",
                    "keep-alive");
            int status = open.send(HttpMethod.GET, path, headers, new byte[0]);
            return TraefikHttpClient.response(status, () -> open, open::header, TraefikHttpClient.Response.NONE);
        } catch (IOException | RuntimeException failed) {
            close();
            throw failed;
        }
    }

    private HttpExchange connect() throws IOException {
        Socket plain = new Socket();
        try {
            plain.bind(new InetSocketAddress(address.source().orElse(null), 0));
            plain.connect(address.entryPoint(), TIMEOUT_MILLIS);
            plain.setSoTimeout(TIMEOUT_MILLIS);
            plain.setTcpNoDelay(true);
            return new HttpExchange(new Streams(handshake(plain)));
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
        HttpExchange open = exchange;
        exchange = null;
        try {
            if (open != null) {
                open.close();
            }
        } catch (IOException alreadyBroken) {
            // The socket is broken already, so there is nothing left to release.
        }
    }
}
