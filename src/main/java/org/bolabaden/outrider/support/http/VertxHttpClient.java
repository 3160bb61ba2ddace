package org.bolabaden.outrider.support.http;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.RequestOptions;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.bolabaden.outrider.support.names.HostResolver;
import org.bolabaden.outrider.support.tls.SystemTrustManager;

/** Sends single HTTP requests, each on its own connection and within a deadline. */
public final class VertxHttpClient {
    // Deadlines are enforced on the event loop. This extra wait only matters if the loop is stuck.
    private static final Duration MARGIN = Duration.ofSeconds(2);

    private final Vertx vertx;
    private final HostResolver resolver;
    private final Duration deadline;
    private final int maxBodyBytes;

    /** An HTTP response: its status, its Retry-After header, and the beginning of its body. */
    public record Response(int status, Optional<String> retryAfter, String body) {}

    /**
     * Creates the client without connecting.
     *
     * @param deadline the time limit of each call
     * @param maxBodyBytes how many bytes of a body are read
     */
    public VertxHttpClient(Vertx vertx, Duration deadline, int maxBodyBytes) {
        this.vertx = vertx;
        this.resolver = HostResolver.forClients(vertx);
        this.deadline = deadline;
        this.maxBodyBytes = maxBodyBytes;
    }

    /** A request to which headers may be added. Redirects are not followed. */
    public static RequestOptions request(HttpMethod method, URI url) {
        return new RequestOptions()
                .setMethod(method)
                .setAbsoluteURI(url.toString())
                .setFollowRedirects(false)
                .putHeader("User-Agent", "outrider");
    }

    /**
     * Sends a request and waits for the response, whatever its status.
     *
     * @param body the request's body; "" for none
     * @throws IOException when no response comes in time
     * @throws InterruptedException when the thread is asked to stop
     */
    public Response call(RequestOptions request, String body) throws IOException, InterruptedException {
        return await(send(request, body, new HttpClientOptions()), deadline);
    }

    /**
     * Sends a request. The future fails if no response comes in time.
     *
     * @param tls the options that say which certificates to trust; without any, the host's roots count
     */
    public Future<Response> send(RequestOptions request, String body, HttpClientOptions tls) {
        int millis = (int) deadline.toMillis();
        // The connection's own limits end later, so that a silent server always fails by the deadline.
        int later = (int) deadline.plus(MARGIN).toMillis();
        if (Boolean.TRUE.equals(request.isSsl()) && !tls.isTrustAll() && tls.getTrustOptions() == null) {
            tls.setTrustOptions(SystemTrustManager.options(Optional.empty()));
        }
        HttpClient client = vertx.createHttpClient(tls.setKeepAlive(false)
                .setMaxHeaderSize(HttpExchange.MAX_HEADER_BYTES)
                .setConnectTimeout(later)
                .setIdleTimeout(later)
                .setIdleTimeoutUnit(TimeUnit.MILLISECONDS));
        Promise<Response> outcome = Promise.promise();
        // The whole call runs on one event loop. From another thread, the response could end before its handler is set.
        vertx.getOrCreateContext()
                .runOnContext(begin -> resolver.request(client, request)
                        .compose(open -> body.isEmpty() ? open.send() : open.send(Buffer.buffer(body)))
                        .compose(response -> body(response, maxBodyBytes)
                                .map(read -> new Response(
                                        response.statusCode(),
                                        Optional.ofNullable(response.getHeader("Retry-After")),
                                        read.toString(StandardCharsets.UTF_8))))
                        // A total timeout is needed too, because a server that sends byte by byte is never idle.
                        .timeout(millis, TimeUnit.MILLISECONDS)
                        .onComplete(done -> client.close())
                        .onComplete(outcome));
        return outcome.future();
    }

    /**
     * Reads at most the given number of bytes of a response's body. A longer body is cut off there, and its request is
     * reset.
     */
    public static Future<Buffer> body(HttpClientResponse response, int maxBodyBytes) {
        Promise<Buffer> whole = Promise.promise();
        Buffer body = Buffer.buffer();
        response.handler(part -> {
            body.appendBuffer(part, 0, Math.min(part.length(), maxBodyBytes - body.length()));
            if (body.length() >= maxBodyBytes) {
                whole.tryComplete(body);
                response.request().reset();
            }
        });
        response.exceptionHandler(whole::tryFail);
        response.endHandler(ended -> whole.tryComplete(body));
        return whole.future();
    }

    /**
     * Waits for a future that has its own deadline of the given length.
     *
     * @throws IOException when it fails, with a message for the operator
     * @throws InterruptedException when the thread is asked to stop
     */
    public static <T> T await(Future<T> response, Duration within) throws IOException, InterruptedException {
        try {
            return response.toCompletionStage()
                    .toCompletableFuture()
                    .get(within.plus(MARGIN).toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException stuck) {
            throw late(within, stuck);
        } catch (ExecutionException failed) {
            Throwable cause = failed.getCause() == null ? failed : failed.getCause();
            throw cause instanceof TimeoutException ? late(within, cause) : new IOException(describe(cause), cause);
        }
    }

    private static IOException late(Duration within, Throwable cause) {
        return new IOException("no answer within " + within.toSeconds() + " s", cause);
    }

    /** Returns the exception's message, or its class name if it has none. */
    public static String describe(Throwable failure) {
        String message = failure.getMessage();
        return message == null || message.isBlank() ? failure.getClass().getSimpleName() : message;
    }
}
