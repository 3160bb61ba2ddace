package org.bolabaden.outrider.features.fleet.traefik;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.zip.GZIPInputStream;
import org.bolabaden.outrider.support.files.CopyOnChangeOutputStream;
import org.bolabaden.outrider.support.http.BlockingHttpClient;
import org.bolabaden.outrider.support.http.HttpExchange;
import org.bolabaden.outrider.support.time.Deadline;
import org.bolabaden.outrider.support.tls.SystemTrustManager;

/** Fetches Traefik's metrics and the responses of its API, at most 32 MiB at once and within some seconds. */
final class TraefikHttpClient {
    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    private static final Duration BODY_TIMEOUT = Duration.ofSeconds(5);
    // The largest response holds some 150,000 lines of metrics: more than a thousand services with all their codes and
    // methods.
    private static final int MAX_RESPONSE = 32 << 20;

    // Traefik sends its metrics in pieces of 4 KiB while it prints them, and each would wake the reader.
    private static final Duration PRINTS_METRICS = Duration.ofMillis(5);

    private static final int PIECE = 4 << 10;

    // Each server has a connection for its metrics and one for its API, since different threads ask for them.
    private static final Map<String, KeptConnection> KEPT = new ConcurrentHashMap<>();

    private TraefikHttpClient() {}

    /**
     * The body of a response from Traefik.
     *
     * @param packed true if the body is compressed; two bodies are compared without unpacking them
     * @param nextPage the number of the next page, as the API names it; empty if it names none
     */
    record Response(ByteBuffer body, boolean packed, Optional<String> nextPage) {
        static final Response NONE = new Response(ByteBuffer.allocate(0), false, Optional.empty());

        /** Returns the collector for the next response to the same request. Each body wraps a whole array. */
        @SuppressWarnings("ByteBufferBackingArray")
        private CopyOnChangeOutputStream next() {
            return new CopyOnChangeOutputStream(body.array());
        }

        String text() throws IOException {
            return packed
                    ? new String(bytes(), StandardCharsets.UTF_8)
                    : new String(body.array(), body.arrayOffset(), body.remaining(), StandardCharsets.UTF_8);
        }

        byte[] bytes() throws IOException {
            byte[] bytes = new byte[body.remaining()];
            body.get(0, bytes);
            if (!packed) {
                return bytes;
            }
            try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(bytes))) {
                return read(in, NONE);
            }
        }
    }

    /**
     * Fetches the lines of a metrics page that begin with these names. Blocks for some seconds at most.
     *
     * @throws IOException when the page cannot be read; the message says why
     */
    static Response metrics(URI url, Set<String> names, Response last) throws IOException {
        return get(url, "text/plain;version=0.0.4", Map.of(), body -> {
            LockSupport.parkNanos(PRINTS_METRICS.toNanos());
            CopyOnChangeOutputStream page = last.next();
            try (OutputStream lines = new MetricLineFilter(names, page)) {
                copy(isPacked(body) ? new GZIPInputStream(body) : body, lines);
            }
            return new Response(ByteBuffer.wrap(page.bytes()), false, Optional.empty());
        });
    }

    /** Fetches a response of the API. If its body is that of the last response, the two share their bytes. */
    static Response json(URI url, Map<String, String> headers, Response last) throws IOException {
        return get(url, "application/json", headers, body -> response(body, last));
    }

    private static Response get(URI url, String accept, Map<String, String> more, KeptConnection.ResponseReader reader)
            throws IOException {
        Map<String, String> headers = new HashMap<>(more);
        headers.put("Accept", accept);
        headers.put("Host", BlockingHttpClient.authority(url));
        return KEPT.computeIfAbsent(
                        url.resolve("/") + accept,
                        _ -> new KeptConnection(
                                () -> BlockingHttpClient.open(url, SystemTrustManager::sockets, TIMEOUT)))
                .get(BlockingHttpClient.target(url), headers, reader);
    }

    /** Thrown for a response whose status is not 200. */
    static final class StatusException extends IOException {
        private static final long serialVersionUID = 1L;
        private final int status;

        StatusException(int status) {
            super("the answer has the status " + status);
            this.status = status;
        }

        int status() {
            return status;
        }
    }

    /** Reads a body to its end, and leaves it open. */
    static Response response(HttpExchange body, Response last) throws IOException {
        return new Response(ByteBuffer.wrap(read(body, last)), isPacked(body), body.header("X-Next-Page"));
    }

    private static boolean isPacked(HttpExchange body) {
        return body.values("Content-Encoding").contains("gzip");
    }

    private static byte[] read(InputStream in, Response last) throws IOException {
        CopyOnChangeOutputStream page = last.next();
        copy(in, page);
        return page.bytes();
    }

    private static void copy(InputStream in, OutputStream out) throws IOException {
        Deadline deadline = Deadline.after(BODY_TIMEOUT);
        byte[] piece = new byte[PIECE];
        int size = 0;
        for (int read = in.read(piece); read >= 0; read = in.read(piece)) {
            size += read;
            if (size > MAX_RESPONSE) {
                throw new IOException("the answer is larger than " + MAX_RESPONSE + " bytes");
            }
            if (deadline.hasPassed()) {
                throw new IOException("the response timed out");
            }
            out.write(piece, 0, read);
        }
    }
}
