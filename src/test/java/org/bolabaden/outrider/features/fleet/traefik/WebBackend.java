package org.bolabaden.outrider.features.fleet.traefik;

import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import org.bolabaden.outrider.support.http.PlainHttpServer;
import org.bolabaden.outrider.support.process.FreePorts;

/**
 * A backend that answers with its name and the Host that it was asked for; {@code /_healthz} can be told to fail, and
 * {@code /broken} always does.
 */
public final class WebBackend implements AutoCloseable {
    /** One check as it arrived. */
    public record Check(String method, String target, String host) {}

    // ESTABLISHED and CLOSE_WAIT, as the kernel numbers the states of TCP.
    private static final Set<String> OPEN = Set.of("01", "08");

    private final String name;
    private final int port;
    private final ConcurrentLinkedQueue<Check> checks = new ConcurrentLinkedQueue<>();
    private volatile int health = 200;
    private PlainHttpServer server;

    private WebBackend(String name, int port) {
        this.name = name;
        this.port = port;
        start();
    }

    public static WebBackend named(String name) {
        return new WebBackend(name, FreePorts.next());
    }

    public int port() {
        return port;
    }

    /** The status of {@code /_healthz…} from now on. */
    public void health(int status) {
        health = status;
    }

    /** The checks so far. */
    public List<Check> checks() {
        return List.copyOf(checks);
    }

    /**
     * Refuses new connections, and waits until clients have closed their kept ones, so that no request is in flight.
     */
    public void stop() {
        server.close();
        await().until(() -> Stream.of("tcp", "tcp6").noneMatch(this::isConnected));
    }

    /** Whether there is a connection to this backend that one side has not closed yet. */
    private boolean isConnected(String protocol) {
        String remote = "%04X".formatted(port);
        try (Stream<String> lines = Files.lines(Path.of("/proc/self/net", protocol))) {
            return lines.skip(1)
                    .map(line -> line.strip().split("\\s+"))
                    .anyMatch(columns -> columns[2].endsWith(":" + remote) && OPEN.contains(columns[3]));
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    public void start() {
        server = new PlainHttpServer("127.0.0.1", port, this::answer);
    }

    private void answer(HttpExchange exchange) throws IOException {
        String target = exchange.getRequestURI().toString();
        String host = exchange.getRequestHeaders().getFirst("Host");
        int status = target.equals("/broken") ? 500 : 200;
        if (target.startsWith("/_healthz")) {
            checks.add(new Check(exchange.getRequestMethod(), target, host));
            status = health;
        }
        exchange.getResponseHeaders().add("Location", "http://127.0.0.1:1/");
        PlainHttpServer.respond(exchange, status, name + " for " + host);
    }

    @Override
    public void close() {
        server.close();
    }
}
