package org.bolabaden.outrider.features.certificates.order;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bolabaden.outrider.features.fleet.traefik.AcmeChallengeReachability;
import org.bolabaden.outrider.features.fleet.traefik.AcmeChallengeRelayRouters;
import org.bolabaden.outrider.support.http.VertxHttpClient;
import org.bolabaden.outrider.support.names.Endpoint;

/**
 * Answers challenges of HTTP-01 for whichever node orders. The response is the token and the thumbprint of that node's
 * account, so no node has to know the token, or to ask another one. It proves nothing for any other account.
 *
 * <p>Any client can reach it through the proxy, so it is a separate listener that serves nothing else. While it has the
 * connections of an entry point that redirects every request ({@link AcmeChallengeReachability}), it sends that
 * redirection for all other requests. While it has those of an entry point that serves clients, it has each client ask
 * again after a pause. It never passes a request on, because Traefik would judge it by Outrider's address.
 */
final class Http01ChallengeServer implements AutoCloseable {
    private static final Pattern CHALLENGE =
            Pattern.compile(Pattern.quote(AcmeChallengeRelayRouters.PATH) + "([A-Za-z0-9_-]{16,128})");
    private static final Pattern HOST = Pattern.compile("[A-Za-z0-9._-]+|\\[[0-9A-Fa-f:.]+]");
    private static final Duration DEADLINE = Duration.ofSeconds(5);
    // Browsers follow twenty redirections, so they outlast forty seconds.
    private static final Duration PAUSE = Duration.ofSeconds(2);
    private static final int IDLE_SECONDS = 10;

    private final Vertx vertx;
    private volatile Map<String, String> thumbprints = Map.of();
    private volatile Optional<AcmeChallengeReachability.Redirect> redirect = Optional.empty();
    private volatile boolean defers;
    private Optional<Open> open = Optional.empty();

    private record Open(Endpoint at, HttpServer server) {}

    /** Creates the listener without opening a port. */
    Http01ChallengeServer(Vertx vertx) {
        this.vertx = vertx;
    }

    /**
     * Sets the names whose challenges are answered, each with the thumbprint of the ordering account, and the path by
     * which other requests may come.
     */
    void answerFor(Map<String, String> thumbprintsByName, AcmeChallengeReachability reachability) {
        redirect = reachability.redirectOfAll();
        // Traefik goes on sending clients for a moment after the order.
        defers = reachability.barrier() != AcmeChallengeReachability.Barrier.NONE;
        thumbprints = Map.copyOf(thumbprintsByName);
    }

    synchronized void listen(Endpoint at) throws IOException, InterruptedException {
        if (open.filter(present -> present.at().equals(at)).isEmpty()) {
            close();
            Future<HttpServer> listening = vertx.createHttpServer(
                            new HttpServerOptions().setIdleTimeout(IDLE_SECONDS).setHttp2ClearTextEnabled(false))
                    .exceptionHandler(gone -> {})
                    .requestHandler(this::respond)
                    .listen(at.port(), at.host());
            open = Optional.of(new Open(at, VertxHttpClient.await(listening, DEADLINE)));
        }
    }

    private void respond(HttpServerRequest request) {
        Matcher challenge = CHALLENGE.matcher(String.valueOf(request.path()));
        String host = Objects.requireNonNullElse(request.getHeader("Host"), "").replaceFirst("\\.?(:[0-9]+)?$", "");
        String thumbprint = thumbprints.get(host.toLowerCase(Locale.ROOT));
        HttpServerResponse response =
                request.response().putHeader("Content-Type", "text/plain").putHeader("Cache-Control", "no-store");
        if (thumbprint != null && challenge.matches()) {
            response.end(challenge.group(1) + "." + thumbprint);
        } else if (defers && !String.valueOf(request.path()).contains(AcmeChallengeRelayRouters.PATH)) {
            vertx.setTimer(PAUSE.toMillis(), _ -> askAgain(request));
        } else {
            redirect.filter(to -> !to.scheme().equals(request.getHeader("X-Forwarded-Proto"))
                            && HOST.matcher(host).matches())
                    .ifPresentOrElse(
                            to -> redirect(request, host, to),
                            () -> response.setStatusCode(404).end());
        }
    }

    /**
     * Answers as Traefik does, and ends the connection, so that the client's next request is Traefik's again after the
     * order.
     */
    private static void redirect(HttpServerRequest request, String host, AcmeChallengeReachability.Redirect to) {
        boolean get = HttpMethod.GET.equals(request.method());
        int permanent = get ? 301 : 308;
        int temporary = get ? 302 : 307;
        request.response()
                .setStatusCode(to.permanent() ? permanent : temporary)
                .putHeader("Location", to.scheme() + "://" + host + to.port() + target(request))
                .putHeader("Connection", "close")
                .end();
    }

    /** Has the client repeat the request on a new connection, which Traefik serves once the CA has decided. */
    private static void askAgain(HttpServerRequest request) {
        String target = target(request);
        // A client would read a path that begins with two slashes as another host.
        String same = target.startsWith("//") || target.startsWith("/\\") ? "/." + target : target;
        if (!request.response().closed()) {
            request.response()
                    .setStatusCode(307)
                    .putHeader("Location", same)
                    .putHeader("Connection", "close")
                    .end();
        }
    }

    private static String target(HttpServerRequest request) {
        String target = request.uri().replaceFirst("^[a-zA-Z]+://[^/?]*", "");
        return target.startsWith("/") ? target : "/";
    }

    @Override
    public synchronized void close() {
        open.ifPresent(present -> present.server().close());
        open = Optional.empty();
    }
}
