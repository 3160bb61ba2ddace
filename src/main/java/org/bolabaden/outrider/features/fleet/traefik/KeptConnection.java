package org.bolabaden.outrider.features.fleet.traefik;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.Socket;
import java.util.HashMap;
import java.util.Map;
import org.apache.hc.core5.http.HttpStatus;
import org.apache.hc.core5.io.Closer;
import org.bolabaden.outrider.support.http.HttpExchange;
import org.jspecify.annotations.Nullable;

/** A connection to Traefik that is opened when needed, and kept for the next request. */
final class KeptConnection implements AutoCloseable {
    private final Opener opener;
    private @Nullable HttpExchange exchange;

    interface Opener {
        Socket open() throws IOException;
    }

    /** Reads the headers and the body of a response whose status is 200. */
    interface ResponseReader {
        TraefikHttpClient.Response read(HttpExchange response) throws IOException;
    }

    KeptConnection(Opener opener) {
        this.opener = opener;
    }

    /**
     * Sends a GET for a path with its query. If Traefik has closed the kept connection, the request is repeated once on
     * a new one.
     */
    synchronized TraefikHttpClient.Response get(String path, Map<String, String> headers, ResponseReader reader)
            throws IOException {
        Map<String, String> all = new HashMap<>(headers);
        all.put("Connection", "keep-alive");
        if (exchange != null) {
            try {
                return get(exchange, path, all, reader);
            } catch (TraefikHttpClient.StatusException | InterruptedIOException failed) {
                throw failed;
            } catch (IOException closed) {
                // A new connection shows whether Traefik has only ended an idle one.
            }
        }
        return get(new HttpExchange(opener.open()), path, all, reader);
    }

    private TraefikHttpClient.Response get(
            HttpExchange open, String path, Map<String, String> headers, ResponseReader reader) throws IOException {
        exchange = open;
        try {
            int status = open.send("GET", path, headers, new byte[0]);
            if (status != HttpStatus.SC_OK) {
                throw new TraefikHttpClient.StatusException(status);
            }
            TraefikHttpClient.Response response = reader.read(open);
            if (open.read() >= 0) {
                close();
            }
            return response;
        } catch (IOException | RuntimeException failed) {
            close();
            throw failed;
        }
    }

    @Override
    public synchronized void close() {
        Closer.closeQuietly(exchange);
        exchange = null;
    }
}
