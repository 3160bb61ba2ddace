package org.bolabaden.outrider.core.report.api;

import io.quarkus.vertx.http.runtime.filters.Filters;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import javax.net.ssl.X509ExtendedTrustManager;
import org.bolabaden.outrider.core.report.api.access.CallerResolver;
import org.bolabaden.outrider.core.report.api.access.ReadAccess;
import org.bolabaden.outrider.core.report.api.connections.ConnectionTimeouts;
import org.bolabaden.outrider.core.report.api.connections.RequestBuffering;
import org.jspecify.annotations.Nullable;

/**
 * The filter that every request passes first. It checks that the request is addressed to this sidecar, and that it has
 * a client certificate if one is required. It also adds security headers for browsers to every response.
 */
@ApplicationScoped
class RequestSecurityFilter {
    private static final Map<String, String> HEADERS = Map.of(
            // Only the status page, which sets its own policy, may be rendered as a document.
            "Content-Security-Policy", "default-src 'none'; frame-ancestors 'none'",
            "X-Content-Type-Options", "nosniff",
            "X-Frame-Options", "DENY",
            "Referrer-Policy", "no-referrer",
            "Cross-Origin-Resource-Policy", "same-origin",
            "Cache-Control", "no-store");
    private static final int FIRST = 10_000;
    private static final int NOT_AUTHORIZED = 401;
    private static final int FORBIDDEN = 403;
    private static final int TOO_LARGE = 413;
    private static final int MISDIRECTED = 421;
    private static final Set<String> BROWSERS = Set.of("origin", "accept-language");
    private static final Set<String> HEALTH = Set.of("/health", "/health/live", "/health/ready", "/health/started");

    // Each challenge gets its own header line, and Basic comes first, because some browsers stop at a scheme that they
    // do not know.
    private static final List<String> CHALLENGES =
            List.of("Basic realm=\"Outrider\", charset=\"UTF-8\"", "Bearer realm=\"Outrider\"");

    private final ApiHttpServer server;
    private final CallerResolver callers;
    private final ReadAccess readAccess;
    private final RequestHold longPolls;

    RequestSecurityFilter(ApiHttpServer server, CallerResolver callers, ReadAccess readAccess, RequestHold longPolls) {
        this.readAccess = readAccess;
        this.longPolls = longPolls;
        this.callers = callers;
        this.server = server;
    }

    void open(@Observes Filters filters) {
        filters.register(this::pass, FIRST);
    }

    private void pass(RoutingContext context) {
        HttpServerRequest request = context.request();
        ConnectionTimeouts connections = server.connections(request);
        connections.requested(context);
        context.addHeadersEndHandler(written -> harden(context.response()));
        String host = request.getHeader("Host");
        // A client of the command socket is not a browser and has no certificate, so both checks are skipped.
        boolean operator = CallerResolver.isOperator(request);
        if (!operator && host != null && !isForProbes(request) && !server.isCalled(host)) {
            refuse(
                    context,
                    MISDIRECTED,
                    "the sidecar rejects this Host header: use its address or its node's name, or add the name to"
                            + " api.hosts in watcher.yaml");
        } else if (!operator && !hasTrustedCertificate(request)) {
            refuse(context, FORBIDDEN, "this needs a client certificate of the CA in api.tls.client_ca_file");
        } else {
            RequestBuffering.await(
                    context,
                    () -> {
                        connections.received(request);
                        if (isHealth(request)) {
                            context.next();
                        } else {
                            readAccess.decide(
                                    context,
                                    () -> longPolls.await(request, () -> connections.enqueue(context)),
                                    refusal -> refuse(context, refusal));
                        }
                    },
                    () -> refuse(context, TOO_LARGE, "the request is larger than 64 KiB"));
        }
    }

    // Adds the security headers last, and only if they are missing: the page sets its own policy, and a browser would
    // apply the stricter of two.
    private static void harden(HttpServerResponse response) {
        HEADERS.forEach((name, value) -> {
            if (!response.headers().contains(name)) {
                response.putHeader(name, value);
            }
        });
    }

    /**
     * Checks the client certificate. Local health probes are exempt, because they rarely have one. Other clients are
     * checked on every request, not only in the handshake, because a resumed session or an open connection can outlast
     * the certificate or its CA.
     */
    private boolean hasTrustedCertificate(HttpServerRequest request) {
        Optional<X509ExtendedTrustManager> cas = server.callers();
        if (cas.isEmpty()) {
            return true;
        }
        if (hasTrustedCertificate(request.sslSession(), cas.get())) {
            server.connections(request).proven(request);
            return true;
        }
        return isHealth(request) && callers.isMonitorHere(request);
    }

    private static boolean hasTrustedCertificate(@Nullable SSLSession session, X509ExtendedTrustManager cas) {
        if (session == null) {
            return false;
        }
        try {
            X509Certificate[] chain = Stream.of(session.getPeerCertificates())
                    .filter(X509Certificate.class::isInstance)
                    .map(X509Certificate.class::cast)
                    .toArray(X509Certificate[]::new);
            if (chain.length == 0) {
                return false;
            }
            cas.checkClientTrusted(chain, chain[0].getPublicKey().getAlgorithm());
            return true;
        } catch (SSLPeerUnverifiedException | CertificateException nobody) {
            return false;
        }
    }

    /**
     * Exempts scrapers and health checks from the host name check, because they call a node by any name that they have.
     */
    private static boolean isForProbes(HttpServerRequest request) {
        boolean probed = isHealth(request)
                || (request.method().equals(HttpMethod.GET) && request.path().equals("/metrics"));
        return probed && !isBrowser(request);
    }

    /**
     * Returns whether the client is a browser, which may be showing a foreign page. A browser sends Accept-Language
     * whatever that page does.
     */
    private static boolean isBrowser(HttpServerRequest request) {
        String agent = request.getHeader("User-Agent");
        return (agent != null && agent.startsWith("Mozilla"))
                || request.headers().names().stream()
                        .map(name -> name.toLowerCase(Locale.ROOT))
                        .anyMatch(name -> name.startsWith("sec-fetch-") || BROWSERS.contains(name));
    }

    private static boolean isHealth(HttpServerRequest request) {
        return (request.method().equals(HttpMethod.GET) || request.method().equals(HttpMethod.HEAD))
                && HEALTH.contains(request.path());
    }

    private static void refuse(RoutingContext context, ReadAccess.Refusal refusal) {
        HttpServerResponse response = context.response();
        if (response.closed()) {
            // The client has already disconnected.
            return;
        }
        if (refusal.status() == NOT_AUTHORIZED) {
            response.putHeader("WWW-Authenticate", CHALLENGES);
        }
        String accepted = context.request().getHeader("Accept");
        if (accepted != null && accepted.contains("text/html")) {
            // A browser gets plain text, which it shows to a user who has no login.
            response.setStatusCode(refusal.status())
                    .putHeader("Content-Type", "text/plain;charset=UTF-8")
                    .end("Outrider: " + refusal.detail() + "\n");
        } else {
            refuse(context, refusal.status(), refusal.detail());
        }
    }

    private static void refuse(RoutingContext context, int status, String detail) {
        context.response()
                .setStatusCode(status)
                .putHeader("Content-Type", ErrorResponses.MEDIA_TYPE)
                .end(ErrorResponses.json(status, detail));
    }
}
