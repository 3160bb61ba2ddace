package org.bolabaden.outrider.cli.checktraefik;

import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * A word, and the response's first line that begins with a letter: a database's, whose clients connect for each
 * request, or keep their session.
 */
final class RepeatedTcpRequest implements RepeatedRequest {
    private final int port;
    private final String word;
    private final boolean keepsSession;
    private @Nullable Session session;

    private record Session(Socket socket, BufferedReader in) {}

    private RepeatedTcpRequest(int port, String word, boolean keepsSession) {
        this.port = port;
        this.word = word;
        this.keepsSession = keepsSession;
    }

    /** A new session for each request. */
    static RepeatedTcpRequest tcp(int port, String word) {
        return new RepeatedTcpRequest(port, word, false);
    }

    /** Sends all requests over one connection, which must stay open. */
    static RepeatedTcpRequest session(int port, String word) {
        return new RepeatedTcpRequest(port, word, true);
    }

    @Override
    public String ask(Loopback network) throws IOException {
        Session open = session == null ? open(network) : session;
        session = null;
        try {
            open.socket.getOutputStream().write((word + "\r\n").getBytes(StandardCharsets.US_ASCII));
            String response = answer(open.in);
            if (keepsSession) {
                session = open;
            }
            return response;
        } finally {
            if (session == null) {
                open.socket.close();
            }
        }
    }

    private Session open(Loopback network) throws IOException {
        Socket socket = network.connect(100, port);
        return new Session(
                socket, new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.US_ASCII)));
    }

    private static String answer(BufferedReader in) throws IOException {
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            if (!line.isEmpty() && Character.isLetter(line.charAt(0))) {
                return line;
            }
        }
        throw new EOFException("closed without an answer");
    }

    @Override
    public String toString() {
        return (keepsSession ? "session " : "tcp ") + port;
    }
}
