package org.bolabaden.outrider.blackbox;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;

/** A server that answers each command with an error that repeats all it has heard, passwords included. */
final class RepeatingRedis implements AutoCloseable {
    private final StringBuffer heard = new StringBuffer();
    private final ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());

    RepeatingRedis() throws IOException {
        Thread.ofVirtual().start(this::accept);
    }

    private void accept() {
        try {
            while (true) {
                Socket client = server.accept();
                Thread.ofVirtual().start(() -> answer(client));
            }
        } catch (IOException closed) {
            // The test is over.
        }
    }

    private void answer(Socket client) {
        byte[] bytes = new byte[65_536];
        try (client) {
            for (int read = client.getInputStream().read(bytes);
                    read > 0;
                    read = client.getInputStream().read(bytes)) {
                if (heard.length() < 10_000) {
                    heard.append(new String(bytes, 0, read, StandardCharsets.ISO_8859_1).replace("\r\n", " "));
                }
                client.getOutputStream()
                        .write(("-ERR unknown command " + heard + "\r\n").getBytes(StandardCharsets.ISO_8859_1));
            }
        } catch (IOException gone) {
            // The client has hung up.
        }
    }

    int port() {
        return server.getLocalPort();
    }

    String heard() {
        return heard.toString();
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
