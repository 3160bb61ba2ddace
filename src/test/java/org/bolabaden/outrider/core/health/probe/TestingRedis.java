package org.bolabaden.outrider.core.health.probe;

import static org.awaitility.Awaitility.await;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.bolabaden.outrider.core.health.probe.engine.EngineFixture;
import org.jspecify.annotations.Nullable;

/** A real redis-server on a free port of loopback; keeps nothing. */
public final class TestingRedis implements AutoCloseable {
    private final Process process;
    private final int port;

    public TestingRedis(Path directory, String... options) throws IOException {
        this(directory, EngineFixture.closedPort(), options);
    }

    /** One on that port. */
    public TestingRedis(Path directory, int port, String... options) throws IOException {
        this.port = port;
        List<String> command = new ArrayList<>(List.of(
                "redis-server", "--port", "" + port, "--bind", "127.0.0.1", "--save", "", "--dir", "" + directory));
        command.addAll(List.of(options));
        process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("redis-" + port + ".log").toFile())
                .start();
        await().until(this::listens);
    }

    public int port() {
        return port;
    }

    /** Sends PING to the port and returns the first line of the response, or null if there is none. */
    public @Nullable String ping() throws IOException {
        try (Socket client = new Socket("127.0.0.1", port)) {
            client.setSoTimeout(5_000);
            client.getOutputStream().write("PING\r\n".getBytes(StandardCharsets.US_ASCII));
            return new BufferedReader(new InputStreamReader(client.getInputStream(), StandardCharsets.US_ASCII))
                    .readLine();
        }
    }

    private boolean listens() {
        try (Socket probe = new Socket("127.0.0.1", port)) {
            return probe.isConnected();
        } catch (IOException notYet) {
            return false;
        }
    }

    @Override
    public void close() {
        stop();
    }

    /** Ends it before the test does. */
    public void stop() {
        process.destroy();
        try {
            if (!process.waitFor(5, TimeUnit.SECONDS)) {
                process.destroyForcibly();
            }
        } catch (InterruptedException e) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
        }
    }
}
