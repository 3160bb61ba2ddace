package org.bolabaden.outrider.support.http;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.URL;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.bolabaden.outrider.support.names.BlockingHappyEyeballs;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.names.HostResolver;
import org.bolabaden.outrider.support.time.Deadline;

/**
 * Sends single HTTP requests on the caller's thread, each on its own connection and within a deadline. It serves the
 * libraries that would use {@code java.net.http}, which tries only the first address of a name.
 */
public final class BlockingHttpClient {

    private final Supplier<SSLSocketFactory> tls;
    private final int maxBodyBytes;
    private volatile Optional<InetAddress> lastGood = Optional.empty();

    /** A response with the beginning of its body. The names of its headers are compared without regard to case. */
    public record Response(int status, Map<String, List<String>> headers, ByteBuffer body) {}

    /**
     * Creates the client without connecting.
     *
     * @param tls decides which servers are trusted; it is asked only for https
     * @param maxBodyBytes how many bytes of a body are read
     */
    public BlockingHttpClient(Supplier<SSLSocketFactory> tls, int maxBodyBytes) {
        this.tls = tls;
        this.maxBodyBytes = maxBodyBytes;
    }

    /**
     * Sends a request and waits for the response, whatever its status.
     *
     * @throws SocketTimeoutException if the whole response has not come by the deadline
     */
    public Response call(String method, URI url, Map<String, String> headers, byte[] body, Deadline deadline)
            throws IOException {
        return call(Optional.empty(), method, url, headers, body, deadline);
    }

    /** Sends a HEAD request for the URL to a server of this machine, whose certificate need not have the URL's host. */
    public Response headAt(Endpoint local, URI url, Map<String, String> headers, Deadline deadline) throws IOException {
        return call(Optional.of(local), "HEAD", url, headers, new byte[0], deadline);
    }

    private Response call(
            Optional<Endpoint> local,
            String method,
            URI url,
            Map<String, String> headers,
            byte[] body,
            Deadline deadline)
            throws IOException {
        if (url.getHost() == null) {
            throw new IOException("the URL has no valid host");
        }
        try (Socket plain = local.isPresent()
                ? BlockingHappyEyeballs.connect(local.get().host(), local.get().port(), lastGood, deadline)
                : connect(url, lastGood, deadline)) {
            lastGood = Optional.of(plain.getInetAddress());
            return SocketDeadline.within(
                    deadline,
                    plain,
                    () -> exchange(secured(plain, url, tls, local.isEmpty()), method, url, headers, body));
        }
    }

    /** Connects to the URL's server for a caller that keeps the connection. Each read waits for that time at most. */
    public static Socket open(URI url, Supplier<SSLSocketFactory> tls, Duration timeout) throws IOException {
        Socket plain = connect(url, Optional.empty(), Deadline.after(timeout));
        try {
            plain.setSoTimeout(Math.toIntExact(timeout.toMillis()));
            return secured(plain, url, tls, true);
        } catch (IOException | RuntimeException failed) {
            plain.close();
            throw failed;
        }
    }

    private static Socket connect(URI url, Optional<InetAddress> first, Deadline deadline) throws IOException {
        URL server = url.toURL();
        return BlockingHappyEyeballs.connect(
                host(url), server.getPort() < 0 ? server.getDefaultPort() : server.getPort(), first, deadline);
    }

    /** A URI has no host if that has an underscore, as a container's name may. */
    private static String host(URI url) throws IOException {
        return HostResolver.withoutBrackets(url.toURL().getHost());
    }

    /** Adds TLS if the URL asks for it. */
    private static Socket secured(Socket plain, URI url, Supplier<SSLSocketFactory> tls, boolean checksName)
            throws IOException {
        if (!"https".equalsIgnoreCase(url.getScheme())) {
            return plain;
        }
        SSLSocket socket = (SSLSocket) tls.get().createSocket(plain, host(url), plain.getPort(), true);
        SSLParameters parameters = socket.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm(checksName ? "HTTPS" : null);
        socket.setSSLParameters(parameters);
        socket.startHandshake();
        return socket;
    }

    /** Returns the Host header for a URL. */
    public static String authority(URI url) {
        return url.getRawAuthority().replaceFirst(".*@", "");
    }

    /** Returns a URL's path with its query. */
    public static String target(URI url) {
        return (url.getRawPath().isEmpty() ? "/" : url.getRawPath())
                + (url.getRawQuery() == null ? "" : "?" + url.getRawQuery());
    }

    private Response exchange(Socket socket, String method, URI url, Map<String, String> headers, byte[] body)
            throws IOException {
        Map<String, String> all = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        all.putAll(headers);
        all.put("Host", authority(url));
        try (HttpExchange exchange = new HttpExchange(socket)) {
            int status = exchange.send(method, target(url), all, body);
            return new Response(status, exchange.headers(), ByteBuffer.wrap(exchange.readNBytes(maxBodyBytes)));
        }
    }
}
