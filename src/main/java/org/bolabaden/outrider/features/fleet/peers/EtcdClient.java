package org.bolabaden.outrider.features.fleet.peers;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.parsetools.RecordParser;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.core.config.settings.PeerStateStoreSettings;
import org.bolabaden.outrider.support.http.VertxHttpClient;
import org.bolabaden.outrider.support.json.JsonTrees;
import org.bolabaden.outrider.support.names.HostResolver;
import org.bolabaden.outrider.support.observe.PrintableText;
import org.bolabaden.outrider.support.secret.LoginCredentials;
import org.bolabaden.outrider.support.secret.SecretFile;
import org.bolabaden.outrider.support.tls.SystemTrustManager;
import org.bolabaden.outrider.support.tls.VertxPemFiles;
import org.jspecify.annotations.Nullable;

/**
 * etcd's v3 API over its JSON gateway (etcd's documentation, "Why gRPC gateway"): leases, keys, a watch. Keys and
 * values are base64, numbers of 64 bits are strings. Confined to one event loop.
 *
 * <p>The gateway has all six calls that are needed, so there is no gRPC client.
 */
final class EtcdClient {
    private static final int MAX_LINE = 8 * 1024 * 1024;
    private static final int MAX_RESPONSE = 4 * MAX_LINE;
    private static final int MAX_REASON = 300;
    private static final int MAX_PASSWORD = 4_096;
    private static final Map<String, String> REMEDIES = Map.of(
            "CommonName", "use a certificate without a common name, and log in by user and password_file",
            "user name is empty", "set user and password_file in peers.etcd",
            "authentication failed", "correct user and password_file in peers.etcd",
            "permission denied", "give the user readwrite on the prefix",
            "page not found", "start etcd with enable-grpc-gateway: true",
            "database space exceeded", "compact and defragment etcd, then: etcdctl alarm disarm");
    private static final int OK = 200;
    // etcd answers with this status to a token that it no longer knows (gRPC UNAUTHENTICATED).
    private static final int UNAUTHENTICATED = 401;

    private final Vertx vertx;
    private final HostResolver resolver;
    private final PeerStateStoreSettings.Etcd settings;
    private @Nullable HttpClient client;
    private Optional<String> token = Optional.empty();

    EtcdClient(Vertx vertx, PeerStateStoreSettings.Etcd settings) {
        this.vertx = vertx;
        this.resolver = HostResolver.forClients(vertx);
        this.settings = settings;
    }

    /** Closes all connections to etcd. The next request opens new ones. */
    void disconnect() {
        if (client != null) {
            client.close();
            client = null;
        }
        token = Optional.empty();
    }

    /** Logs in to etcd, if a login is configured and there is no token yet. */
    Future<Void> begin(URI at) {
        if (settings.login().isEmpty() || token.isPresent()) {
            return Future.succeededFuture();
        }
        LoginCredentials login = settings.login().get();
        return vertx.executeBlocking(() -> SecretFile.line(login.passwordFile(), MAX_PASSWORD), false)
                .compose(password -> call(
                        at,
                        "/v3/auth/authenticate",
                        JsonTrees.object()
                                .put("name", login.user().orElse("root"))
                                .put("password", password)))
                .map(response -> {
                    token = Optional.of(response.path("token").asText());
                    return null;
                });
    }

    /** Creates a lease and returns its ID. */
    Future<String> grant(URI at, long seconds) {
        return call(at, "/v3/lease/grant", JsonTrees.object().put("TTL", Long.toString(seconds)))
                .map(response -> response.path("ID").asText());
    }

    /** Renews the lease, and returns false if it has already expired. */
    Future<Boolean> keepAlive(URI at, String lease) {
        return call(at, "/v3/lease/keepalive", JsonTrees.object().put("ID", lease))
                .map(response -> response.path("result").path("TTL").asLong() > 0);
    }

    Future<Void> put(URI at, String key, String value, String lease) {
        return call(
                        at,
                        "/v3/kv/put",
                        JsonTrees.object()
                                .put("key", base64(key))
                                .put("value", base64(value))
                                .put("lease", lease))
                .mapEmpty();
    }

    Future<JsonNode> get(URI at, String key) {
        return call(at, "/v3/kv/range", JsonTrees.object().put("key", base64(key)));
    }

    /** Reads all keys that begin with the prefix. */
    Future<JsonNode> range(URI at, String prefix) {
        return call(at, "/v3/kv/range", range(prefix));
    }

    private static ObjectNode range(String prefix) {
        String next = prefix.substring(0, prefix.length() - 1) + (char) (prefix.charAt(prefix.length() - 1) + 1);
        return JsonTrees.object().put("key", base64(prefix)).put("range_end", base64(next));
    }

    /**
     * Watches all keys that begin with the prefix.
     *
     * @param from the revision of the first event
     * @param event is called for each event
     * @param end is called once, when the watch ends
     * @return a future that completes when etcd has begun to watch
     */
    Future<Void> watch(URI at, String prefix, long from, Handler<JsonNode> event, Handler<Void> end) {
        ObjectNode body = JsonTrees.object();
        body.set("create_request", range(prefix).put("start_revision", Long.toString(from)));
        return send(at, "/v3/watch", body).compose(response -> {
            RecordParser lines = RecordParser.newDelimited("\n").maxRecordSize(MAX_LINE);
            lines.handler(line -> read(line)
                    .ifPresentOrElse(
                            message -> {
                                message.path("result").path("events").forEach(event::handle);
                                // After an error or a compacted revision the stream has lost events, so the watch is
                                // ended.
                                if (message.has("error")
                                        || message.path("result")
                                                .path("canceled")
                                                .asBoolean()) {
                                    response.request().reset();
                                }
                            },
                            () -> response.request().reset()));
            lines.exceptionHandler(tooLong -> response.request().reset());
            response.handler(lines);
            response.exceptionHandler(broken -> end.handle(null));
            response.endHandler(ended -> end.handle(null));
            return Future.succeededFuture();
        });
    }

    private static Optional<JsonNode> read(Buffer line) {
        try {
            return Optional.ofNullable(JsonTrees.parse(line.toString(StandardCharsets.UTF_8)));
        } catch (JsonProcessingException foreign) {
            return Optional.empty();
        }
    }

    private Future<JsonNode> call(URI at, String path, ObjectNode body) {
        return send(at, path, body)
                .compose(EtcdClient::whole)
                .map(text -> read(text).orElseThrow(() -> new IllegalStateException(path + ": no JSON")));
    }

    private Future<HttpClientResponse> send(URI at, String path, ObjectNode body) {
        RequestOptions request = VertxHttpClient.request(
                        HttpMethod.POST, URI.create(at.toString().replaceFirst("/+$", "") + path))
                .putHeader("Content-Type", "application/json");
        token.ifPresent(bearer -> request.putHeader("Authorization", bearer));
        return resolver.request(client(), request)
                .compose(open -> open.send(Buffer.buffer(body.toString())))
                .compose(response -> {
                    if (response.statusCode() == OK) {
                        return Future.succeededFuture(response);
                    }
                    if (response.statusCode() == UNAUTHENTICATED) {
                        token = Optional.empty();
                    }
                    return whole(response)
                            .compose(why -> Future.failedFuture("HTTP " + response.statusCode() + reason(why)));
                });
    }

    private static Future<Buffer> whole(HttpClientResponse response) {
        return VertxHttpClient.body(response, MAX_RESPONSE)
                .compose(body -> body.length() < MAX_RESPONSE
                        ? Future.succeededFuture(body)
                        : Future.failedFuture("the response is too large"));
    }

    private static String reason(Buffer body) {
        // A proxy in front of etcd's gateway answers in plain text instead of JSON.
        String message = read(body)
                .filter(JsonNode::isObject)
                .map(json -> json.findPath("message").asText(json.path("error").asText()))
                .orElseGet(() -> body.toString(StandardCharsets.UTF_8))
                .strip();
        return message.isEmpty()
                ? ""
                : ": " + PrintableText.line(message, MAX_REASON)
                        + REMEDIES.entrySet().stream()
                                .filter(known -> message.contains(known.getKey()))
                                .map(known -> "; " + known.getValue())
                                .sorted()
                                .findFirst()
                                .orElse("");
    }

    private HttpClient client() {
        HttpClient open = client;
        if (open == null) {
            int millis = (int) PeerStoreClient.DEADLINE.toMillis();
            HttpClientOptions options = new HttpClientOptions()
                    .setKeepAlive(true)
                    // One connection is for the watch, and the others are for requests.
                    .setMaxPoolSize(4)
                    .setConnectTimeout(millis);
            options.setTrustOptions(SystemTrustManager.options(settings.caFile()));
            settings.credentials().ifPresent(own -> options.setKeyCertOptions(VertxPemFiles.credentials(own)));
            open = vertx.createHttpClient(options);
            client = open;
        }
        return open;
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    /** Decodes a key or value from base64; empty text if it is not base64. */
    static String text(JsonNode base64) {
        try {
            return new String(Base64.getDecoder().decode(base64.asText()), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException foreign) {
            return "";
        }
    }
}
