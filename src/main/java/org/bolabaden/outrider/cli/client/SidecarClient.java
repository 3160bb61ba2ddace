package org.bolabaden.outrider.cli.client;

import com.fasterxml.jackson.databind.JsonNode;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpStatusClass;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.bolabaden.outrider.config.registry.settings.NodeSettings;
import org.bolabaden.outrider.report.api.json.StatusJson;
import org.bolabaden.outrider.support.http.BlockingConnection;
import org.bolabaden.outrider.support.http.HttpExchange;
import org.bolabaden.outrider.support.http.UnixConnection;
import org.bolabaden.outrider.support.json.JsonTrees;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.observe.PrintableText;
import org.bolabaden.outrider.support.process.NativeImageDetector;
import org.bolabaden.outrider.support.secret.SecretFile;

/**
 * The client of commands for this node's sidecar. It uses the sidecar's UNIX socket, which needs no token because only
 * the sidecar's user and group can open it. Without that socket, as with an earlier release, it uses {@code api.listen}
 * and sends the token of {@code api.token_file} with each change.
 */
public final class SidecarClient {
    private static final int TIMEOUT_MS = 2_000;
    private static final int MAX_TOKEN = 4_096;
    private static final int MAX_REFUSAL = 4_096;
    private static final int FOLLOW_FOREVER = 0;
    // Changes get a long timeout, because the sidecar answers a reload only after it has verified the result.
    private static final int CHANGE_TIMEOUT_MS = 60_000;

    private final NodeSettings settings;

    public SidecarClient(NodeSettings settings) {
        this.settings = settings;
        // Set before Netty is first used. Otherwise a JVM warns on standard error that Netty uses sun.misc.Unsafe.
        // The native executable was built with Unsafe, and its DNS check fails if that changes.
        if (!NativeImageDetector.IS_NATIVE) {
            System.setProperty("io.netty.noUnsafe", "true");
        }
    }

    /** No sidecar answers at the configured address. */
    public static final class NotRunningException extends IOException {
        private static final long serialVersionUID = 1L;

        NotRunningException(Endpoint address, IOException cause) {
            super(
                    "no sidecar answers at " + address + " (" + cause.getMessage()
                            + "): start it with 'outrider run', or correct api.listen in watcher.yaml",
                    cause);
        }
    }

    /** The sidecar answered with an error status. The message is the sidecar's own explanation. */
    public static final class RefusedException extends IOException {
        private static final long serialVersionUID = 1L;
        private final int status;

        RefusedException(int status, String message) {
            super(message);
            this.status = status;
        }

        /** Returns whether the sidecar refused the request because of its consequences (status 409). */
        public boolean isConflict() {
            return status == HttpResponseStatus.CONFLICT.code();
        }

        /** Returns whether the sidecar knows no such thing (status 404). */
        public boolean isUnknown() {
            return status == HttpResponseStatus.NOT_FOUND.code();
        }
    }

    /** An HTTP request that the command line sends to the running sidecar. */
    private record Request(HttpMethod method, String path, String accept, String content, int timeoutMillis) {
        boolean changes() {
            return !method.equals(HttpMethod.GET);
        }
    }

    public JsonNode get(String path) throws IOException {
        return send(new Request(HttpMethod.GET, path, "application/json", "", TIMEOUT_MS));
    }

    public <T> T get(String path, Class<T> as) throws IOException {
        return ApiJsonMapper.read(get(path), as);
    }

    /** Gets a response for which the sidecar first asks another program. */
    public <T> T await(String path, Class<T> as) throws IOException {
        return ApiJsonMapper.read(send(new Request(HttpMethod.GET, path, "application/json", "", 4 * TIMEOUT_MS)), as);
    }

    public <T> List<T> list(String path, Class<T> of) throws IOException {
        return ApiJsonMapper.list(get(path), of);
    }

    /** Returns the lines of a text that the filter accepts. */
    public List<String> lines(String path, Predicate<String> filter) throws IOException {
        try (HttpExchange exchange = open(new Request(HttpMethod.GET, path, "text/plain", "", TIMEOUT_MS))) {
            return new String(exchange.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(filter)
                    .toList();
        }
    }

    /** Asks the sidecar to read its configuration files again. */
    public StatusJson.Reloaded reload(String path) throws IOException {
        return ApiJsonMapper.read(change(HttpMethod.POST, path, ""), StatusJson.Reloaded.class);
    }

    public JsonNode post(String path) throws IOException {
        return change(HttpMethod.POST, path, "");
    }

    public JsonNode put(String path, JsonNode content) throws IOException {
        return change(HttpMethod.PUT, path, content.toString());
    }

    public void delete(String path) throws IOException {
        change(HttpMethod.DELETE, path, "");
    }

    private JsonNode change(HttpMethod method, String path, String content) throws IOException {
        return send(new Request(method, path, "application/json", content, CHANGE_TIMEOUT_MS));
    }

    public static String encode(String segment) {
        return URLEncoder.encode(segment, StandardCharsets.UTF_8).replace("+", "%20");
    }

    /** Passes the JSON of each server-sent event to the listener, until the sidecar ends the stream. */
    public void follow(String path, Consumer<JsonNode> listener) throws IOException {
        try (HttpExchange exchange = open(new Request(HttpMethod.GET, path, "text/event-stream", "", FOLLOW_FOREVER));
                BufferedReader in = new BufferedReader(new InputStreamReader(exchange, StandardCharsets.UTF_8))) {
            for (String read = in.readLine(); read != null; read = in.readLine()) {
                if (read.startsWith("data:")) {
                    listener.accept(JsonTrees.parse(read.substring("data:".length())));
                }
            }
        }
    }

    private JsonNode send(Request request) throws IOException {
        try (HttpExchange exchange = open(request)) {
            return JsonTrees.parse(exchange);
        }
    }

    /** Sends the request and returns the response body, which the caller must close. */
    private HttpExchange open(Request request) throws IOException {
        Optional<BlockingConnection> unix = unixSocket(request);
        Map<String, String> headers =
                new HashMap<>(Map.of("Host", settings.api().listen().toString(), "Accept", request.accept()));
        if (request.changes()) {
            headers.put("Content-Type", "application/json");
        }
        BlockingConnection connection = unix.isPresent() ? unix.get() : tcp(request, headers);
        HttpExchange exchange = new HttpExchange(connection);
        try {
            int status = status(exchange, request, headers);
            if (HttpStatusClass.valueOf(status) != HttpStatusClass.SUCCESS) {
                throw refused(status, exchange, unix.isPresent());
            }
            return exchange;
        } catch (IOException | RuntimeException failed) {
            exchange.close();
            throw failed;
        }
    }

    private int status(HttpExchange exchange, Request request, Map<String, String> headers) throws IOException {
        try {
            return exchange.send(
                    request.method(), request.path(), headers, request.content().getBytes(StandardCharsets.UTF_8));
        } catch (IOException silent) {
            throw new NotRunningException(settings.api().listen(), silent);
        }
    }

    private RefusedException refused(int status, HttpExchange body, boolean unix) throws IOException {
        JsonNode problem = JsonTrees.parse(body);
        boolean forRights =
                status == HttpResponseStatus.UNAUTHORIZED.code() || status == HttpResponseStatus.FORBIDDEN.code();
        return new RefusedException(
                status,
                PrintableText.line(problem.path("detail").asText("the sidecar answered " + status), MAX_REFUSAL)
                        + (forRights && !unix ? remedy() : ""));
    }

    /**
     * Connects to the sidecar's UNIX socket. Returns empty if no process listens there or this user may not open it.
     */
    private Optional<BlockingConnection> unixSocket(Request request) {
        return settings.commandSocket().flatMap(socket -> {
            try {
                return Optional.of(UnixConnection.open(socket, request.timeoutMillis()));
            } catch (IOException notThere) {
                return Optional.empty();
            }
        });
    }

    private BlockingConnection tcp(Request request, Map<String, String> headers) throws IOException {
        SidecarTcpConnection connection;
        try {
            connection = SidecarTcpConnection.open(settings, TIMEOUT_MS, request.timeoutMillis());
        } catch (SidecarTcpConnection.UnusableTlsException ours) {
            throw ours;
        } catch (IOException unreachable) {
            throw new NotRunningException(settings.api().listen(), unreachable);
        }
        try {
            Optional<Path> token = token(request);
            if (token.isPresent()) {
                headers.put("Authorization", "Bearer " + token(token.get(), connection));
            }
            return connection;
        } catch (IOException | RuntimeException withheld) {
            connection.close();
            throw withheld;
        }
    }

    /** Returns the file with the token that the request needs, if it needs one. */
    private Optional<Path> token(Request request) {
        if (request.changes()) {
            return settings.api().tokenFile();
        }
        return request.path().startsWith("/health")
                ? Optional.empty()
                : settings.api().readTokenFile();
    }

    private String token(Path file, SidecarTcpConnection connection) throws IOException {
        String token;
        try {
            token = SecretFile.line(file, MAX_TOKEN).strip();
        } catch (IOException unreadable) {
            throw new IOException(unreadable.getMessage() + remedy(), unreadable);
        }
        if (settings.api().tls().isEmpty()) {
            TokenWithoutTlsPolicy.require(connection.remote(), file, settings);
        }
        return token;
    }

    /**
     * Returns a remedy on how this user can get access to the sidecar's UNIX socket. The text is empty if the user has
     * access or there is no socket.
     */
    private String remedy() {
        return settings.commandSocket().flatMap(SocketPermissionHint::remedy).orElse("");
    }
}
