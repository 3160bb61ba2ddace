package org.bolabaden.outrider.blackbox;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;

/** One connection to a {@link HoldingServer} through a proxy. Unlike a browser it never sends a request again. */
final class HoldingClient implements AutoCloseable {
    /** A port of a proxy, and the host that is asked for there. */
    record Target(String proxy, int port, String host) {}

    private final Target target;
    private final Socket socket;
    private final BufferedReader in;
    private boolean open = true;

    HoldingClient(Target target) throws IOException {
        this.target = target;
        socket = new Socket(InetAddress.getLoopbackAddress(), target.port());
        socket.setSoTimeout((int) Sidecar.TIMEOUT.toMillis());
        in = new BufferedReader(new InputStreamReader(socket.getInputStream(), US_ASCII));
    }

    /** Returns the name of the backend that answers. */
    String ask() throws IOException {
        return ask("/ HTTP/1.1");
    }

    /**
     * Starts a long-running request, and returns the name of its backend. With HTTP/1.0 the response is not chunked.
     */
    String hold() throws IOException {
        return ask("/hold HTTP/1.0");
    }

    private String ask(String what) throws IOException {
        socket.getOutputStream().write(("GET " + what + "\r\nHost: " + target.host() + "\r\n\r\n").getBytes(US_ASCII));
        List<String> head = new ArrayList<>();
        for (String line = in.readLine(); line != null && !line.isEmpty(); line = in.readLine()) {
            head.add(line);
        }
        if (head.isEmpty() || !head.getFirst().contains(" 200 ")) {
            throw new IOException(head.isEmpty() ? "closed without an answer" : head.getFirst());
        }
        open = head.stream().noneMatch("Connection: close"::equalsIgnoreCase);
        return in.readLine();
    }

    /** Returns false if the last response announced the end of the connection. */
    boolean isOpen() {
        return open;
    }

    /** Waits for the end of the long-running request; returns false if it was cut. */
    boolean getsWholeAnswer() {
        try {
            return in.lines().anyMatch("done"::equals);
        } catch (UncheckedIOException cut) {
            return false;
        }
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
