package org.bolabaden.outrider.cli.start;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import org.bolabaden.outrider.cli.command.BaseCommand;
import org.bolabaden.outrider.cli.demo.Demo;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** A backend for the demo, which answers every request with its node's name. */
@Command(name = "demo-backend", hidden = true, description = "Serves one backend of the demo.")
public final class DemoBackendCommand extends BaseCommand {
    // Stands for an application's work. Without it, the noise of the machine would decide which backend is the slower
    // one.
    private static final Duration USUAL_RESPONSE = Duration.ofMillis(50);

    @Option(names = "--address", required = true)
    private String address = "";

    @Option(names = "--port", required = true)
    private int port;

    @Option(names = "--name", required = true)
    private String name = "";

    @Option(names = "--slow-file", description = "Pages are slow while this file exists")
    private @Nullable Path slowFile;

    @Override
    public Integer call() throws IOException, InterruptedException {
        HttpServer server = HttpServer.create(new InetSocketAddress(address, port), 0);
        server.createContext("/", this::servePage);
        server.createContext("/_healthz", exchange -> answer(exchange, "ok\n"));
        server.setExecutor(Executors.newCachedThreadPool());
        server.start();
        new CountDownLatch(1).await();
        return FINE;
    }

    private void servePage(HttpExchange exchange) throws IOException {
        boolean slow = slowFile != null && Files.exists(slowFile);
        try {
            Thread.sleep(slow ? Demo.SLOW_RESPONSE : USUAL_RESPONSE);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
        answer(exchange, name + "\n");
    }

    private static void answer(HttpExchange exchange, String text) throws IOException {
        byte[] body = text.getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(200, body.length);
        try (exchange) {
            exchange.getResponseBody().write(body);
        }
    }
}
