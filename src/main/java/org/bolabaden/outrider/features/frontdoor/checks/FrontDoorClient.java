package org.bolabaden.outrider.features.frontdoor.checks;

import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLException;
import org.bolabaden.outrider.features.frontdoor.checks.FrontDoorResult.Kind;
import org.bolabaden.outrider.support.http.HttpExchange;
import org.bolabaden.outrider.support.http.SocketDeadline;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.observe.Version;
import org.bolabaden.outrider.support.time.Deadline;

/**
 * Sends a {@link FrontDoorProbe}. It takes any certificate, since it sends no secret and
 * {@link ProxyCertificateMonitor} judges them.
 */
final class FrontDoorClient {

    private static final int CONNECT_MILLIS = 2_000;
    // A PHP application on a small machine takes seconds for a page.
    private static final Duration PAGE_TIMEOUT = Duration.ofSeconds(10);
    // A proxy that has no server for a connection closes it at once.
    private static final int HELD_MILLIS = 200;
    private static final int BODY_BYTES = 1_000;
    private static final int MAX_REDIRECTS = 8;
    private static final String WHOLE_SERVER = "*";
    private static final FrontDoorTls TLS = new FrontDoorTls();
    private static final String REDIS_IS_FULL = "-ERR max number of clients";

    private FrontDoorClient() {}

    /** The response to one request, and the request that follows it. */
    private record Reply(FrontDoorResult result, Optional<FrontDoorProbe> next) {
        static Reply without(Kind kind, String text) {
            return new Reply(FrontDoorResult.without(kind, text), Optional.empty());
        }
    }

    /** Blocks for some seconds for each redirect. */
    static FrontDoorResult send(FrontDoorProbe probe) {
        FrontDoorProbe.Terms terms = probe.terms();
        if (!terms.awake().isEmpty() && terms.awake().stream().noneMatch(FrontDoorClient::isOpen)) {
            return FrontDoorResult.without(Kind.NOT_SENT, "is not sent, since the application may be scaled to zero");
        }
        if (!terms.authServers().isEmpty() && terms.authServers().stream().noneMatch(FrontDoorClient::isDead)) {
            return FrontDoorResult.without(Kind.NOT_SENT, "is not sent, since the site requires authentication");
        }
        try {
            return follow(probe);
        } catch (RuntimeException unreadable) {
            return FrontDoorResult.without(Kind.UNREADABLE, "gets an answer that Outrider cannot read");
        }
    }

    /** Any HTTP server answers this request by itself, so it is no attempt to log in, and wakes no application. */
    private static boolean isDead(Endpoint authServer) {
        Kind kind = once(FrontDoorProbe.request(authServer, false, authServer.toString(), WHOLE_SERVER))
                .result()
                .kind();
        return kind == Kind.REFUSED || kind == Kind.SILENT;
    }

    private static FrontDoorResult follow(FrontDoorProbe first) {
        List<FrontDoorProbe> followed = new ArrayList<>();
        Reply reply = once(first);
        while (reply.result().isGood() && reply.next().isPresent() && followed.size() < MAX_REDIRECTS) {
            FrontDoorProbe next = reply.next().get();
            // A page may be passed twice while a session is made.
            if (Collections.frequency(followed, next) > 1) {
                return new FrontDoorResult(
                        Kind.FAILED, reply.result().status(), "runs into a redirect loop", List.copyOf(followed));
            }
            followed.add(next);
            reply = once(next);
        }
        return reply.result().after(followed);
    }

    private static Reply once(FrontDoorProbe probe) {
        try (Socket socket = new Socket(java.net.Proxy.NO_PROXY)) {
            connect(socket, probe.address());
            return exchange(socket, probe);
        } catch (ConnectException refused) {
            return Reply.without(Kind.REFUSED, "is refused");
        } catch (IOException silent) {
            return Reply.without(Kind.UNREACHABLE, "does not reach that address");
        }
    }

    private static void connect(Socket socket, Endpoint to) throws IOException {
        socket.connect(new InetSocketAddress(to.host(), to.port()), CONNECT_MILLIS);
    }

    private static boolean isOpen(Endpoint port) {
        try (Socket socket = new Socket(java.net.Proxy.NO_PROXY)) {
            connect(socket, port);
            return true;
        } catch (IOException closed) {
            return false;
        }
    }

    private static Reply exchange(Socket socket, FrontDoorProbe probe) {
        try {
            return switch (probe.scheme()) {
                case TCP -> hold(socket);
                case HTTP -> send(socket, socket, probe);
                case HTTPS -> send(socket, secured(socket, probe.host()), probe);
            };
        } catch (SocketTimeoutException late) {
            return Reply.without(Kind.SILENT, "gets no answer in " + PAGE_TIMEOUT.toSeconds() + " s");
        } catch (HttpExchange.TooLongException unreadable) {
            return Reply.without(Kind.UNREADABLE, "gets more than 64 kB of headers");
        } catch (IOException | IllegalArgumentException broken) {
            String why = String.valueOf(broken.getMessage());
            if (why.contains("handshake_failure")) {
                return Reply.without(Kind.UNREADABLE, "finds no common key exchange or cipher for TLS");
            }
            return why.contains("certificate_required") || why.contains("bad_certificate")
                    ? Reply.without(Kind.ANSWERED, "is asked for a client certificate")
                    : Reply.without(
                            Kind.CLOSED,
                            broken instanceof SSLException
                                    ? "fails in the TLS handshake"
                                    : "is closed without an answer");
        }
    }

    private static Reply hold(Socket socket) throws IOException {
        socket.setSoTimeout(HELD_MILLIS);
        try {
            byte[] greeting = new byte[BODY_BYTES];
            if (socket.getInputStream().read(greeting) < 0) {
                throw new EOFException();
            }
            if (new String(greeting, StandardCharsets.ISO_8859_1).startsWith(REDIS_IS_FULL)) {
                return Reply.without(Kind.FAILED, "is refused, because Redis has reached its maxclients");
            }
        } catch (SocketTimeoutException open) {
            // Most servers wait for the client's first word.
        }
        return Reply.without(Kind.ANSWERED, "is accepted");
    }

    private static Socket secured(Socket plain, String host) throws IOException {
        plain.setSoTimeout((int) PAGE_TIMEOUT.toMillis());
        plain.setTcpNoDelay(true);
        return TLS.secure(plain, host);
    }

    private static Reply send(Socket plain, Socket socket, FrontDoorProbe probe) throws IOException {
        // The caller closes the plain socket. Closing TLS would wait for the proxy.
        return SocketDeadline.within(Deadline.after(PAGE_TIMEOUT), plain, () -> send(new HttpExchange(socket), probe));
    }

    private static Reply send(HttpExchange exchange, FrontDoorProbe probe) throws IOException {
        Map<String, String> headers = new HashMap<>(probe.headers());
        headers.putAll(Map.of("Host", probe.host(), "User-Agent", Version.userAgent(), "Accept", "*/*"));
        String method = probe.path().equals(WHOLE_SERVER) ? "OPTIONS" : "GET";
        int status = exchange.send(method, probe.path(), headers, new byte[0]);
        return new Reply(
                FrontDoorResult.of(probe, status, exchange::header, status >= 400 ? start(exchange) : ""),
                exchange.header("Location")
                        .filter(_ -> status / 100 == 3)
                        .flatMap(location -> RedirectFollower.follow(probe, location, exchange.values("Set-Cookie"))));
    }

    private static String start(HttpExchange body) {
        try {
            return new String(body.readNBytes(BODY_BYTES), StandardCharsets.UTF_8);
        } catch (IOException brokenOff) {
            return "";
        }
    }
}
