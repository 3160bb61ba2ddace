package org.bolabaden.outrider.acceptance;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Optional;

/** An HTTP keep-alive connection. */
final class KeptConnection {
    private static final int MAX_REQUESTS = 1_000;

    private final String address;
    private final String host;
    private final Socket socket;
    private final InputStream in;
    private int requests;
    private boolean open = true;

    KeptConnection(String address, String host, Socket socket) throws IOException {
        this.address = address;
        this.host = host;
        this.socket = socket;
        this.in = new BufferedInputStream(socket.getInputStream());
    }

    String address() {
        return address;
    }

    boolean isOpen() {
        return open;
    }

    /**
     * Sends a request and returns its {@link Request#outcome}. Returns empty if the connection was closed since the
     * last request; the caller then retries on another one, as browsers do.
     */
    Optional<String> ask() {
        boolean answered = false;
        try {
            socket.getOutputStream()
                    .write(("GET / HTTP/1.1\r\nHost: " + host + "\r\n\r\n").getBytes(StandardCharsets.US_ASCII));
            String status = line();
            answered = true;
            int length = 0;
            for (String header = line(); !header.isEmpty(); header = line()) {
                String lower = header.toLowerCase(Locale.ROOT);
                if (lower.startsWith("content-length:")) {
                    length = Integer.parseInt(lower.substring(15).strip());
                }
                open &= !lower.equals("connection: close");
            }
            String body = new String(in.readNBytes(length), StandardCharsets.UTF_8).strip();
            if (++requests == MAX_REQUESTS || !open) {
                close();
            }
            return Optional.of(
                    status.substring(9, 12) + (body.startsWith("served by ") ? ":" + body.substring(10) : ""));
        } catch (IOException cut) {
            close();
            boolean closedMeanwhile = requests > 0 && !answered && !(cut instanceof SocketTimeoutException);
            return closedMeanwhile
                    ? Optional.empty()
                    : Optional.of("cut:" + cut.getClass().getSimpleName());
        }
    }

    private String line() throws IOException {
        StringBuilder line = new StringBuilder();
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0) {
                throw new IOException("closed");
            }
            line.append((char) next);
        }
        return line.toString().strip();
    }

    private void close() {
        open = false;
        try {
            socket.close();
        } catch (IOException gone) {
            // The connection is no longer needed.
        }
    }
}
