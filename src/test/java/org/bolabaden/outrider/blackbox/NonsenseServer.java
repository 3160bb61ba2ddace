package org.bolabaden.outrider.blackbox;

import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/** Listens where a Sentinel or a Redis should, and talks nonsense in one way or another. */
final class NonsenseServer implements AutoCloseable {
    private final ServerSocket server;
    private final Manner manner;
    private final Set<Socket> open = ConcurrentHashMap.newKeySet();
    private final AtomicInteger connections = new AtomicInteger();
    private final StringBuffer heard = new StringBuffer();

    /** What it does. */
    enum Manner {
        /** Answers before it is asked, without end. */
        UNASKED,
        /** Publishes to who has not subscribed, without end. */
        PUSHES,
        /** Begins a line that never ends. */
        ENDLESS_LINE,
        /** Announces a text of half a gigabyte, and sends it. */
        ENDLESS_TEXT,
        /** Announces more values than fit into any memory. */
        HUGE_LIST,
        /** Answers with an error that repeats the request. */
        REPEATS,
        /** The same, after a response that is none. */
        REPEATS_LATER,
        /** Control characters, and what is no UTF-8. */
        BINARY,
        /** Hangs up on everybody. */
        HANGS_UP
    }

    NonsenseServer(Manner manner) throws IOException {
        this.manner = manner;
        server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        Thread.ofVirtual().start(this::accept);
    }

    private void accept() {
        try {
            while (true) {
                Socket client = server.accept();
                connections.incrementAndGet();
                open.add(client);
                Thread.ofVirtual().start(() -> talk(client));
            }
        } catch (IOException closed) {
            // The test is over.
        }
    }

    private void talk(Socket client) {
        try (client) {
            OutputStream out = client.getOutputStream();
            switch (manner) {
                case UNASKED -> repeat(out, "+not asked for\r\n".repeat(1_000));
                case PUSHES -> repeat(out, "*4\r\n$8\r\npmessage\r\n$1\r\n*\r\n$1\r\na\r\n$1\r\nb\r\n".repeat(500));
                case ENDLESS_LINE -> repeat(out, "x".repeat(65_536));
                case ENDLESS_TEXT -> {
                    say(out, "$500000000\r\n");
                    repeat(out, "x".repeat(65_536));
                }
                case HUGE_LIST -> repeat(out, "*2147483647\r\n");
                case HANGS_UP -> {}
                case REPEATS, REPEATS_LATER, BINARY -> answer(client, out);
            }
        } catch (IOException gone) {
            // It was hung up on, which is right.
        } finally {
            open.remove(client);
        }
    }

    private void answer(Socket client, OutputStream out) throws IOException {
        byte[] bytes = new byte[65_536];
        for (int read = client.getInputStream().read(bytes);
                read > 0;
                read = client.getInputStream().read(bytes)) {
            String words = new String(bytes, 0, read, StandardCharsets.ISO_8859_1).replace("\r\n", " ");
            if (heard.length() < 10_000) {
                heard.append(words);
            }
            say(
                    out,
                    switch (manner) {
                        case REPEATS -> "-ERR unknown command " + heard + "\r\n";
                        case REPEATS_LATER -> "+" + heard + "\r\n-" + heard + "\r\n";
                        default -> "\u00ff\u00fe\u0000\u001b[31m\r\n";
                    });
        }
    }

    private static void repeat(OutputStream out, String words) throws IOException {
        while (true) {
            say(out, words);
        }
    }

    private static void say(OutputStream out, String words) throws IOException {
        out.write(words.getBytes(StandardCharsets.ISO_8859_1));
    }

    int port() {
        return server.getLocalPort();
    }

    /** Returns the number of connections accepted so far. */
    int connections() {
        return connections.get();
    }

    /** What it was told, as far as it listens. */
    String heard() {
        return heard.toString();
    }

    @Override
    public void close() throws IOException {
        server.close();
        for (Socket one : open) {
            one.close();
        }
    }
}
