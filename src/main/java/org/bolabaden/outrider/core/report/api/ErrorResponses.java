package org.bolabaden.outrider.core.report.api;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.smallrye.mutiny.Uni;
import jakarta.ws.rs.WebApplicationException;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.core.health.drain.DrainRefusedException;
import org.bolabaden.outrider.core.report.api.access.TooManyWrongTokensException;
import org.bolabaden.outrider.core.report.api.json.StatusJson;
import org.jboss.logging.Logger;
import org.jboss.resteasy.reactive.server.ServerExceptionMapper;

/**
 * Turns every error into problem JSON (RFC 9457). The details of an internal error are logged, not sent to the client.
 */
public class ErrorResponses {
    private static final Logger LOG = Logger.getLogger(ErrorResponses.class);
    public static final String MEDIA_TYPE = "application/problem+json";

    @ServerExceptionMapper
    Response refused(WebApplicationException refused) {
        Response problem = problem(
                refused.getResponse().getStatus(),
                Optional.ofNullable(refused.getMessage()),
                refused.getCause() instanceof DrainRefusedException drain ? drain.consents() : List.of());
        // Keep the WWW-Authenticate header, which says what credentials are required and carries the nonce for peers.
        List<Object> challenges = refused.getResponse().getHeaders().get(HttpHeaders.WWW_AUTHENTICATE);
        if (challenges != null) {
            problem.getHeaders().put(HttpHeaders.WWW_AUTHENTICATE, challenges);
        }
        return problem;
    }

    /**
     * Delays the refusal without blocking a thread, so that a client that keeps guessing tokens gets one response a
     * second on each connection.
     */
    @ServerExceptionMapper
    Uni<Response> guessed(TooManyWrongTokensException guessed) {
        Uni<Response> response = Uni.createFrom().item(refused(guessed));
        return guessed.pause().isZero() ? response : response.onItem().delayIt().by(guessed.pause());
    }

    @ServerExceptionMapper
    Response failed(RuntimeException failed) {
        LOG.error("a request failed", failed);
        return problem(500, Optional.empty(), List.of());
    }

    /** Returns problem JSON for code that responds outside the REST layer. */
    public static String json(int status, String detail) {
        return JsonNodeFactory.instance
                .objectNode()
                .put("type", "about:blank")
                .put("title", title(status))
                .put("status", status)
                .put("detail", detail)
                .toString();
    }

    private static String title(int status) {
        return switch (status) {
            // Response.Status has no constant for 421.
            case 421 -> "Misdirected Request";
            default ->
                Optional.ofNullable(Response.Status.fromStatusCode(status))
                        .map(Response.Status::getReasonPhrase)
                        .orElse("Error");
        };
    }

    private static Response problem(int status, Optional<String> detail, List<String> consents) {
        String title = title(status);
        return Response.status(status)
                .type(MEDIA_TYPE)
                .entity(new StatusJson.Problem("about:blank", title, status, detail.orElse(title), consents))
                .build();
    }
}
