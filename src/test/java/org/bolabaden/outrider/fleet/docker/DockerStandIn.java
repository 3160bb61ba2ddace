package org.bolabaden.outrider.fleet.docker;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;

/** A fake Docker API with scripted answers, including ones that no real Docker gives. */
public final class DockerStandIn implements AutoCloseable {
    private final ServerSocketChannel server;
    private final Path socket;
    private final List<SocketChannel> followers = new CopyOnWriteArrayList<>();
    private final List<String> asked = new CopyOnWriteArrayList<>();
    private volatile String version = "1.51";
    private volatile String containers = "[]";
    private volatile Function<String, String> answering = body ->
            "HTTP/1.1 200 OK\r\nApi-Version: " + version + "\r\nContent-Length: " + body.length() + "\r\n\r\n" + body;

    public DockerStandIn(Path directory) throws IOException {
        socket = directory.resolve("docker.sock");
        Files.deleteIfExists(socket);
        server = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
        server.bind(UnixDomainSocketAddress.of(socket));
        Thread.ofPlatform().daemon().start(this::serve);
    }

    public Path socket() {
        return socket;
    }

    public List<String> asked() {
        return asked;
    }

    DockerStandIn version(String offered) {
        version = offered;
        return this;
    }

    public DockerStandIn runs(String json) {
        containers = json;
        return this;
    }

    /** Sets the function that turns a response body into the raw HTTP response. */
    DockerStandIn answers(Function<String, String> how) {
        answering = how;
        return this;
    }

    /** Sends an event to all clients of the event stream. */
    void tell(String json) throws IOException {
        String line = json + "\n";
        for (SocketChannel follower : followers) {
            write(follower, Integer.toHexString(line.length()) + "\r\n" + line + "\r\n");
        }
    }

    /** Closes all event streams, as a restart does. */
    public void restart() throws IOException {
        for (SocketChannel follower : followers) {
            followers.remove(follower);
            follower.close();
        }
    }

    private void serve() {
        try {
            while (true) {
                SocketChannel client = server.accept();
                Thread.ofVirtual().start(() -> answer(client));
            }
        } catch (IOException closed) {
            // The test is over.
        }
    }

    private void answer(SocketChannel client) {
        try {
            StringBuilder head = new StringBuilder();
            var in = Channels.newInputStream(client);
            while (head.indexOf("\r\n\r\n") < 0) {
                int octet = in.read();
                if (octet < 0) {
                    return;
                }
                head.append((char) octet);
            }
            String path = head.toString().split(" ", 3)[1];
            asked.add(head.toString().split(" ", 2)[0] + " " + path.replaceFirst("\\?.*", ""));
            if (path.contains("/events")) {
                write(client, "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n");
                followers.add(client);
            } else {
                write(client, answering.apply(path.endsWith("_ping") ? "OK" : containers));
                client.close();
            }
        } catch (IOException gone) {
            // The client has closed the connection.
        }
    }

    private static void write(SocketChannel client, String text) throws IOException {
        ByteBuffer bytes = ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8));
        while (bytes.hasRemaining()) {
            client.write(bytes);
        }
    }

    @Override
    public void close() throws IOException {
        restart();
        server.close();
    }
}
