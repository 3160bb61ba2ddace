package org.bolabaden.outrider.features.fleet.peers;

import io.netty.channel.ConnectTimeoutException;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.net.KeyCertOptions;
import io.vertx.core.net.TrustOptions;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.bolabaden.outrider.core.config.settings.NodeSettings.Peers;
import org.bolabaden.outrider.support.http.VertxHttpClient;
import org.bolabaden.outrider.support.names.HostResolver;
import org.bolabaden.outrider.support.tls.ReloadingTlsFiles;
import org.bolabaden.outrider.support.tls.SystemTrustManager;
import org.jspecify.annotations.Nullable;

/**
 * The HTTP client for requests to peers. Certificates are read again when their files change, and apply from the next
 * request on. Connections that were made with the old certificates may finish their requests.
 */
final class PeerClient implements AutoCloseable {
    private static final int MAX = 4 * 1024 * 1024;
    // Only the connection to a former peer is ever idle, and Vert.x would look for one every second.
    private static final int CLEANING_MILLIS = 30_000;

    private final Vertx vertx;
    private final HostResolver resolver;
    private final Peers settings;
    private final Duration deadline;
    private final Consumer<ReloadingTlsFiles.Result> onTlsFilesChecked;
    private @Nullable ReloadingTlsFiles tlsFiles;
    private @Nullable HttpClient open;
    private boolean closed;

    /**
     * Creates the client without opening a connection.
     *
     * @param deadline the time limit of a request
     * @param onTlsFilesChecked is called on a worker thread when the certificate files were replaced or cannot be used
     */
    PeerClient(
            Vertx vertx,
            HostResolver resolver,
            Peers settings,
            Duration deadline,
            Consumer<ReloadingTlsFiles.Result> onTlsFilesChecked) {
        this.vertx = vertx;
        this.resolver = resolver;
        this.settings = settings;
        this.deadline = deadline;
        this.onTlsFilesChecked = onTlsFilesChecked;
    }

    /** A peer's complete response, and the connection on which it came. */
    record Response(HttpConnection connection, int status, MultiMap headers, Buffer body) {
        /** Returns the ETag, which the next request names so that an unchanged report is not sent again. */
        Optional<String> tag() {
            return Optional.ofNullable(headers.get("ETag"));
        }
    }

    /**
     * Sends a GET request to a peer. A request without a complete response in time ends its connection: a peer that has
     * lost its power never closes it, and all later requests would wait for that one connection.
     *
     * @param within the time limit for getting a connection, and once more for the response
     * @return a future that fails when there is no complete response, or the certificates cannot be used
     */
    Future<Response> get(String url, Map<String, String> headers, Duration within) {
        RequestOptions request =
                VertxHttpClient.request(HttpMethod.GET, URI.create(url)).setConnectTimeout(within.toMillis());
        headers.forEach(request::putHeader);
        return current()
                .compose(via -> resolver.request(via, request))
                .compose(open -> open.send()
                        .compose(PeerClient::read)
                        .timeout(within.toMillis(), TimeUnit.MILLISECONDS)
                        .onFailure(unanswered -> open.connection().close()));
    }

    /** Says why a request failed, without the address that Netty appends to its messages. */
    static String why(Throwable failure) {
        return failure instanceof TimeoutException || failure instanceof ConnectTimeoutException
                ? "no answer in time"
                : VertxHttpClient.describe(failure).replaceFirst(": [^ /]*/[^ /]+:[0-9]+$", "");
    }

    private static Future<Response> read(HttpClientResponse response) {
        return VertxHttpClient.body(response, MAX)
                .compose(body -> body.length() < MAX
                        ? Future.succeededFuture(new Response(
                                response.request().connection(), response.statusCode(), response.headers(), body))
                        : Future.failedFuture("the response is too large"));
    }

    private Future<HttpClient> current() {
        return settings.caFile().isEmpty() && settings.credentials().isEmpty()
                ? Future.succeededFuture(client())
                : vertx.executeBlocking(this::withFiles, false);
    }

    private synchronized HttpClient withFiles() {
        ReloadingTlsFiles known = tlsFiles;
        if (known == null) {
            tlsFiles = new ReloadingTlsFiles(settings.credentials(), settings.caFile());
        } else {
            ReloadingTlsFiles.Result result = known.reload();
            if (result instanceof ReloadingTlsFiles.Result.Renewed) {
                retireClient();
            }
            onTlsFilesChecked.accept(result);
        }
        return client();
    }

    private synchronized HttpClient client() {
        if (closed) {
            throw new IllegalStateException("closed");
        }
        HttpClient client = open == null ? vertx.createHttpClient(options()) : open;
        open = client;
        return client;
    }

    private void retireClient() {
        HttpClient old = open;
        open = null;
        if (old != null) {
            vertx.setTimer(deadline.multipliedBy(2).toMillis(), late -> old.close());
        }
    }

    private HttpClientOptions options() {
        HttpClientOptions options = new HttpClientOptions()
                .setKeepAlive(true)
                .setMaxPoolSize(1)
                .setPoolCleanerPeriod(CLEANING_MILLIS)
                .setTrustOptions(SystemTrustManager.options(Optional.empty()))
                .setConnectTimeout((int) deadline.toMillis())
                .setKeepAliveTimeout((int) settings.interval().multipliedBy(3).toSeconds() + 1);
        ReloadingTlsFiles known = tlsFiles;
        if (known != null) {
            known.credentials().ifPresent(keys -> options.setKeyCertOptions(KeyCertOptions.wrap(keys)));
            known.cas().ifPresent(trust -> options.setTrustOptions(TrustOptions.wrap(trust)));
        }
        return options;
    }

    @Override
    public synchronized void close() {
        closed = true;
        HttpClient old = open;
        open = null;
        if (old != null) {
            old.close();
        }
    }
}
