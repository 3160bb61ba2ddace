package org.bolabaden.outrider.api;

import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.context.ApplicationScoped;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.bolabaden.outrider.peers.proof.Seal;
import org.bolabaden.outrider.registry.NodeSettings;
import org.bolabaden.outrider.stages.Stages;
import org.jspecify.annotations.Nullable;

/**
 * Who may read the page, the API and the metrics: everybody, or with {@code api.read_token_file} whoever has its token or that
 * of {@code api.token_file}. Health is everybody's in any case; what peers ask for, and what changes something, has guards of
 * its own.
 *
 * <p>On the event loop, where nothing is read from a disk: who is right is compared with what was read within the last second,
 * and before anybody is refused a worker reads the files anew.
 */
@ApplicationScoped
class ReadAccess {
    private static final long FRESH_NANOS = 1_000_000_000;
    private static final Set<HttpMethod> CHANGES =
            Set.of(HttpMethod.PUT, HttpMethod.POST, HttpMethod.DELETE, HttpMethod.PATCH);

    private final Vertx vertx;
    private final Stages stages;
    private final TokenCheck tokens;
    private final ConnectionLimit connections;
    private Known known = new Known(List.of(), List.of(), Optional.empty(), 0);
    private @Nullable Future<Known> reading;

    /**
     * What was read last.
     *
     * @param unreadable why one of the files could not be read
     */
    private record Known(List<Path> files, List<BearerToken> tokens, Optional<IOException> unreadable, long atNanos) {
        boolean accepts(String authorization) {
            return tokens.stream().anyMatch(token -> token.isInLogin(authorization));
        }

        boolean isFresh(List<Path> now) {
            return files.equals(now) && !files.isEmpty() && System.nanoTime() - atNanos < FRESH_NANOS;
        }
    }

    /** What somebody is told who may not read. */
    record Refusal(int status, String detail) {}

    ReadAccess(Vertx vertx, Stages stages, TokenCheck tokens, ConnectionLimit connections) {
        this.vertx = vertx;
        this.stages = stages;
        this.tokens = tokens;
        this.connections = connections;
    }

    /** Decides whether a request may go on. On its event loop. */
    void decide(RoutingContext context, Runnable allowed, Consumer<Refusal> refused) {
        HttpServerRequest request = context.request();
        NodeSettings.Api api = stages.settings().api();
        if (api.readTokenFile().isEmpty() || Callers.isOperator(request) || hasGuard(context)) {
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
                Known now = read.result();
                if (now != null && now.accepts(authorization)) {
                    accept(request, allowed);
                } else {
                    refuse(request, Optional.ofNullable(now).flatMap(Known::unreadable), refused);
                }
            });
        }
    }

    /** By its path as it came and as it is routed, so that no other one can be written like it. */
    private static boolean hasGuard(RoutingContext context) {
        HttpServerRequest request = context.request();
        boolean change = CHANGES.contains(request.method());
        return Stream.of(context.normalizedPath(), String.valueOf(request.path()))
                .allMatch(path -> change
                        ? path.startsWith("/api/v1/drains/")
                                || path.startsWith("/api/v1/primaries/")
                                || path.equals("/api/v1/certificates/renewals")
                                || path.equals("/api/v1/reload")
                        : path.equals(PeersResource.LOCAL) || path.startsWith(Seal.PATH) || path.equals(Seal.REGISTRY));
    }

    private void accept(HttpServerRequest request, Runnable allowed) {
        connections.proven(request);
        allowed.run();
    }

    private void refuse(HttpServerRequest request, Optional<IOException> unreadable, Consumer<Refusal> refused) {
        if (unreadable.isPresent()) {
            tokens.unreadable(unreadable.get());
            refused.accept(new Refusal(
                    403, "the sidecar cannot read a token file of api:, so nobody may read this: look at its log"));
        } else if (tokens.isOneTooMany(request)) {
            // Who guesses on has an answer a second on each connection, and nobody waits for him.
            vertx.setTimer(
                    TooManyWrongTokensException.PAUSE.toMillis(),
                    later -> refused.accept(new Refusal(
                            TooManyWrongTokensException.STATUS,
                            TooManyWrongTokensException.words(Callers.address(request)))));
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

    private synchronized Optional<Known> known(List<Path> files) {
        return Optional.of(known).filter(last -> last.isFresh(files));
    }

    /** On a worker; one at a time, however many ask. */
    private synchronized Future<Known> read(List<Path> files) {
        Future<Known> under = reading;
        if (under == null) {
            under = vertx.executeBlocking(() -> readNow(files), false);
            reading = under;
            under.onComplete(this::keep);
        }
        return under;
    }

    private synchronized void keep(AsyncResult<Known> read) {
        reading = null;
        if (read.succeeded()) {
            known = read.result();
        }
    }

    private static Known readNow(List<Path> files) {
        List<BearerToken> read = new ArrayList<>();
        Optional<IOException> unreadable = Optional.empty();
        for (Path file : files) {
            try {
                read.add(TokenCheck.read(file));
            } catch (IOException failed) {
                unreadable = Optional.of(failed);
            }
        }
        return new Known(files, List.copyOf(read), unreadable, System.nanoTime());
    }
}
