package org.bolabaden.outrider.publicfiles;

import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.channels.ServerSocketChannel;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.bolabaden.outrider.endtoend.rig.HttpMessage;
import org.bolabaden.outrider.endtoend.rig.NamespaceSockets;

/**
 * A server behind both HAProxys, which answers with its own address. Closing ends its connections too, as a kill does.
 */
final class FarmServer implements AutoCloseable {

    private final PublicFile file;
    private final PublicFile.Server place;
    private final List<NamespaceSockets> hosts;
    private final Set<Closeable> open = ConcurrentHashMap.newKeySet();
    private final List<String> brokenLogins = new CopyOnWriteArrayList<>();

    FarmServer(PublicFile file, PublicFile.Server place, List<NamespaceSockets> hosts) {
        this.file = file;
        this.place = place;
        this.hosts = hosts;
    }

    void start() throws IOException {
        for (NamespaceSockets host : hosts) {
            for (int port :
                    IntStream.of(place.port(), place.checkPort()).distinct().toArray()) {
                ServerSocketChannel listener = host.server();
                open.add(listener);
                listener.bind(new InetSocketAddress(place.host(), port));
                Thread.ofVirtual().start(() -> accept(listener));
            }
        }
    }

    /** Returns the client of each connection that ended before its login. MySQL blocks a host for those. */
    List<String> brokenLogins() {
        return brokenLogins;
    }

    private void accept(ServerSocketChannel listener) {
        try {
            while (true) {
                Socket client = listener.accept().socket();
                open.add(client);
                Thread.ofVirtual().start(() -> serve(client));
            }
        } catch (IOException closed) {
            // The server was killed.
        }
    }

    private void serve(Socket client) {
        try (client) {
            InputStream in = new BufferedInputStream(client.getInputStream());
            if (file.speaks(client.getLocalPort(), "mysql")) {
                logIn(client, in);
            } else if (!file.speaks(client.getLocalPort(), "proxy") || hasProxyLine(in)) {
                answer(client, in);
            }
        } catch (IOException gone) {
            // A check of the port hangs up without a word.
        } finally {
            open.remove(client);
        }
    }

    private static boolean hasProxyLine(InputStream in) throws IOException {
        StringBuilder line = new StringBuilder();
        for (int next = in.read(); next >= 0 && next != '\n'; next = in.read()) {
            line.append((char) next);
        }
        return line.toString().startsWith("PROXY ");
    }

    private void answer(Socket client, InputStream in) throws IOException {
        boolean standby = file.speaks(client.getLocalPort(), "role")
                && !place.equals(file.servers().getFirst());
        HttpMessage request;
        do {
            request = HttpMessage.readFrom(in, false);
            HttpMessage.answer(standby ? 503 : 200, Map.of(), place.address()).writeTo(client.getOutputStream());
        } while (request.firstLine().endsWith("1.1")
                && !request.header("Connection").equals("close"));
    }

    /** Sends MySQL's greeting with the address as its version, and accepts any login. */
    private void logIn(Socket client, InputStream in) throws IOException {
        String from = client.getInetAddress().getHostAddress();
        try {
            new MysqlPacket(0, "\n" + place.address() + "\0".repeat(45)).writeTo(client.getOutputStream());
            MysqlPacket.readFrom(in);
        } catch (IOException broken) {
            brokenLogins.add(from);
            return;
        }
        new MysqlPacket(2, "\0\0\0\2\0\0\0").writeTo(client.getOutputStream());
        MysqlPacket.readFrom(in);
    }

    @Override
    public void close() throws IOException {
        for (Closeable one : open) {
            one.close();
            open.remove(one);
        }
    }
}
