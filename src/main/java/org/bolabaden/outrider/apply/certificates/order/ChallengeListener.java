package org.bolabaden.outrider.apply.certificates.order;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bolabaden.outrider.fleet.traefik.ChallengeRouters;
import org.bolabaden.outrider.support.http.HttpCaller;
import org.bolabaden.outrider.support.names.Endpoint;

/**
 * Answers challenges of HTTP-01 for whichever node orders. The answer is the token and the thumbprint of that node's
 * account, so no node has to know the token, or to ask another one. It proves nothing for any other account.
 *
 * <p>Any client can reach it through the proxy, so it is a separate listener that serves nothing else.
 */
final class ChallengeListener implements AutoCloseable {
    private static final Pattern CHALLENGE =
            Pattern.compile(Pattern.quote(ChallengeRouters.PATH) + "([A-Za-z0-9_-]{16,128})");
    private static final Duration DEADLINE = Duration.ofSeconds(5);
    private static final int IDLE_SECONDS = 10;

    private final Vertx vertx;
    private volatile Map<String, String> thumbprints = Map.of();
    private Optional<Open> open = Optional.empty();

    private record Open(Endpoint at, HttpServer server) {}

    /** Creates the listener without opening a port. */
    ChallengeListener(Vertx visitors) {
        this.vertx = visitors;
    }

    /** Sets the names whose challenges are answered, each with the thumbprint of the ordering account. */
    void answerFor(Map<String, String> thumbprintsByName) {
        thumbprints = Map.copyOf(thumbprintsByName);
    }

    synchronized void listen(Endpoint at) throws IOException, InterruptedException {
        if (open.filter(present -> present.at().equals(at)).isEmpty()) {
            close();
            Future<HttpServer> listening = vertx.createHttpServer(
                            new HttpServerOptions().setIdleTimeout(IDLE_SECONDS).setHttp2ClearTextEnabled(false))
                    .exceptionHandler(gone -> {})
                    .requestHandler(this::answer)
                    .listen(at.port(), at.host());
            open = Optional.of(new Open(at, HttpCaller.await(listening, DEADLINE)));
        }
    }

    private void answer(HttpServerRequest request) {
        Matcher challenge = CHALLENGE.matcher(String.valueOf(request.path()));
        String host = String.valueOf(request.getHeader("Host")).replaceFirst("\\.?(:[0-9]+)?$", "");
        String thumbprint = thumbprints.get(host.toLowerCase(Locale.ROOT));
        HttpServerResponse response =
                request.response().putHeader("Content-Type", "text/plain").putHeader("Cache-Control", "no-store");
        if (thumbprint != null && challenge.matches()) {
            response.end(challenge.group(1) + "." + thumbprint);
        } else {
            response.setStatusCode(404).end();
        }
    }

    @Override
    public synchronized void close() {
        open.ifPresent(present -> present.server().close());
        open = Optional.empty();
    }
}
