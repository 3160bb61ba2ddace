package org.bolabaden.outrider.core.report.api.access;

import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.ForbiddenException;
import jakarta.ws.rs.NotAuthorizedException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.bolabaden.outrider.core.report.api.connections.ConnectionTimeouts;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.EventLog;
import org.bolabaden.outrider.support.secret.SecretFile;

/**
 * Checks a request's token. A correct token is always accepted, however many wrong ones came from its address, because
 * the operator or a peer may share that address with other clients.
 */
@ApplicationScoped
public class TokenCheck {
    private static final Duration REPORT_AGAIN = Duration.ofMinutes(1);
    private static final int MAX_TOKEN = 4_096;

    private final EventLog eventLog;
    private final ConnectionTimeouts connections;
    private final WrongTokenRateLimit attempts = new WrongTokenRateLimit();
    private Instant unreadableReportedAt = Instant.EPOCH;

    TokenCheck(EventLog eventLog, ConnectionTimeouts connections) {
        this.eventLog = eventLog;
        this.connections = connections;
    }

    /**
     * Returns normally if the request has the file's token as its {@code Authorization: Bearer}. It reads the file, so
     * call it on a worker thread.
     *
     * @param unreadableMeans the message for the client if the file cannot be read
     * @param remedy the message that says what to send instead
     * @throws NotAuthorizedException when the token is missing or wrong
     * @throws TooManyWrongTokensException when the token is wrong, and too many wrong ones came before
     * @throws ForbiddenException when the file cannot be read
     */
    public void require(Path file, HttpServerRequest request, String unreadableMeans, String remedy) {
        BearerToken token;
        try {
            token = read(file);
        } catch (IOException unreadable) {
            // The file's name and fault go only to the operator's log, not to the client.
            unreadable(unreadable);
            throw new ForbiddenException(unreadableMeans);
        }
        String presented = request.getHeader("Authorization");
        if (token.isIn(presented)) {
            connections.proven(request);
            return;
        }
        // Only a wrong bearer token counts as a guess, not a missing one or a browser that keeps sending its login.
        if (BearerToken.isBearer(presented) && isOneTooMany(request)) {
            // Refuse a GET without the usual delay for wrong tokens: only a few GETs are answered at once, so the delay
            // would hold up other clients.
            throw new TooManyWrongTokensException(
                    CallerResolver.address(request), request.method().equals(HttpMethod.GET));
        }
        throw new NotAuthorizedException(remedy, "Bearer");
    }

    /** Reads the token from the file. This call blocks. */
    static BearerToken read(Path file) throws IOException {
        return BearerToken.of(SecretFile.line(file, MAX_TOKEN));
    }

    /** Counts a wrong token, and returns whether its address had already sent too many. */
    public boolean isOneTooMany(HttpServerRequest request) {
        String caller = CallerResolver.address(request);
        Instant now = Instant.now();
        if (attempts.isExhausted(caller, now)) {
            return true;
        }
        if (attempts.failed(caller, now)) {
            eventLog.emit(Event.warn("authentication_throttled")
                    .reason(caller + " sent " + WrongTokenRateLimit.AT_ONCE
                            + " wrong tokens within a minute; the right one is still accepted"));
        }
        return false;
    }

    /** Emits an event that a token file cannot be read, at most once a minute. */
    public synchronized void unreadable(IOException why) {
        Instant now = Instant.now();
        if (now.isAfter(unreadableReportedAt.plus(REPORT_AGAIN))) {
            unreadableReportedAt = now;
            eventLog.emit(Event.warn("token_unreadable").reason(String.valueOf(why.getMessage())));
        }
    }
}
