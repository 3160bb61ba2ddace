package org.bolabaden.outrider.peers;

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
import java.net.InetAddress;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.bolabaden.outrider.http.HttpCaller;
import org.bolabaden.outrider.names.HostResolver;
import org.bolabaden.outrider.registry.NodeSettings.Peers;
import org.bolabaden.outrider.tls.ReloadingTlsFiles;
import org.jspecify.annotations.Nullable;

/**
 * The client that peers are asked with. Certificates are read again when their files change, and counted on from the next
 * question on: connections that were made with the old ones are left to end what they are at.
 */
final class PeerClient implements AutoCloseable {
    private static final int LARGEST = 4 * 1024 * 1024;

    private final Vertx vertx;
    private final HostResolver names;
    private final Peers how;
    private final Duration deadline;
    private final Consumer<ReloadingTlsFiles.Look> looked;
    private @Nullable ReloadingTlsFiles files;
    private @Nullable HttpClient open;
    private boolean closed;

    /**
     * Opens nothing yet.
     *
     * @param deadline of a question
     * @param looked is told when the files were exchanged, or cannot be used; on a worker thread
     */
    PeerClient(Vertx vertx, HostResolver names, Peers how, Duration deadline, Consumer<ReloadingTlsFiles.Look> looked) {
        this.vertx = vertx;
        this.names = names;
        this.how = how;
        this.deadline = deadline;
        this.looked = looked;
    }

    /** An answer, all of it, and the connection that it came by. */
    record Answer(HttpConnection connection, int status, MultiMap headers, Buffer body) {
        /** What the next question may name, so that the same is not sent again. */
        Optional<String> tag() {
            return Optional.ofNullable(headers.get("ETag"));
        }
    }

    /**
     * Asks for it.
     *
     * @param hungUp is told when the connection ends, which may be long after the answer
     * @return fails when there is no whole answer, or the certificates cannot be used
     */
    Future<Answer> get(String url, Map<String, String> headers, Runnable hungUp) {
        RequestOptions request = HttpCaller.request(HttpMethod.GET, URI.create(url));
        headers.forEach(request::putHeader);
        return current()
                .compose(via -> names.resolve(request).compose(via::request))
                .compose(open -> {
                    open.connection().closeHandler(closed -> hungUp.run());
                    return open.send().compose(PeerClient::read);
                });
    }

    /** The addresses that the host of that URL stands for. */
    Future<List<InetAddress>> addresses(URI url) {
        // As it is taken from there for the request: URI knows no host with an underscore.
        String host = new RequestOptions().setAbsoluteURI(url.toString()).getHost();
        return names.of(HostResolver.withoutBrackets(host));
    }

    private static Future<Answer> read(HttpClientResponse response) {
        return HttpCaller.body(response, LARGEST)
                .compose(body -> body.length() < LARGEST
                        ? Future.succeededFuture(new Answer(
                                response.request().connection(), response.statusCode(), response.headers(), body))
                        : Future.failedFuture("answers without end"));
    }

    private Future<HttpClient> current() {
        return how.caFile().isEmpty() && how.credentials().isEmpty()
                ? Future.succeededFuture(client())
                : vertx.executeBlocking(this::withFiles, false);
    }

    private synchronized HttpClient withFiles() {
        ReloadingTlsFiles known = files;
        if (known == null) {
            files = new ReloadingTlsFiles(how.credentials(), how.caFile());
        } else {
            ReloadingTlsFiles.Look look = known.look();
            if (look instanceof ReloadingTlsFiles.Look.Renewed) {
                leave();
            }
            looked.accept(look);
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

    private void leave() {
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
                .setConnectTimeout((int) deadline.toMillis())
                .setKeepAliveTimeout((int) how.interval().multipliedBy(3).toSeconds() + 1);
        ReloadingTlsFiles known = files;
        if (known != null) {
            known.credentials().ifPresent(keys -> options.setKeyCertOptions(KeyCertOptions.wrap(keys)));
            known.authorities().ifPresent(trust -> options.setTrustOptions(TrustOptions.wrap(trust)));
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
