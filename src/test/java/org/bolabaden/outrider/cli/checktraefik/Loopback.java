package org.bolabaden.outrider.cli.checktraefik;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;

/**
 * The network 10.8.0.0/24 of the set-ups, laid on loopback addresses that no other run of the tests has. The proxies'
 * node is {@code 10.8.0.2}.
 */
final class Loopback {
    private static final String WRITTEN = "10.8.0.";
    private static final int TIMEOUT_MILLIS = 15_000;

    private final String here;

    Loopback() {
        long pid = ProcessHandle.current().pid();
        here = "127.%d.%d.".formatted(1 + pid / 250 % 250, pid % 250);
    }

    /** What the set-ups say, with the addresses of this run. */
    String translate(String text) {
        return text.replace(WRITTEN, here);
    }

    /** What a program said, with the addresses of the set-ups. */
    String translateBack(String text) {
        return text.replace(here, WRITTEN);
    }

    /** Connects a client, who is 10.8.0.{@code from}, to the proxies' node. */
    Socket connect(int from, int port) throws IOException {
        Socket socket = new Socket();
        try {
            socket.bind(new InetSocketAddress(here + from, 0));
            socket.connect(new InetSocketAddress(here + "2", port), TIMEOUT_MILLIS);
            socket.setSoTimeout(TIMEOUT_MILLIS);
            socket.setTcpNoDelay(true);
            return socket;
        } catch (IOException failed) {
            socket.close();
            throw failed;
        }
    }
}
