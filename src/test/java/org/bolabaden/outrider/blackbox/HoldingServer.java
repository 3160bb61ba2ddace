package org.bolabaden.outrider.blackbox;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * An HTTP backend that answers with its name. Its response to {@code /hold} goes on until it is released, and ends with
 * "done".
 */
final class HoldingServer implements AutoCloseable {
    private final String name;
    private final ServerSocket listening = new ServerSocket(0, 1_000, InetAddress.getLoopbackAddress());
    private final CountDownLatch released = new CountDownLatch(1);

    HoldingServer(String name) throws IOException {
        this.name = name;
        Thread.ofVirtual().start(this::accept);
    }

    String name() {
        return name;
    }

    String endpoint() {
        return "127.0.0.1:" + listening.getLocalPort();
    }

    void release() {
        released.countDown();
    }

    private void accept() {
        try {
            while (true) {
                Socket client = listening.accept();
                Thread.ofVirtual().start(() -> serve(client));
            }
        } catch (IOException closed) {
            // The test is over.
        }
    }

    private void serve(Socket client) {
        try (client) {
            BufferedReader in = new BufferedReader(new InputStreamReader(client.getInputStream(), US_ASCII));
            for (String request = in.readLine(); request != null; request = in.readLine()) {
                boolean last = in.lines()
                                .takeWhile(line -> !line.isEmpty())
                                .filter("Connection: close"::equalsIgnoreCase)
                                .count()
                        > 0;
                if (request.startsWith("GET /hold")) {
                    hold(client.getOutputStream());
                    return;
                }
                write(client.getOutputStream(), "Content-Length: " + (name.length() + 1) + "\r\n\r\n" + name + "\n");
                if (last) {
                    return;
                }
            }
        } catch (IOException | UncheckedIOException | InterruptedException gone) {
            // The connection broke. A test's client notices that itself, and a proxy's health check may hang up early.
        }
    }

    private void hold(OutputStream out) throws IOException, InterruptedException {
        write(out, "Connection: close\r\n\r\n" + name + "\n");
        while (!released.await(1, TimeUnit.SECONDS)) {
            out.write('\n');
        }
        out.write("done\n".getBytes(US_ASCII));
    }

    private static void write(OutputStream out, String rest) throws IOException {
        out.write(("HTTP/1.1 200 OK\r\n" + rest).getBytes(US_ASCII));
    }

    @Override
    public void close() throws IOException {
        release();
        listening.close();
    }
}
