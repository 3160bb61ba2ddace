package org.bolabaden.outrider.blackbox;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.bolabaden.outrider.core.health.sentinel.RedisProcess;
import org.bolabaden.outrider.core.health.sentinel.RedisSecurity;
import org.bolabaden.outrider.core.health.sentinel.RespClient;

/** Clients that each keep one connection, append values of their own to one list, and reconnect after an error. */
final class RedisWriters implements AutoCloseable {

    private static final String KEY = "values";

    private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();
    private final List<String> errors = new CopyOnWriteArrayList<>();
    private final List<Thread> threads;
    private final Object dying = new Object();
    private volatile boolean closed;

    /** Starts that many, and waits until they write. */
    RedisWriters(int count, int port) {
        threads = IntStream.range(0, count)
                .mapToObj(_ -> Thread.ofPlatform().start(() -> write(port)))
                .toList();
        awaitWrites();
    }

    private void write(int port) {
        while (!closed) {
            try (RespClient client = connect(port)) {

                while (!closed) {
                    String value = UUID.randomUUID().toString();
                    client.ask("RPUSH", KEY, value);
                    acknowledged.add(value);
                    Thread.sleep(20);
                }
            } catch (IOException | InterruptedException failed) {
                synchronized (dying) {
                    errors.add(failed.toString());
                }
                LockSupport.parkNanos(Duration.ofMillis(20).toNanos());
            }
        }
    }

    /**
     * Kills the server, and lets no client reconnect until it is gone. Linux closes the connections of a dying process
     * before its listener, which until then accepts connections that no proxy can save.
     */
    void kill(RedisProcess server) {
        synchronized (dying) {
            server.kill();
        }
    }

    /** Logs in at that port, and waits for a primary as long as HAProxy does. */
    static RespClient connect(int port) throws IOException {
        RespClient client = RespClient.plain(port, RedisSecurity.none());
        try {
            client.timeout(Sidecar.TIMEOUT);
            client.ask("AUTH", RedisSite.PASSWORD);
            return client;
        } catch (IOException failed) {
            client.close();
            throw failed;
        }
    }

    /** Sends a write of that key and size after a silence, and hangs up without waiting for the answer. */
    static void sendAndGiveUp(int port, String key, int bytes, Duration silence) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            LockSupport.parkNanos(silence.toNanos());
            String request = "AUTH %s\r\nSET %s %s\r\n".formatted(RedisSite.PASSWORD, key, "x".repeat(bytes));
            socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
        }
    }

    /** Waits until some further writes have been acknowledged. */
    void awaitWrites() {
        int before = acknowledged.size();
        await().atMost(Sidecar.TIMEOUT).until(() -> acknowledged.size() > before + 20 * threads.size());
    }

    /** Has {@link #lostAt} consider only the writes from now on. */
    void startOver() {
        acknowledged.clear();
    }

    List<String> errors() {
        return List.copyOf(errors);
    }

    /** Returns the acknowledged values that this server lacks. */
    Set<String> lostAt(RedisProcess server) {
        Set<String> lost = new HashSet<>(acknowledged);
        ((List<?>) server.ask("LRANGE", KEY, "0", "-1")).forEach(lost::remove);
        return lost;
    }

    @Override
    public void close() {
        closed = true;
        await().atMost(Sidecar.TIMEOUT).until(() -> threads.stream().noneMatch(Thread::isAlive));
    }
}
