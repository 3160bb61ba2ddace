package org.bolabaden.outrider.oracle.certificates;

import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import org.bolabaden.outrider.endtoend.rig.NamespaceSockets;

/**
 * Asks the provider ten times a second for the names that had an address at the beginning, and notes each that has
 * none.
 */
final class ResolutionWatch {
    private static final Duration PAUSE = Duration.ofMillis(100);
    private static final int A = 1;
    private static final int AAAA = 28;

    private final SocketChannel server;
    private final List<String> watched;
    private final CompletableFuture<Set<String>> lost;
    private volatile boolean ended;

    ResolutionWatch(NamespaceSockets sockets, Collection<String> names) throws IOException {
        server = sockets.client();
        server.connect(new InetSocketAddress(NameServers.PROVIDER, 53));
        server.socket().setTcpNoDelay(true);
        watched = names.stream().filter(this::resolves).toList();
        lost = CompletableFuture.supplyAsync(this::watch, Thread::startVirtualThread);
    }

    int size() {
        return watched.size();
    }

    /** Asks once more, and returns the names that have been without an address. */
    Set<String> end() throws IOException {
        ended = true;
        try (server) {
            return lost.join();
        }
    }

    private Set<String> watch() {
        Set<String> missing = new TreeSet<>();
        for (boolean last = false; !last; LockSupport.parkNanos(PAUSE.toNanos())) {
            last = ended;
            watched.stream().filter(name -> !resolves(name)).forEach(missing::add);
        }
        return missing;
    }

    private boolean resolves(String name) {
        try {
            return answers(name, A) > 0 || answers(name, AAAA) > 0;
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /** Sends one request (RFC 1035, 4.1), and returns how many records the response has. */
    private int answers(String name, int type) throws IOException {
        ByteArrayOutputStream request = new ByteArrayOutputStream();
        request.writeBytes(new byte[] {0, 0, 0, 0, 0, 0, 0, 1, 0, 0, 0, 0, 0, 0});
        for (String label : name.split("\\.", -1)) {
            request.write(label.length());
            request.writeBytes(label.getBytes(StandardCharsets.US_ASCII));
        }
        request.writeBytes(new byte[] {0, 0, (byte) type, 0, 1});
        server.write(ByteBuffer.wrap(request.toByteArray()).putShort(0, (short) (request.size() - Short.BYTES)));
        DataInputStream in = new DataInputStream(server.socket().getInputStream());
        return ByteBuffer.wrap(in.readNBytes(in.readUnsignedShort())).getShort(6);
    }
}
