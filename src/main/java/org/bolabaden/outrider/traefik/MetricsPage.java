package org.bolabaden.outrider.traefik;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
import javax.net.ssl.HttpsURLConnection;

/** Fetches what Traefik says of itself, at most 32 MiB at once and within some seconds. */
final class MetricsPage {
    private static final int TIMEOUT_MILLIS = 2_000;
    private static final long WHOLE_NANOS = Duration.ofSeconds(5).toNanos();
    // Some 150,000 lines: more than a thousand services with all their codes and methods.
    private static final int MOST = 32 << 20;
    private static final int CHUNK = 16_384;

    private MetricsPage() {}

    /**
     * An answer.
     *
     * @param packed whether the body is compressed: to be compared it need not be unpacked
     * @param nextPage the number of the next page, as the API has it; empty: none was named
     */
    record Answer(ByteBuffer body, boolean packed, Optional<String> nextPage) {
        String text() throws IOException {
            return new String(bytes(), StandardCharsets.UTF_8);
        }

        byte[] bytes() throws IOException {
            byte[] bytes = new byte[body.remaining()];
            body.get(0, bytes);
            if (!packed) {
                return bytes;
            }
            try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(bytes))) {
                return read(in, System.nanoTime());
            }
        }
    }

    /**
     * The page's text. Blocks for some seconds at most.
     *
     * @throws IOException when it cannot be had; the message says why
     */
    static String fetch(URI url) throws IOException {
        return fetch(url, "text/plain;version=0.0.4", Optional.empty()).text();
    }

    /**
     * The same in another form. The connection is kept for the next question, which saves a handshake of TLS each.
     *
     * @param key of an {@link ApiRouter}, which is on this machine: whoever listens here is who it shall be
     */
    static Answer fetch(URI url, String accept, Optional<TraefikApi.Key> key) throws IOException {
        HttpURLConnection connection = (HttpURLConnection) url.toURL().openConnection();
        connection.setConnectTimeout(TIMEOUT_MILLIS);
        connection.setReadTimeout(TIMEOUT_MILLIS);
        connection.setInstanceFollowRedirects(false);
        connection.setRequestProperty("Accept", accept);
        key.ifPresent(own -> connection.setRequestProperty(TraefikApi.KEY_HEADER, own.text()));
        if (key.isPresent() && connection instanceof HttpsURLConnection secure) {
            secure.setSSLSocketFactory(key.get().sockets());
            // Decrypting a list costs more than all else.
            connection.setRequestProperty("Accept-Encoding", "gzip");
            secure.setHostnameVerifier((host, session) -> true);
        }
        try {
            int status = connection.getResponseCode();
            if (status != HttpURLConnection.HTTP_OK) {
                throw new IOException("the answer has the status " + status);
            }
            try (InputStream in = connection.getInputStream()) {
                return new Answer(
                        ByteBuffer.wrap(read(in, System.nanoTime())),
                        "gzip".equals(connection.getContentEncoding()),
                        Optional.ofNullable(connection.getHeaderField("X-Next-Page")));
            }
        } catch (IOException | RuntimeException failed) {
            connection.disconnect();
            throw failed;
        }
    }

    private static byte[] read(InputStream in, long began) throws IOException {
        ByteArrayOutputStream page = new ByteArrayOutputStream();
        byte[] chunk = new byte[CHUNK];
        for (int read = in.read(chunk); read >= 0; read = in.read(chunk)) {
            page.write(chunk, 0, read);
            if (page.size() > MOST) {
                throw new IOException("the answer is larger than " + MOST + " bytes");
            }
            if (System.nanoTime() - began > WHOLE_NANOS) {
                throw new IOException("the answer takes too long");
            }
        }
        return page.toByteArray();
    }
}
