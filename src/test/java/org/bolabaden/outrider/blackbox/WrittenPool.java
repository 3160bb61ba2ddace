package org.bolabaden.outrider.blackbox;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.haproxy.HaproxyProcess;
import org.bolabaden.outrider.core.haproxy.HaproxyVersion;
import org.bolabaden.outrider.core.haproxy.socket.ServerState;
import org.bolabaden.outrider.endtoend.rig.WebServer;

/** Servers on loopback behind a hand-written haproxy.cfg without weights. */
final class WrittenPool implements AutoCloseable {
    private final List<WebServer> servers = new ArrayList<>();
    private final List<String> endpoints = new ArrayList<>();
    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final HaproxyProcess haproxy;
    private Optional<Sidecar> sidecar = Optional.empty();

    WrittenPool(HaproxyVersion version, String balance, List<? extends WebServer.Handler> applications)
            throws IOException {
        List<String> lines = new ArrayList<>(List.of("mode http", "balance " + balance));
        for (WebServer.Handler application : applications) {
            String host = "127.0.0." + (11 + servers.size());
            int port = Sidecar.freePort();
            servers.add(new WebServer(host, port, application));
            endpoints.add(host + ":" + port);
            lines.add("server web" + servers.size() + " " + endpoints.getLast() + " check");
        }
        haproxy = HaproxyProcess.of(version)
                .httpFrontend("edge", "shop")
                .section("backend shop", lines)
                .start();
    }

    /** Starts an Outrider beside it. On the node {@code 127.0.0.11}, the first server is local. */
    Sidecar manage(Path directory, String node, String healthChecks) {
        Sidecar started = new Sidecar(directory)
                .watcher("node: %s%nhaproxy: {socket: %s}%nhealth_checks: {%s}%n"
                        .formatted(node, haproxy.socket(), healthChecks))
                .services("version: 1%nhttp: {shop: {check: {path: /health}, backends: ['%s']}}%n"
                        .formatted(String.join("', '", endpoints)));
        sidecar = Optional.of(started);
        started.start();
        await().atMost(Sidecar.TIMEOUT)
                .ignoreExceptions()
                .until(() -> endpoints.stream()
                        .allMatch(one ->
                                started.backend(one).at("/last_check/passed").asBoolean()));
        return started;
    }

    /** Starts an Outrider without files, which follows the HAProxy. */
    Sidecar follow(Path directory, String... options) {
        Sidecar started = sidecar.orElseGet(() -> new Sidecar(directory));
        sidecar = Optional.of(started);
        return started.environment("OUTRIDER_API_LISTEN", "127.0.0.1:" + started.port())
                .environment("OUTRIDER_STATE_DIR", directory.resolve("state").toString())
                .start(Stream.concat(Stream.of("--haproxy", haproxy.socket()), Stream.of(options))
                        .toArray(String[]::new));
    }

    void stopHaproxy() {
        haproxy.kill();
    }

    String first() {
        return endpoints.getFirst();
    }

    boolean isFirstResting() {
        return haproxy.server("shop", "web1").resting();
    }

    List<Integer> weights() {
        return haproxy.read().servers().values().stream()
                .map(ServerState::weight)
                .toList();
    }

    /** Returns the name of the server that answered, or the failure. */
    String request(String path) {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + haproxy.port("edge") + path))
                .timeout(Duration.ofMinutes(1))
                .build();
        // sendAsync would complete in the common pool, whose only thread may be reading a command's output.
        try {
            HttpResponse<String> response = client.send(request, HttpResponse.BodyHandlers.ofString());
            return response.statusCode() == 200 ? response.body() : "failed with " + response.statusCode();
        } catch (IOException | InterruptedException failure) {
            return "failed with " + failure;
        }
    }

    @Override
    public void close() {
        sidecar.ifPresent(Sidecar::close);
        client.shutdownNow();
        haproxy.close();
        servers.forEach(WebServer::close);
    }
}
