package org.bolabaden.outrider.core.report.api.access;

import io.vertx.core.http.HttpServerRequest;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.ForbiddenException;
import jakarta.ws.rs.NotAuthorizedException;
import java.nio.file.Path;
import java.util.Optional;
import org.bolabaden.outrider.core.config.running.RunningConfiguration;

/**
 * Decides who may make changes. The operator on the command socket always may. If a token is configured, any client
 * that presents it may. Without a token, only root and the sidecar's user may, directly from this machine, and of web
 * pages only the sidecar's own.
 */
@ApplicationScoped
public class WriteAccess {
    private final RunningConfiguration configuration;
    private final TokenCheck tokens;
    private final CallerResolver callers;

    WriteAccess(RunningConfiguration configuration, TokenCheck tokens, CallerResolver callers) {
        this.configuration = configuration;
        this.tokens = tokens;
        this.callers = callers;
    }

    /**
     * Returns normally if the request may make a change. Call it on a worker thread.
     *
     * @throws NotAuthorizedException without the right token, where one is configured
     * @throws TooManyWrongTokensException when the caller presented too many wrong ones
     * @throws ForbiddenException when no token is configured and the request comes from elsewhere
     */
    public void require(HttpServerRequest request) {
        if (CallerResolver.isOperator(request)) {
            return;
        }
        Optional<Path> file = configuration.settings().api().tokenFile();
        if (file.isPresent()) {
            tokens.require(
                    file.get(),
                    request,
                    "the sidecar cannot read api.token_file, so it refuses every change: look at its log",
                    "a change needs a token: send 'Authorization: Bearer TOKEN' with the one in api.token_file");
        } else if (configuration.settings().api().hosts().isEmpty()) {
            requireInPerson(request);
        } else {
            // A reverse proxy that runs as root and adds no header looks like the operator.
            throw new ForbiddenException("with api.hosts and without a token only the commands on this node may change"
                    + " something: set api.token_file");
        }
    }

    private void requireInPerson(HttpServerRequest request) {
        switch (callers.of(request)) {
            case Caller.Operator() -> {}
            case Caller.InPerson() -> requireOwnPage(request);
            case Caller.Stranger(String evidence) ->
                throw new ForbiddenException("without a token only root and Outrider's user may change something,"
                        + " and not through a proxy (" + evidence + "): set api.token_file");
            case Caller.Elsewhere() ->
                throw new ForbiddenException(
                        "without a token only this machine may change something: set api.token_file");
        }
    }

    /**
     * Refuses foreign web pages by their Origin header: a page must not control the sidecar of the machine whose
     * browser shows it.
     */
    private static void requireOwnPage(HttpServerRequest request) {
        String origin = request.getHeader("Origin");
        if (origin != null && !SameOriginCheck.is(origin, request.scheme(), request.getHeader("Host"))) {
            throw new ForbiddenException(
                    "without a token a browser may make changes only from the sidecar's own status page,"
                            + " opened on this machine as 127.0.0.1 or localhost: set api.token_file");
        }
    }
}
