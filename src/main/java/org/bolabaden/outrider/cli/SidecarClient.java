package org.bolabaden.outrider.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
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
import org.bolabaden.outrider.api.StatusJson;
import org.bolabaden.outrider.http.ByteConnection;
import org.bolabaden.outrider.http.HttpExchange;
import org.bolabaden.outrider.http.UnixConnection;
import org.bolabaden.outrider.observe.PrintableText;
import org.bolabaden.outrider.registry.Endpoint;
import org.bolabaden.outrider.registry.NodeSettings;
import org.bolabaden.outrider.secret.SecretFile;

/**
 * Asks the sidecar that runs on this node: over its own socket, which wants no token, since its user and group alone can open
 * it. Where there is none, as with an earlier release, over {@code api.listen}, and a change with the token of {@code
 * api.token_file}.
 */
final class SidecarClient {
    private static final int TIMEOUT_MS = 2_000;
    private static final int LONGEST_TOKEN = 4_096;
    private static final int LONGEST_REFUSAL = 4_096;
    private static final int FOLLOW_FOREVER = 0;
    // A reload is proven before it is answered.
    private static final int CHANGE_TIMEOUT_MS = 60_000;

    private final NodeSettings settings;
    private final ObjectMapper mapper = new ObjectMapper();

    SidecarClient(NodeSettings settings) {
        this.settings = settings;
        // Before Netty is first used: a JVM would warn of the memory that it takes for speed, on standard error.
        System.setProperty("io.netty.noUnsafe", "true");
    }

    /** Nobody answers where the sidecar should. */
    static final class NotRunningException extends IOException {
        private static final long serialVersionUID = 1L;

        NotRunningException(Endpoint address, IOException cause) {
            super(
                    "no sidecar answers at " + address + " (" + cause.getMessage()
                            + "): start it with 'outrider run', or correct api.listen in watcher.yaml",
                    cause);
        }
    }

    /** What was asked for does not exist, in the sidecar's own words. */
    static final class RefusedException extends IOException {
        private static final long serialVersionUID = 1L;
        private final int status;

        RefusedException(int status, String message) {
            super(message);
            this.status = status;
        }

        /** Whether it was not done because of what it would do. */
        boolean isConflict() {
            return status == HttpResponseStatus.CONFLICT.code();
        }
    }

    /** A question. */
    private record Question(HttpMethod method, String path, String accept, String content, int timeoutMillis) {
        boolean changes() {
            return !method.equals(HttpMethod.GET);
        }
    }

    JsonNode get(String path) throws IOException {
        return ask(new Question(HttpMethod.GET, path, "application/json", "", TIMEOUT_MS));
    }

    <T> T get(String path, Class<T> as) throws IOException {
        return Json.read(get(path), as);
    }

    <T> List<T> list(String path, Class<T> of) throws IOException {
        return Json.list(get(path), of);
    }

    /** Has it read its files again. */
    StatusJson.Reloaded reload(String path) throws IOException {
        return Json.read(change(HttpMethod.POST, path, ""), StatusJson.Reloaded.class);
    }

    /** Has it begin something. */
    JsonNode post(String path) throws IOException {
        return change(HttpMethod.POST, path, "");
    }

    /** Puts something there. */
    JsonNode put(String path, JsonNode content) throws IOException {
        return change(HttpMethod.PUT, path, content.toString());
    }

    /** Takes away what is there. */
    void delete(String path) throws IOException {
        change(HttpMethod.DELETE, path, "");
    }

    private JsonNode change(HttpMethod method, String path, String content) throws IOException {
        return ask(new Question(method, path, "application/json", content, CHANGE_TIMEOUT_MS));
    }

    static String encode(String segment) {
        return URLEncoder.encode(segment, StandardCharsets.UTF_8).replace("+", "%20");
    }

    /** Passes on each server-sent event's JSON, until the sidecar ends the stream. */
    void follow(String path, Consumer<JsonNode> listener) throws IOException {
        try (HttpExchange answer = answer(new Question(HttpMethod.GET, path, "text/event-stream", "", FOLLOW_FOREVER));
                BufferedReader in = new BufferedReader(new InputStreamReader(answer, StandardCharsets.UTF_8))) {
            for (String read = in.readLine(); read != null; read = in.readLine()) {
                if (read.startsWith("data:")) {
                    listener.accept(mapper.readTree(read.substring("data:".length())));
                }
            }
        }
    }

    private JsonNode ask(Question question) throws IOException {
        try (HttpExchange answer = answer(question)) {
            return mapper.readTree(answer);
        }
    }

    /** The answer's body; to be closed. */
    private HttpExchange answer(Question question) throws IOException {
        Optional<ByteConnection> own = own(question);
        Map<String, String> headers =
                new HashMap<>(Map.of("Host", settings.api().listen().toString(), "Accept", question.accept()));
        if (question.changes()) {
            headers.put("Content-Type", "application/json");
        }
        ByteConnection connection = own.isPresent() ? own.get() : tcp(question, headers);
        HttpExchange exchange = new HttpExchange(connection);
        try {
            int status = status(exchange, question, headers);
            if (HttpStatusClass.valueOf(status) != HttpStatusClass.SUCCESS) {
                throw refused(status, exchange, own.isPresent());
            }
            return exchange;
        } catch (IOException | RuntimeException failed) {
            exchange.close();
            throw failed;
        }
    }

    private int status(HttpExchange exchange, Question question, Map<String, String> headers) throws IOException {
        try {
            return exchange.ask(
                    question.method(),
                    question.path(),
                    headers,
                    question.content().getBytes(StandardCharsets.UTF_8));
        } catch (IOException silent) {
            throw new NotRunningException(settings.api().listen(), silent);
        }
    }

    private RefusedException refused(int status, HttpExchange body, boolean own) throws IOException {
        JsonNode problem = mapper.readTree(body);
        boolean forRights =
                status == HttpResponseStatus.UNAUTHORIZED.code() || status == HttpResponseStatus.FORBIDDEN.code();
        return new RefusedException(
                status,
                PrintableText.line(problem.path("detail").asText("the sidecar answered " + status), LONGEST_REFUSAL)
                        + (forRights && !own ? remedy() : ""));
    }

    /** Over the sidecar's own socket; empty: nobody listens there, or this user may not open it. */
    private Optional<ByteConnection> own(Question question) {
        return settings.commandSocket().flatMap(socket -> {
            try {
                return Optional.of(UnixConnection.open(socket, question.timeoutMillis()));
            } catch (IOException notThere) {
                return Optional.empty();
            }
        });
    }

    private ByteConnection tcp(Question question, Map<String, String> headers) throws IOException {
        TcpConnection connection;
        try {
            connection = TcpConnection.open(settings, TIMEOUT_MS, question.timeoutMillis());
        } catch (TcpConnection.UnusableTlsException ours) {
            throw ours;
        } catch (IOException unreachable) {
            throw new NotRunningException(settings.api().listen(), unreachable);
        }
        try {
            Optional<Path> token = token(question);
            if (token.isPresent()) {
                headers.put("Authorization", "Bearer " + token(token.get(), connection));
            }
            return connection;
        } catch (IOException | RuntimeException withheld) {
            connection.close();
            throw withheld;
        }
    }

    /** Where the token is that this needs. */
    private Optional<Path> token(Question question) {
        if (question.changes()) {
            return settings.api().tokenFile();
        }
        return question.path().startsWith("/health")
                ? Optional.empty()
                : settings.api().readTokenFile();
    }

    private String token(Path file, TcpConnection connection) throws IOException {
        String token;
        try {
            token = SecretFile.line(file, LONGEST_TOKEN).strip();
        } catch (IOException unreadable) {
            throw new IOException(unreadable.getMessage() + remedy(), unreadable);
        }
        if (settings.api().tls().isEmpty()) {
            TokenReceiver.require(connection.remote(), file, settings);
        }
        return token;
    }

    /** What gives this user the right to open the sidecar's own socket; empty: he has it, or there is none. */
    private String remedy() {
        return settings.commandSocket().flatMap(SocketRights::missing).orElse("");
    }
}
