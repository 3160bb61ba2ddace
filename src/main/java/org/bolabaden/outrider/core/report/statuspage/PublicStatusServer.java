package org.bolabaden.outrider.core.report.statuspage;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Configuration;
import org.bolabaden.outrider.core.config.Stage;
import org.bolabaden.outrider.core.config.settings.StatusPageSettings;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.report.history.History;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.EventSink;
import org.bolabaden.outrider.support.events.Fault;
import org.bolabaden.outrider.support.events.RetriedStep;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.time.Deadline;

/** Serves the public status page. Each response is generated at most once a second, however many clients ask. */
public final class PublicStatusServer implements Stage {
    // Connections are limited, so that the public cannot use up the file descriptors that checks need. The oldest one
    // is closed to make room.
    private static final int MAX_CONNECTIONS = 128;
    private static final int IDLE_SECONDS = 10;
    private static final Duration FRESH = Duration.ofSeconds(1);
    private static final Pattern BADGE = Pattern.compile("/(badge|uptime)/([^/]+)\\.svg");
    private static final Response NOT_FOUND = new Response(404, "text/plain", "There is no such page.\n");

    private final Vertx vertx;
    private final History history;
    private final EventSink events;
    private final Set<HttpConnection> connections = new LinkedHashSet<>();
    private final Map<String, Response> responses = new HashMap<>();
    private Optional<StatusPageSettings> settings = Optional.empty();
    private Optional<HttpServer> server = Optional.empty();
    private Optional<RetriedStep> listening = Optional.empty();
    private Deadline stale = Deadline.now();

    private record Response(int status, String type, String body) {}

    /** Creates the stage, which listens once {@code status_page} is configured. */
    public PublicStatusServer(Vertx vertx, History history, EventSink events) {
        this.vertx = vertx;
        this.history = history;
        this.events = events;
    }

    @Override
    public synchronized void configure(Configuration running) {
        Optional<Endpoint> before = settings.map(StatusPageSettings::listen);
        settings = running.settings().statusPage();
        responses.clear();
        if (!before.equals(settings.map(StatusPageSettings::listen))) {
            listening.ifPresent(RetriedStep::close);
            Future<Void> free = server.map(HttpServer::close).orElseGet(Future::succeededFuture);
            server = Optional.empty();
            listening = settings.map(page -> listen(page.listen(), free));
        }
    }

    private RetriedStep listen(Endpoint at, Future<Void> free) {
        HttpServer made = vertx.createHttpServer(
                        new HttpServerOptions().setIdleTimeout(IDLE_SECONDS).setHttp2ClearTextEnabled(false))
                .connectionHandler(this::admit)
                .exceptionHandler(gone -> {})
                .requestHandler(this::respond);
        server = Optional.of(made);
        return new RetriedStep(
                events,
                () -> free.transform(_ -> made.listen(at.port(), at.host())).toCompletionStage(),
                taken -> Fault.ofPart(
                        Event.warn("status_page_failed")
                                .reason("status_page.listen: cannot listen on " + at + ": " + taken.getMessage()),
                        "the public status page is not served",
                        "Free that port, or name another one in status_page.listen."));
    }

    private synchronized void admit(HttpConnection connection) {
        connections.add(connection.exceptionHandler(gone -> {}).closeHandler(closed -> forget(connection)));
        if (connections.size() > MAX_CONNECTIONS) {
            HttpConnection oldest = connections.iterator().next();
            connections.remove(oldest);
            oldest.close();
        }
    }

    private synchronized void forget(HttpConnection connection) {
        connections.remove(connection);
    }

    private void respond(HttpServerRequest request) {
        boolean reads =
                request.method().equals(HttpMethod.GET) || request.method().equals(HttpMethod.HEAD);
        Response response = reads
                ? fresh(String.valueOf(request.path()))
                : new Response(405, "text/plain", "This page can only be read.\n");
        if (request.response().writeQueueFull()) {
            // The client keeps sending requests without reading the responses.
            request.connection().close();
            return;
        }
        request.response()
                .setStatusCode(response.status)
                .putHeader("Content-Type", response.type + ";charset=UTF-8")
                .putHeader("Cache-Control", "public, max-age=10")
                .putHeader("Access-Control-Allow-Origin", "*")
                .putHeader("Allow", "GET, HEAD")
                .putHeader(
                        "Content-Security-Policy",
                        "default-src 'none'; style-src 'self'; script-src 'self'; connect-src 'self'; img-src data:")
                .putHeader("X-Content-Type-Options", "nosniff")
                .end(response.body);
    }

    private synchronized Response fresh(String path) {
        if (stale.hasPassed()) {
            stale = Deadline.after(FRESH);
            responses.clear();
        }
        return Objects.requireNonNullElse(
                responses.computeIfAbsent(
                        path,
                        any -> settings.flatMap(shown -> make(path, shown)).orElse(null)),
                NOT_FOUND);
    }

    private Optional<Response> make(String path, StatusPageSettings shown) {
        Stream<String> names = shown.services().stream().map(ServiceName::value);
        Matcher badge = BADGE.matcher(path);
        if (badge.matches()) {
            return names.filter(badge.group(2)::equals)
                    .findFirst()
                    .map(name -> new Response(
                            200, "image/svg+xml", row(name).badge(badge.group(1).equals("uptime"))));
        }
        Supplier<PublicStatus> status =
                () -> new PublicStatus(shown.title(), names.map(this::row).toList(), Instant.now());
        return switch (path) {
            case "/" -> Optional.of(new Response(200, "text/html", status.get().html()));
            case "/status.json" ->
                Optional.of(new Response(200, "application/json", status.get().json()));
            case "/style.css" -> Optional.of(new Response(200, "text/css", file(path)));
            case "/public.js", "/dom.js" -> Optional.of(new Response(200, "text/javascript", file(path)));
            default -> Optional.empty();
        };
    }

    private PublicStatus.Row row(String name) {
        return new PublicStatus.Row(name, history.condition(name), history.ofService(name));
    }

    private static String file(String path) {
        try (InputStream in = Objects.requireNonNull(PublicStatusServer.class.getResourceAsStream("/page" + path))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    @Override
    public synchronized void close() {
        listening.ifPresent(RetriedStep::close);
        server.ifPresent(HttpServer::close);
    }
}
