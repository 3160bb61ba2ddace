package org.bolabaden.outrider.core.report.api.access;

import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.context.ApplicationScoped;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.running.RunningConfiguration;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.report.api.connections.ConnectionTimeouts;
import org.bolabaden.outrider.support.http.PeerRoutes;
import org.bolabaden.outrider.support.time.Deadline;
import org.jspecify.annotations.Nullable;

/**
 * Decides who may read the page, the API and the metrics. That is everybody, unless {@code api.read_token_file} is set;
 * then a client needs its token or that of {@code api.token_file}. The health routes are always open, and the routes
 * for peers and for changes have their own checks.
 *
 * <p>This class runs on the event loop, which must not read from disk. A token is compared with those read within the
 * last second, and a worker reads the files again before any token is refused.
 */
@ApplicationScoped
public class ReadAccess {
    private static final Duration FRESH = Duration.ofSeconds(1);
    private static final Set<HttpMethod> CHANGES =
            Set.of(HttpMethod.PUT, HttpMethod.POST, HttpMethod.DELETE, HttpMethod.PATCH);

    private final Vertx vertx;
    private final RunningConfiguration configuration;
    private final TokenCheck tokens;
    private final ConnectionTimeouts connections;
    private CachedTokens known = new CachedTokens(List.of(), List.of(), Optional.empty(), Deadline.now());
    private @Nullable Future<CachedTokens> reading;

    /**
     * The tokens as they were last read.
     *
     * @param unreadable why one of the files could not be read
     */
    private record CachedTokens(
            List<Path> files, List<BearerToken> tokens, Optional<IOException> unreadable, Deadline stale) {
        boolean accepts(String authorization) {
            return tokens.stream().anyMatch(token -> token.isInLogin(authorization));
        }

        boolean isFresh(List<Path> now) {
            return files.equals(now) && !files.isEmpty() && !stale.hasPassed();
        }
    }

    /** The status and message for a client that may not read. */
    public record Refusal(int status, String detail) {}

    ReadAccess(Vertx vertx, RunningConfiguration configuration, TokenCheck tokens, ConnectionTimeouts connections) {
        this.vertx = vertx;
        this.configuration = configuration;
        this.tokens = tokens;
        this.connections = connections;
    }

    /** Decides whether a request may continue. Call it on the request's event loop. */
    public void decide(RoutingContext context, Runnable allowed, Consumer<Refusal> refused) {
        HttpServerRequest request = context.request();
        NodeSettings.Api api = configuration.settings().api();
        if (api.readTokenFile().isEmpty() || CallerResolver.isOperator(request) || hasOwnAccessControl(context)) {
            allowed.run();
            return;
        }
        List<Path> files = Stream.of(api.readTokenFile(), api.tokenFile())
                .flatMap(Optional::stream)
                .toList();
        String authorization = request.getHeader("Authorization");
        if (authorization == null) {
            refused.accept(missing());
        } else if (known(files).filter(last -> last.accepts(authorization)).isPresent()) {
            accept(request, allowed);
        } else {
            read(files).onComplete(read -> {
                CachedTokens now = read.result();
                if (now != null && now.accepts(authorization)) {
                    accept(request, allowed);
                } else {
                    refuse(request, Optional.ofNullable(now).flatMap(CachedTokens::unreadable), refused);
                }
            });
        }
    }

    /**
     * Returns whether the route has its own access check. Both the raw and the normalised path must match, so that no
     * other route can be disguised as one.
     */
    private boolean hasOwnAccessControl(RoutingContext context) {
        HttpServerRequest request = context.request();
        NodeSettings settings = configuration.settings();
        boolean knowsPeers = settings.peers().tokenFile().isPresent()
                || settings.api().tls().flatMap(NodeSettings.ApiTls::clientCa).isPresent();
        boolean change = CHANGES.contains(request.method());
        return Stream.of(context.normalizedPath(), String.valueOf(request.path()))
                .allMatch(path -> change
                        ? path.startsWith("/api/v1/drains/")
                                || path.startsWith("/api/v1/primaries/")
                                || path.startsWith("/api/v1/gone/")
                                || path.startsWith("/api/v1/copies/")
                                || path.equals("/api/v1/redeploys")
                                || path.startsWith("/api/v1/redeploys/")
                                || path.equals("/api/v1/certificates/renewals")
                                || path.equals("/api/v1/reload")
                        : (knowsPeers && path.equals(PeerRoutes.REPORT))
                                || path.startsWith(PeerRoutes.CERTIFICATES)
                                || path.equals(PeerRoutes.REGISTRY));
    }

    private void accept(HttpServerRequest request, Runnable allowed) {
        connections.proven(request);
        allowed.run();
    }

    private void refuse(HttpServerRequest request, Optional<IOException> unreadable, Consumer<Refusal> refused) {
        if (unreadable.isPresent()) {
            tokens.unreadable(unreadable.get());
            refused.accept(new Refusal(
                    403,
                    "the sidecar cannot read a token file set under 'api:', so it refuses this request:"
                            + " look at its log"));
        } else if (tokens.isOneTooMany(request)) {
            // The refusal is delayed by a timer, so that a guessing client gets one response a second on each
            // connection
            // and blocks no thread.
            vertx.setTimer(
                    TooManyWrongTokensException.PAUSE.toMillis(),
                    later -> refused.accept(new Refusal(
                            TooManyWrongTokensException.STATUS,
                            TooManyWrongTokensException.words(CallerResolver.address(request)))));
        } else {
            refused.accept(missing());
        }
    }

    private static Refusal missing() {
        return new Refusal(
                401,
                "log in to read this: with any user name, and the token in api.read_token_file as the password; or"
                        + " send 'Authorization: Bearer TOKEN'");
    }

    private synchronized Optional<CachedTokens> known(List<Path> files) {
        return Optional.of(known).filter(last -> last.isFresh(files));
    }

    /** Reads the token files on a worker thread. Concurrent requests share one read. */
    private synchronized Future<CachedTokens> read(List<Path> files) {
        Future<CachedTokens> under = reading;
        if (under == null) {
            under = vertx.executeBlocking(() -> readNow(files), false);
            reading = under;
            under.onComplete(this::keep);
        }
        return under;
    }

    private synchronized void keep(AsyncResult<CachedTokens> read) {
        reading = null;
        if (read.succeeded()) {
            known = read.result();
        }
    }

    private static CachedTokens readNow(List<Path> files) {
        List<BearerToken> read = new ArrayList<>();
        Optional<IOException> unreadable = Optional.empty();
        for (Path file : files) {
            try {
                read.add(TokenCheck.read(file));
            } catch (IOException failed) {
                unreadable = Optional.of(failed);
            }
        }
        return new CachedTokens(files, List.copyOf(read), unreadable, Deadline.after(FRESH));
    }
}
