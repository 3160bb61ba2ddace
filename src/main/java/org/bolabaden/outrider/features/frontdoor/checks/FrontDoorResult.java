package org.bolabaden.outrider.features.frontdoor.checks;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.bolabaden.outrider.core.config.routes.HopHeaders;
import org.bolabaden.outrider.support.events.Cause;

/**
 * What a {@link FrontDoorProbe} got, and what that shows. Pure.
 *
 * @param status 0 without an HTTP response
 * @param text continues a sentence whose subject is the request. It has none of the response's text, since an error
 *     page may show the application's secrets, and these words go into messages.
 * @param followed the requests with which redirects were followed; the last one has got this response
 */
record FrontDoorResult(Kind kind, int status, String text, List<FrontDoorProbe> followed) {
    /** The status of a server that knows no GET. It is no sign of a fault. */
    static final int NOT_IMPLEMENTED = 501;

    private static final Pattern MARKUP = Pattern.compile("(?is)<(style|script)\\b.*?(?:</\\1>|$)|<[^>]*(?:>|$)");
    private static final Pattern WANTS_TLS = Pattern.compile("(?i)\\b(?:https(?!:)|ssl|tls)\\b");

    enum Kind {
        /** The application has answered, or access control in its place. */
        ANSWERED,
        /** No request was sent, as when the application may sleep. */
        NOT_SENT,
        /** No client can use this response: it is an error of the proxy's own, or a redirect to itself. */
        FAILED,
        /** The application has refused this request, and may serve others. */
        UNCLEAR,
        /** Outrider cannot read the response, or shares no key exchange with the server. Clients may be served. */
        UNREADABLE,
        /** The connection was taken, and no response came in time. */
        SILENT,
        /** The connection was taken and closed, as by a server that expects another protocol. */
        CLOSED,
        REFUSED,
        UNREACHABLE
    }

    FrontDoorResult(Kind kind, int status, String text) {
        this(kind, status, text, List.of());
    }

    static FrontDoorResult without(Kind kind, String text) {
        return new FrontDoorResult(kind, 0, text);
    }

    /** Judges an HTTP response by its status, its headers and the start of its body. */
    static FrontDoorResult of(
            FrontDoorProbe probe, int status, Function<String, Optional<String>> header, String body) {
        // A page that sets a cookie may well send its client back to itself, once.
        if (status / 100 == 3
                && header.apply("Location").filter(probe::isAt).isPresent()
                && header.apply("Set-Cookie").isEmpty()) {
            return new FrontDoorResult(Kind.FAILED, status, "is answered with " + status + ", a redirect to itself");
        }
        String text =
                MARKUP.matcher(body).replaceAll(" ").replaceAll("\\s+", " ").strip();
        // Traefik's own 500 has neither header, whether a middleware or the connection to the server has failed.
        boolean bare =
                header.apply("Server").isEmpty() && header.apply("Content-Type").isEmpty();
        Kind kind = switch (status) {
            case 502, 503, 504, HopHeaders.ABSENT -> Kind.FAILED;
            case 500 -> bare && (text.isEmpty() || text.equals("Internal Server Error")) ? Kind.FAILED : Kind.UNCLEAR;
            case 400 -> WANTS_TLS.matcher(text).find() ? Kind.FAILED : Kind.UNCLEAR;
            case 421 -> Kind.UNCLEAR;
            default -> status > 500 ? Kind.UNCLEAR : Kind.ANSWERED;
        };
        boolean wantsTls = status == 400 && kind == Kind.FAILED;
        return new FrontDoorResult(
                kind, status, "is answered with " + status + (wantsTls ? ", which mentions HTTPS" : ""));
    }

    /** The words leave out where the redirects led, since a location may hold a key. */
    FrontDoorResult after(List<FrontDoorProbe> redirects) {
        return redirects.isEmpty()
                ? this
                : new FrontDoorResult(kind, status, "is redirected, and then " + text, List.copyOf(redirects));
    }

    /** Returns true if a working application would hardly answer so, whatever the request. */
    boolean isServerError() {
        return kind == Kind.SILENT || (status >= 500 && status != NOT_IMPLEMENTED);
    }

    Set<Cause.Mark> marks() {
        return switch (status) {
            case 400 -> Set.of(Cause.Mark.BAD_REQUEST);
            case 500 -> Set.of(Cause.Mark.INTERNAL_ERROR);
            default -> Set.of();
        };
    }

    boolean isGood() {
        return kind == Kind.ANSWERED || kind == Kind.NOT_SENT;
    }

    boolean hadNoConnection() {
        return kind == Kind.REFUSED || kind == Kind.UNREACHABLE;
    }

    FrontDoorResult doubted() {
        return new FrontDoorResult(Kind.UNCLEAR, status, text, followed);
    }
}
