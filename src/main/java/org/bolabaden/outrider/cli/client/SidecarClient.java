package org.bolabaden.outrider.cli.client;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.InterruptedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.apache.hc.core5.http.HttpStatus;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.report.api.json.StatusJson;
import org.bolabaden.outrider.support.http.HttpExchange;
import org.bolabaden.outrider.support.http.UnixSocket;
import org.bolabaden.outrider.support.json.JsonTrees;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.observe.PrintableText;
import org.bolabaden.outrider.support.process.NativeImageDetector;
import org.bolabaden.outrider.support.secret.SecretFile;
import org.bolabaden.outrider.support.time.Deadline;

/**
 * The client of commands for this node's sidecar. It uses the sidecar's UNIX socket, which needs no token because only
 * the sidecar's user and group can open it. Without that socket, as with an earlier release, it uses {@code api.listen}
 * and sends the token of {@code api.token_file} with each change.
 *
 * <p>Commands go on without a sidecar only after a {@link NotRunningException}. One that is slow or still starting is
 * waited for, because it knows what a command could only guess.
 */
public final class SidecarClient {
    private static final Duration START_POLL = Duration.ofMillis(100);
    private static final int MAX_TOKEN = 4_096;
    private static final int MAX_REFUSAL = 4_096;

    private final NodeSettings settings;
    private final Patience reads;
    private final Consumer<String> notices;
    private final AtomicBoolean hasNoticed = new AtomicBoolean();

    /** Creates a client that says on standard error when it has to wait. */
    public SidecarClient(NodeSettings settings) {
        this(settings, Patience.READ, notice -> System.err.println("outrider: " + notice));
    }

    private SidecarClient(NodeSettings settings, Patience reads, Consumer<String> notices) {
        this.settings = settings;
        this.reads = reads;
        this.notices = notices;
        // Set before Netty is first used. Otherwise a JVM warns on standard error that Netty uses sun.misc.Unsafe.
        // The native executable was built with Unsafe, and its DNS check fails if that changes.
        if (!NativeImageDetector.IS_NATIVE) {
            System.setProperty("io.netty.noUnsafe", "true");
        }
    }

    /** Returns a client whose reads fail after this time, for a caller that has a deadline of its own. */
    public SidecarClient within(Duration limit) {
        return new SidecarClient(settings, reads.atMost(limit), notices);
    }

    /** Returns a client that tells this listener when it first has to wait. Any thread may call the listener. */
    public SidecarClient noticing(Consumer<String> listener) {
        return new SidecarClient(settings, reads, listener);
    }

    /** A sidecar is there, and has not answered the request. */
    public static final class NoAnswerException extends IOException {
        private static final long serialVersionUID = 1L;

        NoAnswerException(String message, IOException cause) {
            super(message, cause);
        }
    }

    /** No sidecar runs at the configured address. */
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
            return status == HttpStatus.SC_CONFLICT;
        }

        /** Returns whether the sidecar knows no such thing (status 404). */
        public boolean isUnknown() {
            return status == HttpStatus.SC_NOT_FOUND;
        }
    }

    /** An HTTP request that the command line sends to the running sidecar. */
    private record Request(String method, String path, String accept, String content, Patience patience) {
        boolean changes() {
            return !method.equals("GET");
        }
    }

    public JsonNode get(String path) throws IOException {
        return send(new Request("GET", path, "application/json", "", reads));
    }

    public <T> T get(String path, Class<T> as) throws IOException {
        return ApiJsonMapper.read(get(path), as);
    }

    /** Gets what the status says about the node itself. The whole status has the same fields. */
    public StatusJson.NodeStatus node() throws IOException {
        try {
            return get("/api/v1/node", StatusJson.NodeStatus.class);
        } catch (RefusedException refused) {
            if (refused.isUnknown()) {
                return get("/api/v1/status", StatusJson.NodeStatus.class);
            }
            throw refused;
        }
    }

    /** Gets a response for which the sidecar first asks another program. */
    public <T> T await(String path, Class<T> as) throws IOException {
        return ApiJsonMapper.read(send(new Request("GET", path, "application/json", "", Patience.RELAYED)), as);
    }

    public <T> List<T> list(String path, Class<T> of) throws IOException {
        return ApiJsonMapper.list(get(path), of);
    }

    /** Returns the lines of a text that the filter accepts. */
    public List<String> lines(String path, Predicate<String> filter) throws IOException {
        try (HttpExchange exchange = open(new Request("GET", path, "text/plain", "", reads))) {
            return new String(exchange.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(filter)
                    .toList();
        }
    }

    /** Asks the sidecar to read its configuration files again. */
    public StatusJson.Reloaded reload(String path) throws IOException {
        return ApiJsonMapper.read(post(path), StatusJson.Reloaded.class);
    }

    public JsonNode post(String path) throws IOException {
        return send(new Request("POST", path, "application/json", "", Patience.JOB));
    }

    public JsonNode put(String path, JsonNode content) throws IOException {
        return change("PUT", path, content.toString());
    }

    public void delete(String path) throws IOException {
        change("DELETE", path, "");
    }

    private JsonNode change(String method, String path, String content) throws IOException {
        return send(new Request(method, path, "application/json", content, Patience.CHANGE));
    }

    public static String encode(String segment) {
        return URLEncoder.encode(segment, StandardCharsets.UTF_8).replace("+", "%20");
    }

    /** Passes the JSON of each server-sent event to the listener, until the sidecar ends the stream. */
    public void follow(String path, Consumer<JsonNode> listener) throws IOException {
        try (HttpExchange exchange = open(new Request("GET", path, "text/event-stream", "", Patience.ENDLESS));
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
        } catch (SocketTimeoutException late) {
            throw tooSlow(request, late);
        }
    }

    /** Sends the request and returns the response body, which the caller must close. */
    private HttpExchange open(Request request) throws IOException {
        CompletableFuture<Boolean> late = request.patience().whenLate(() -> notice(request));
        Deadline deadline = Deadline.after(request.patience().limit());
        try {
            while (true) {
                try {
                    return ask(request);
                } catch (NotRunningException absent) {
                    if (settings.commandSocket().isEmpty()
                            || !StateDirectoryLock.isHeldByAnother(settings.stateDir())) {
                        throw absent;
                    }
                    if (deadline.hasPassed()) {
                        throw new NoAnswerException(
                                "a sidecar uses " + settings.stateDir() + ", and does not listen at "
                                        + settings.api().listen()
                                        + ": wait until it has started, or correct api.listen in watcher.yaml",
                                absent);
                    }
                    LockSupport.parkNanos(START_POLL.toNanos());
                }
            }
        } finally {
            late.cancel(false);
        }
    }

    private void notice(Request request) {
        if (!hasNoticed.getAndSet(true)) {
            notices.accept("the sidecar is slow to answer; waiting up to "
                    + request.patience().limit().toSeconds() + " s");
        }
    }

    private NoAnswerException tooSlow(Request request, IOException cause) {
        return unanswered(
                request, "has not answered within " + request.patience().limit().toSeconds() + " s", cause);
    }

    private NoAnswerException unanswered(Request request, String what, IOException cause) {
        return new NoAnswerException(
                "the sidecar at " + settings.api().listen() + " " + what
                        + (request.changes()
                                ? ", and may have made the change or not: see 'outrider status'"
                                : ": look at its log and at the load of its host, or restart it"),
                cause);
    }

    private HttpExchange ask(Request request) throws IOException {
        Optional<Socket> unix = unixSocket(request);
        Map<String, String> headers =
                new HashMap<>(Map.of("Host", settings.api().listen().toString(), "Accept", request.accept()));
        if (request.changes()) {
            headers.put("Content-Type", "application/json");
        }
        Socket connection = unix.isPresent() ? unix.get() : tcp(request, headers);
        HttpExchange exchange = new HttpExchange(connection);
        try {
            int status = status(exchange, request, headers);
            if (status < HttpStatus.SC_SUCCESS || status >= HttpStatus.SC_REDIRECTION) {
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
        } catch (InterruptedIOException late) {
            throw tooSlow(request, late);
        } catch (IOException ended) {
            throw request.changes()
                    ? unanswered(request, "has closed the connection without an answer", ended)
                    : new NotRunningException(settings.api().listen(), ended);
        }
    }

    private RefusedException refused(int status, HttpExchange body, boolean unix) throws IOException {
        JsonNode problem = JsonTrees.parse(body);
        boolean forRights = status == HttpStatus.SC_UNAUTHORIZED || status == HttpStatus.SC_FORBIDDEN;
        return new RefusedException(
                status,
                PrintableText.line(problem.path("detail").asText("the sidecar answered " + status), MAX_REFUSAL)
                        + (forRights && !unix ? remedy() : ""));
    }

    /**
     * Connects to the sidecar's UNIX socket. Returns empty if no process listens there or this user may not open it.
     */
    private Optional<Socket> unixSocket(Request request) {
        return settings.commandSocket().flatMap(socket -> {
            try {
                return Optional.of(UnixSocket.open(socket, request.patience().millis()));
            } catch (IOException notThere) {
                return Optional.empty();
            }
        });
    }

    private Socket tcp(Request request, Map<String, String> headers) throws IOException {
        Socket connection;
        try {
            connection = SidecarTcpConnection.open(
                    settings, reads.millis(), request.patience().millis());
        } catch (SidecarTcpConnection.UnusableTlsException ours) {
            throw ours;
        } catch (SocketTimeoutException late) {
            throw unanswered(request, "takes no connection", late);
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

    private String token(Path file, Socket connection) throws IOException {
        String token;
        try {
            token = SecretFile.line(file, MAX_TOKEN).strip();
        } catch (IOException unreadable) {
            throw new IOException(unreadable.getMessage() + remedy(), unreadable);
        }
        if (settings.api().tls().isEmpty()) {
            TokenWithoutTlsPolicy.require((InetSocketAddress) connection.getRemoteSocketAddress(), file, settings);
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
