package org.bolabaden.outrider.features.fleet.discovery.hops;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.http.RequestOptions;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bolabaden.outrider.core.config.routes.HopHeaders;
import org.bolabaden.outrider.features.fleet.traefik.AcmeChallengeRelayRouters;
import org.bolabaden.outrider.support.http.VertxHttpClient;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.names.HostName;

/**
 * Answers a CA's HTTP-01 challenge on behalf of the node that ordered the certificate, since DNS may
 * lead the CA to any node.
 *
 * <p>Any client on the internet can reach the relay through Traefik. So it has a listener that serves nothing else,
 * asks only the nodes' edges, and passes on only a text that has the form of a response to that very challenge.
 */
public final class AcmeChallengeRelay implements AutoCloseable {
    private static final Pattern CHALLENGE =
            Pattern.compile(Pattern.quote(AcmeChallengeRelayRouters.PATH) + "([A-Za-z0-9_-]{16,128})");
    // In a challenge's response the token is followed by the SHA-256 of the account's key (RFC 8555, 8.1).
    private static final String THUMBPRINT = "\\.[A-Za-z0-9_-]{43}";
    private static final Duration DEADLINE = Duration.ofSeconds(3);
    private static final int MAX_RESPONSE = 512;
    // Limits concurrent challenge requests, since each holds a file descriptor. It is enough for three nodes that order
    // certificates for forty names, each validated from several places at once.
    private static final int MAX_REQUESTS = 1_000;
    private static final int IDLE_SECONDS = 10;
    // The relay listens ten ports above the API, because the very next port is usually that of api.agent_check.
    private static final int ABOVE_API = 10;
    private static final int LAST_PORT = 65_535;

    private final Vertx vertx;
    private final VertxHttpClient http;
    private final AtomicInteger openRequests = new AtomicInteger();
    private volatile List<URI> edges = List.of();
    private Optional<HttpServer> server = Optional.empty();

    /**
     * Creates the relay for HTTP-01 challenges, without listening yet. It answers public requests, so pass the Vert.x
     * of the HTTP interface and not the one that runs the health checks.
     */
    public AcmeChallengeRelay(Vertx vertx) {
        this.vertx = vertx;
        this.http = new VertxHttpClient(vertx, DEADLINE, MAX_RESPONSE);
    }

    /**
     * Answers challenges for these nodes from now on. The relay listens ten ports above the API, or at any free port if
     * that one is taken.
     *
     * @param nodes the nodes' edges for plain HTTP, including this node's
     * @return the relay's port
     */
    public synchronized int open(Endpoint api, List<URI> nodes) throws IOException, InterruptedException {
        edges = List.copyOf(nodes);
        if (server.isEmpty()) {
            server = Optional.of(VertxHttpClient.await(
                    listen(api.host(), Math.min(api.port() + ABOVE_API, LAST_PORT))
                            .recover(taken -> listen(api.host(), 0)),
                    DEADLINE));
        }
        return server.orElseThrow().actualPort();
    }

    private Future<HttpServer> listen(String host, int port) {
        return vertx.createHttpServer(
                        new HttpServerOptions().setIdleTimeout(IDLE_SECONDS).setHttp2ClearTextEnabled(false))
                .exceptionHandler(gone -> {})
                .requestHandler(this::answer)
                .listen(port, host);
    }

    private void answer(HttpServerRequest request) {
        Matcher challenge = CHALLENGE.matcher(String.valueOf(request.path()));
        String host = String.valueOf(request.getHeader("Host")).replaceFirst(":[0-9]+$", "");
        HttpServerResponse response = request.response().putHeader("Content-Type", "text/plain");
        if (AcmeChallengeRelayRouters.PING.equals(request.path())) {
            response.end();
        } else if (!challenge.matches() || !HostName.isValid(host)) {
            response.setStatusCode(404).end();
        } else if (openRequests.get() >= MAX_REQUESTS) {
            response.setStatusCode(503).putHeader("Retry-After", "3").end();
        } else {
            String token = challenge.group(1);
            // If no Traefik has the token, the containers are asked: one may order certificates itself, as mail servers
            // do.
            askAll(host, token, AcmeChallengeRelayRouters.OF_TRAEFIK)
                    .recover(notFound -> askAll(host, token, "container"))
                    .onSuccess(response::end)
                    .onFailure(notFound -> response.setStatusCode(404).end());
        }
    }

    /**
     * Asks all nodes at once for the response to an HTTP-01 challenge, and returns the first valid one, so that a dead
     * node causes no delay.
     */
    private Future<String> askAll(String host, String token, String responder) {
        Promise<String> first = Promise.promise();
        Future.join(edges.stream()
                        .map(edge -> ask(edge, host, token, responder).andThen(response -> {
                            if (response.succeeded() && response.result().matches(token + THUMBPRINT)) {
                                first.tryComplete(response.result());
                            }
                        }))
                        .toList())
                .onComplete(all -> first.tryFail("no node has it"));
        return first.future();
    }

    private Future<String> ask(URI edge, String host, String token, String responder) {
        RequestOptions request = VertxHttpClient.request(
                        HttpMethod.GET, edge.resolve(AcmeChallengeRelayRouters.PATH + token))
                .putHeader("Host", host)
                .putHeader(HopHeaders.HEADER, HopHeaders.LAST)
                // This is no node's hop secret, which a challenge does not need: it only makes the other two headers
                // count.
                .putHeader(HopHeaders.SECRET, HopHeaders.SECRET_PREFIX + "challenge")
                .putHeader(AcmeChallengeRelayRouters.HEADER, responder);
        openRequests.incrementAndGet();
        return http.send(request, "", new HttpClientOptions())
                .andThen(done -> openRequests.decrementAndGet())
                .map(response -> response.status() == 200 ? response.body().strip() : "");
    }

    @Override
    public synchronized void close() {
        server.ifPresent(HttpServer::close);
        server = Optional.empty();
    }
}
