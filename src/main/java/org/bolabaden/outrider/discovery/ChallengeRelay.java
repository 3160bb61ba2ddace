package org.bolabaden.outrider.discovery;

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
import org.bolabaden.outrider.http.HttpCaller;
import org.bolabaden.outrider.registry.Endpoint;
import org.bolabaden.outrider.registry.Hops;
import org.bolabaden.outrider.registry.HostName;
import org.bolabaden.outrider.traefik.ChallengeRouters;

/**
 * Answers an authority's HTTP-01 challenge for whichever node has asked for the certificate: DNS leads the authority to any of them.
 *
 * <p>Everybody can reach it through Traefik. So it has a listener of its own, on which there is nothing else, asks the nodes' edges
 * alone, and hands on nothing but what has the form of an answer to that very challenge.
 */
final class ChallengeRelay implements AutoCloseable {
    private static final Pattern CHALLENGE =
            Pattern.compile(Pattern.quote(ChallengeRouters.PATH) + "([A-Za-z0-9_-]{16,128})");
    // RFC 8555, 8.1: behind the token stands the SHA-256 of the account's key.
    private static final String THUMBPRINT = "\\.[A-Za-z0-9_-]{43}";
    private static final Duration DEADLINE = Duration.ofSeconds(3);
    private static final int LONGEST_ANSWER = 512;
    // Forty names of three nodes, each asked from several places at once. Each question holds a descriptor.
    private static final int MOST_QUESTIONS = 1_000;
    private static final int IDLE_SECONDS = 10;
    // The next one is usually that of api.agent_check.
    private static final int ABOVE_API = 10;
    private static final int LAST_PORT = 65_535;

    private final Vertx vertx;
    private final HttpCaller caller;
    private final AtomicInteger questions = new AtomicInteger();
    private volatile List<URI> edges = List.of();
    private Optional<HttpServer> server = Optional.empty();

    /** Listens nowhere yet. It is for the loop of those who look, not of those who decide. */
    ChallengeRelay(Vertx vertx) {
        this.vertx = vertx;
        this.caller = new HttpCaller(vertx, DEADLINE, LONGEST_ANSWER);
    }

    /**
     * Answers for these nodes from now on, ten ports above the API's, or at any other if that is taken.
     *
     * @param nodes their edges for plain HTTP, this node's too
     * @return its port
     */
    synchronized int open(Endpoint api, List<URI> nodes) throws IOException, InterruptedException {
        edges = List.copyOf(nodes);
        if (server.isEmpty()) {
            server = Optional.of(HttpCaller.await(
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
        if (ChallengeRouters.PING.equals(request.path())) {
            response.end();
        } else if (!challenge.matches() || !HostName.isValid(host)) {
            response.setStatusCode(404).end();
        } else if (questions.get() >= MOST_QUESTIONS) {
            response.setStatusCode(503).putHeader("Retry-After", "3").end();
        } else {
            String token = challenge.group(1);
            // A container may ask for certificates itself, as mail servers do.
            askAll(host, token, ChallengeRouters.OF_TRAEFIK)
                    .recover(nobody -> askAll(host, token, "container"))
                    .onSuccess(response::end)
                    .onFailure(nobody -> response.setStatusCode(404).end());
        }
    }

    /** The first answer that is one: a dead node holds nobody up. */
    private Future<String> askAll(String host, String token, String whose) {
        Promise<String> first = Promise.promise();
        Future.join(edges.stream()
                        .map(edge -> ask(edge, host, token, whose).andThen(answer -> {
                            if (answer.succeeded() && answer.result().matches(token + THUMBPRINT)) {
                                first.tryComplete(answer.result());
                            }
                        }))
                        .toList())
                .onComplete(all -> first.tryFail("no node has it"));
        return first.future();
    }

    private Future<String> ask(URI edge, String host, String token, String whose) {
        RequestOptions request = HttpCaller.request(HttpMethod.GET, edge.resolve(ChallengeRouters.PATH + token))
                .putHeader("Host", host)
                .putHeader(Hops.HEADER, Hops.LAST)
                .putHeader(ChallengeRouters.HEADER, whose);
        questions.incrementAndGet();
        return caller.send(request, "", new HttpClientOptions())
                .andThen(done -> questions.decrementAndGet())
                .map(answer -> answer.status() == 200 ? answer.body().strip() : "");
    }

    @Override
    public synchronized void close() {
        server.ifPresent(HttpServer::close);
        server = Optional.empty();
    }
}
