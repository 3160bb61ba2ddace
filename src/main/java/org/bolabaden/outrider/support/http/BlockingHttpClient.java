package org.bolabaden.outrider.support.http;

import io.netty.handler.codec.http.HttpMethod;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.ByteBuffer;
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
    private static final int HTTP = 80;
    private static final int HTTPS = 443;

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
        boolean secure = "https".equalsIgnoreCase(url.getScheme());
        String host = HostResolver.withoutBrackets(url.getHost());
        int port = url.getPort() >= 0 ? url.getPort() : secure ? HTTPS : HTTP;
        try (Socket plain = BlockingHappyEyeballs.connect(
                local.map(Endpoint::host).orElse(host),
                local.map(Endpoint::port).orElse(port),
                lastGood,
                deadline)) {
            lastGood = Optional.of(plain.getInetAddress());
            plain.setTcpNoDelay(true);
            // A socket's own timeout covers neither writing nor a server that sends byte by byte.
            Thread limit = Thread.ofPlatform().name("http-deadline").daemon().start(() -> closeAt(deadline, plain));
            try {
                return exchange(secure ? secured(plain, host, local.isEmpty()) : plain, method, url, headers, body);
            } catch (IOException failed) {
                throw deadline.hasPassed() ? new SocketTimeoutException("no answer in time") : failed;
            } finally {
                limit.interrupt();
            }
        }
    }

    private Socket secured(Socket plain, String host, boolean checksName) throws IOException {
        SSLSocket socket = (SSLSocket) tls.get().createSocket(plain, host, plain.getPort(), true);
        SSLParameters parameters = socket.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm(checksName ? "HTTPS" : null);
        socket.setSSLParameters(parameters);
        socket.startHandshake();
        return socket;
    }

    private Response exchange(Socket socket, String method, URI url, Map<String, String> headers, byte[] body)
            throws IOException {
        Map<String, String> all = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        all.putAll(headers);
        all.put("Host", url.getHost() + (url.getPort() < 0 ? "" : ":" + url.getPort()));
        String target = (url.getRawPath().isEmpty() ? "/" : url.getRawPath())
                + (url.getRawQuery() == null ? "" : "?" + url.getRawQuery());
        try (HttpExchange exchange = new HttpExchange(new SocketBytes(socket))) {
            int status = exchange.send(HttpMethod.valueOf(method), target, all, body);
            return new Response(status, exchange.headers(), ByteBuffer.wrap(exchange.readNBytes(maxBodyBytes)));
        }
    }

    private static void closeAt(Deadline deadline, Socket socket) {
        try {
            while (!deadline.hasPassed()) {
                Thread.sleep(deadline.remaining());
            }
            socket.close();
        } catch (InterruptedException | IOException ended) {
            // The call has ended, and closes the socket itself.
        }
    }

    private record SocketBytes(Socket socket) implements BlockingConnection {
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
}
