package org.bolabaden.outrider.blackbox;

import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.net.PemKeyCertOptions;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

/** Applications that say what they were asked, for sites. */
final class SiteBackends implements AutoCloseable {
    private final Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
    private final Map<String, HttpServer> servers = new HashMap<>();
    private final List<HttpServerResponse> streams = new CopyOnWriteArrayList<>();

    /** Starts one, which speaks HTTP/1.1 and HTTP/2, and returns its port. */
    int start(String name, HttpServerOptions options) {
        return start(name, options, "127.0.0.1", Sidecar.freePort());
    }

    int start(String name, HttpServerOptions options, String address, int port) {
        HttpServer server = vertx.createHttpServer(options)
                .exceptionHandler(reset -> {})
                .connectionHandler(connection -> connection.exceptionHandler(reset -> {}))
                .webSocketHandler(socket -> socket.textMessageHandler(socket::writeTextMessage))
                .requestHandler(request -> request.body().onSuccess(body -> answer(name, request, body.length())))
                .listen(port, address)
                .toCompletionStage()
                .toCompletableFuture()
                .join();
        servers.put(name, server);
        return server.actualPort();
    }

    int start(String name) {
        return start(name, new HttpServerOptions());
    }

    int start(String name, Pki.Issued certificate) {
        return start(name, secured(certificate));
    }

    static HttpServerOptions secured(Pki.Issued certificate) {
        return new HttpServerOptions()
                .setSsl(true)
                .setUseAlpn(true)
                .setKeyCertOptions(new PemKeyCertOptions()
                        .setCertPath(certificate.certificate().toString())
                        .setKeyPath(certificate.key().toString()));
    }

    /** One that takes nothing without the PROXY protocol. */
    int startBehindProxy(String name) {
        return start(name, new HttpServerOptions().setUseProxyProtocol(true));
    }

    /** One that speaks first. */
    int greeter() {
        return vertx.createNetServer()
                .connectHandler(socket -> socket.exceptionHandler(reset -> {}).write("220 hello\n"))
                .listen(Sidecar.freePort(), "127.0.0.1")
                .toCompletionStage()
                .toCompletableFuture()
                .join()
                .actualPort();
    }

    void stop(String name) {
        servers.get(name).close().toCompletionStage().toCompletableFuture().join();
    }

    /** Sends that to all who read /events. */
    void publish(String event) {
        streams.forEach(stream -> stream.write(event + "\n"));
    }

    private void answer(String name, HttpServerRequest request, int bytes) {
        HttpServerResponse response =
                request.response().putHeader("Content-Type", "text/plain").putHeader("X-Powered-By", "tests");
        switch (request.path()) {
            case "/headers" -> response.end(request.headers().toString().toLowerCase(Locale.ROOT));
            case "/version" -> response.end(request.version().alpnName());
            case "/address" -> response.end(request.remoteAddress().hostAddress());
            case "/upload" -> response.end(bytes + " bytes");
            case "/text" -> response.end("text ".repeat(2_000));
            case "/never" -> {}
            case "/events" -> {
                streams.add(response.setChunked(true).putHeader("Content-Type", "text/event-stream"));
                response.write("first\n");
            }
            case "/verify" -> verify(request);
            default -> response.end(name + " " + request.uri());
        }
    }

    /** As Authelia does. */
    private static void verify(HttpServerRequest request) {
        if ("session=ann".equals(request.getHeader("Cookie"))) {
            request.response().putHeader("Remote-User", "ann").end();
        } else if (request.getHeader("X-Page-Bytes") != null) {
            request.response()
                    .setStatusCode(403)
                    .putHeader("Set-Cookie", List.<String>of("a=1", "b=2"))
                    .end("p".repeat(Integer.parseInt(request.getHeader("X-Page-Bytes"))));
        } else {
            request.response()
                    .setStatusCode(302)
                    .putHeader(
                            "Location",
                            "https://login.example.org/?back=" + request.getHeader("X-Forwarded-Host")
                                    + request.getHeader("X-Forwarded-Uri"))
                    .end("log in");
        }
    }

    @Override
    public void close() {
        vertx.close().toCompletionStage().toCompletableFuture().join();
    }
}
