package org.bolabaden.outrider.blackbox;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A server on loopback that answers each request with a status of the test's choice, and counts the connections that
 * ask nothing.
 */
final class StatusServer implements Closeable {
    private final InetSocketAddress address;
    private final AtomicInteger bare = new AtomicInteger();
    private final AtomicInteger ofOutrider = new AtomicInteger();
    private volatile int status;
    private ServerSocket listener;

    StatusServer(String host, int port, int status) throws IOException {
        this.address = new InetSocketAddress(host, port);
        this.status = status;
        start();
    }

    void start() throws IOException {
        ServerSocket own = new ServerSocket();
        own.setReuseAddress(true);
        own.bind(address);
        listener = own;
        Thread.ofPlatform().daemon().start(() -> {
            while (!own.isClosed()) {
                answerNext(own);
            }
        });
    }

    private void answerNext(ServerSocket own) {
        boolean asked = false;
        try (Socket client = own.accept()) {
            client.setSoTimeout(5_000);
            byte[] request = new byte[4_096];
            asked = client.getInputStream().read(request) > 0;
            if (new String(request, StandardCharsets.ISO_8859_1).contains("User-Agent: outrider")) {
                ofOutrider.incrementAndGet();
            }
            client.getOutputStream()
                    .write("HTTP/1.0 %d X\r\n\r\n%s".formatted(status, this).getBytes(StandardCharsets.US_ASCII));
        } catch (IOException gone) {
            // A check may reset its connection.
        }
        if (!asked && !own.isClosed()) {
            bare.incrementAndGet();
        }
    }

    void answer(int next) {
        status = next;
    }

    int requestsOfOutrider() {
        return ofOutrider.get();
    }

    int bareConnections() {
        return bare.get();
    }

    int port() {
        return address.getPort();
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }

    @Override
    public String toString() {
        return address.getHostString() + ":" + port();
    }
}
