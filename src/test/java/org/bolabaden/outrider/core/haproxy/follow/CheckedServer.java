package org.bolabaden.outrider.core.haproxy.follow;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.ExtendedSSLSession;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;

/** A web server that takes the PROXY protocol and TLS if they come, and records how HAProxy and Outrider have asked. */
final class CheckedServer implements AutoCloseable {
    private static final int TLS_HANDSHAKE = 22;

    final Set<Set<String>> fromHaproxy = ConcurrentHashMap.newKeySet();
    final Set<Set<String>> fromOutrider = ConcurrentHashMap.newKeySet();
    final AtomicInteger handshakes = new AtomicInteger();
    private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final SSLContext tls;
    private volatile String response = "200 starting";

    CheckedServer(SSLContext tls) throws IOException {
        this.tls = tls;
        Thread.startVirtualThread(() -> {
            while (!listener.isClosed()) {
                try (Socket client = listener.accept()) {
                    serve(client, new TreeSet<>());
                } catch (IOException gone) {
                    // A check may reset its connection.
                }
            }
        });
    }

    int port() {
        return listener.getLocalPort();
    }

    /** Sets the status and the body, such as {@code 200 all is fine}. */
    void respond(String next) {
        response = next;
    }

    private void serve(Socket client, Set<String> seen) throws IOException {
        int first = client.getInputStream().read();
        if (first == TLS_HANDSHAKE) {
            SSLSocket secure = (SSLSocket) tls.getSocketFactory()
                    .createSocket(client, new ByteArrayInputStream(new byte[] {TLS_HANDSHAKE}), true);
            handshakes.incrementAndGet();
            secure.startHandshake();
            seen.add("TLS for " + ((ExtendedSSLSession) secure.getSession()).getRequestedServerNames());
            serve(secure, seen);
        } else if (first == '\r') {
            readThrough(client, "QUIT\n");
            client.getInputStream().skipNBytes(client.getInputStream().readNBytes(4)[3]);
            seen.add("PROXY 2");
            serve(client, seen);
        } else if (first == 'P') {
            readThrough(client, "\r\n");
            seen.add("PROXY 1");
            serve(client, seen);
        } else {
            answer(client, (char) first + readThrough(client, "\r\n\r\n"), seen);
        }
    }

    private void answer(Socket client, String head, Set<String> seen) throws IOException {
        List<String> lines = head.strip().lines().toList();
        seen.add(lines.getFirst());
        lines.stream().skip(1).map(header -> header.toLowerCase(Locale.ROOT)).forEach(seen::add);
        seen.remove("connection: close");
        (seen.remove("user-agent: outrider") ? fromOutrider : fromHaproxy).add(seen);
        String now = response;
        client.getOutputStream()
                .write("HTTP/1.1 %s\r\nContent-Length: %d\r\n\r\n%s"
                        .formatted(now, now.length(), head.startsWith("HEAD") ? "" : now)
                        .getBytes(ISO_8859_1));
    }

    private static String readThrough(Socket client, String end) throws IOException {
        StringBuilder text = new StringBuilder();
        while (text.indexOf(end) < 0) {
            int next = client.getInputStream().read();
            if (next < 0) {
                throw new EOFException();
            }
            text.append((char) next);
        }
        return text.toString();
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
