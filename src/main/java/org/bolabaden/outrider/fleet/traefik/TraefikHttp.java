package org.bolabaden.outrider.fleet.traefik;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.zip.GZIPInputStream;
import javax.net.ssl.HttpsURLConnection;
import org.bolabaden.outrider.support.http.ReceivedBytes;
import org.bolabaden.outrider.support.time.Deadline;
import org.bolabaden.outrider.support.tls.HostRoots;

/** Fetches Traefik's metrics and the answers of its API, at most 32 MiB at once and within some seconds. */
final class TraefikHttp {
    private static final int TIMEOUT_MILLIS = 2_000;
    private static final Duration WHOLE = Duration.ofSeconds(5);
    // The largest answer holds some 150,000 lines of metrics: more than a thousand services with all their codes and
    // methods.
    private static final int MOST = 32 << 20;

    // Traefik sends its metrics in pieces of 4 KiB while it prints them, and each would wake the reader.
    private static final Duration PRINTS_METRICS = Duration.ofMillis(5);

    private TraefikHttp() {}

    /**
     * The body of an answer from Traefik.
     *
     * @param packed true if the body is compressed; two bodies are compared without unpacking them
     * @param nextPage the number of the next page, as the API names it; empty if it names none
     */
    record Answer(ByteBuffer body, boolean packed, Optional<String> nextPage) {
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
                return read(in);
            }
        }
    }

    /**
     * Fetches the text of a metrics page. Blocks for some seconds at most.
     *
     * @throws IOException when the page cannot be read; the message says why
     */
    static String fetch(URI url) throws IOException {
        return fetch(url, "text/plain;version=0.0.4", Map.of(), PRINTS_METRICS).text();
    }

    /** Fetches a page in the given media type. The JDK keeps the connection for the next request. */
    static Answer fetch(URI url, String accept, Map<String, String> headers) throws IOException {
        return fetch(url, accept, headers, Duration.ZERO);
    }

    private static Answer fetch(URI url, String accept, Map<String, String> headers, Duration beforeBody)
            throws IOException {
        HttpURLConnection connection = (HttpURLConnection) url.toURL().openConnection();
        if (connection instanceof HttpsURLConnection secure) {
            secure.setSSLSocketFactory(HostRoots.sockets());
        }
        connection.setConnectTimeout(TIMEOUT_MILLIS);
        connection.setReadTimeout(TIMEOUT_MILLIS);
        connection.setInstanceFollowRedirects(false);
        headers.forEach(connection::setRequestProperty);
        connection.setRequestProperty("Accept", accept);
        try {
            int status = connection.getResponseCode();
            LockSupport.parkNanos(beforeBody.toNanos());
            Answer answer = answer(
                    status, connection::getInputStream, name -> Optional.ofNullable(connection.getHeaderField(name)));
            connection.getInputStream().close();
            return answer;
        } catch (IOException | RuntimeException failed) {
            connection.disconnect();
            throw failed;
        }
    }

    /** Opens the body of an answer. */
    interface Body {
        InputStream open() throws IOException;
    }

    /** Thrown for an answer whose status is not 200. */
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
    static Answer answer(int status, Body body, Function<String, Optional<String>> header) throws IOException {
        if (status != HttpURLConnection.HTTP_OK) {
            throw new StatusException(status);
        }
        return new Answer(
                ByteBuffer.wrap(read(body.open())),
                header.apply("Content-Encoding").equals(Optional.of("gzip")),
                header.apply("X-Next-Page"));
    }

    private static byte[] read(InputStream in) throws IOException {
        Deadline end = Deadline.after(WHOLE);
        ReceivedBytes page = new ReceivedBytes();
        while (readSome(in, page.room())) {
            if (page.size() > MOST) {
                throw new IOException("the answer is larger than " + MOST + " bytes");
            }
            if (end.hasPassed()) {
                throw new IOException("the answer takes too long");
            }
        }
        return page.bytes();
    }

    /** Returns false at the end of the stream. */
    private static boolean readSome(InputStream in, ByteBuffer room) throws IOException {
        int read = in.read(room.array(), room.arrayOffset() + room.position(), room.remaining());
        room.position(room.position() + Math.max(0, read));
        return read >= 0;
    }
}
