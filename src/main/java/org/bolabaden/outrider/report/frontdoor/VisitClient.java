package org.bolabaden.outrider.report.frontdoor;

import io.netty.handler.codec.http.HttpMethod;
import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.bolabaden.outrider.report.frontdoor.VisitAnswer.Kind;
import org.bolabaden.outrider.support.http.ByteConnection;
import org.bolabaden.outrider.support.http.HttpExchange;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.observe.Version;
import org.bolabaden.outrider.support.time.Deadline;
import org.bolabaden.outrider.support.tls.AnyCertificate;
import org.bolabaden.outrider.support.tls.BrowserNames;

/** Sends an {@link OwnVisit}. It takes any certificate, since it sends no secret and {@link CertificateWatch} judges them. */
final class VisitClient {

    private static final int CONNECT_MILLIS = 2_000;
    // A PHP application on a small machine takes seconds for a page.
    private static final Duration SLOWEST_PAGE = Duration.ofSeconds(10);
    // A proxy that has no server for a connection closes it at once.
    private static final int HELD_MILLIS = 200;
    private static final int BODY_BYTES = 1_000;

    private VisitClient() {}

    /** Blocks for some seconds at most. */
    static VisitAnswer send(OwnVisit visit) {
        if (!visit.awake().isEmpty() && visit.awake().stream().noneMatch(VisitClient::isOpen)) {
            return VisitAnswer.without(Kind.NOT_SENT, "is not sent, since the application may sleep");
        }
        try (Socket socket = new Socket(java.net.Proxy.NO_PROXY)) {
            connect(socket, visit.address());
            return exchange(socket, visit);
        } catch (ConnectException refused) {
            return VisitAnswer.without(Kind.REFUSED, "is refused");
        } catch (IOException silent) {
            return VisitAnswer.without(Kind.UNREACHABLE, "does not reach that address");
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

    private static VisitAnswer exchange(Socket socket, OwnVisit visit) {
        try {
            return switch (visit.scheme()) {
                case TCP -> hold(socket);
                case HTTP -> ask(socket, visit);
                case HTTPS -> ask(secured(socket, visit.host()), visit);
            };
        } catch (SocketTimeoutException late) {
            return VisitAnswer.without(Kind.SILENT, "gets no answer in " + SLOWEST_PAGE.toSeconds() + " s");
        } catch (IOException | IllegalArgumentException broken) {
            String why = String.valueOf(broken.getMessage());
            return why.contains("certificate_required") || why.contains("bad_certificate")
                    ? VisitAnswer.without(Kind.ANSWERED, "is asked for a client certificate")
                    : VisitAnswer.without(
                            Kind.SILENT,
                            broken instanceof SSLException
                                    ? "fails in the TLS handshake"
                                    : "is closed without an answer");
        }
    }

    private static VisitAnswer hold(Socket socket) throws IOException {
        socket.setSoTimeout(HELD_MILLIS);
        try {
            if (socket.getInputStream().read(new byte[BODY_BYTES]) < 0) {
                throw new EOFException();
            }
        } catch (SocketTimeoutException open) {
            // Most servers wait for the client's first word.
        }
        return VisitAnswer.without(Kind.ANSWERED, "is taken");
    }

    private static Socket secured(Socket plain, String host) throws IOException {
        plain.setSoTimeout((int) SLOWEST_PAGE.toMillis());
        plain.setTcpNoDelay(true);
        SSLSocket tls = (SSLSocket) AnyCertificate.sockets().createSocket(plain, host, plain.getPort(), true);
        SSLParameters parameters = tls.getSSLParameters();
        parameters.setServerNames(List.of(BrowserNames.asked(host)));
        tls.setSSLParameters(parameters);
        tls.startHandshake();
        return tls;
    }

    private static VisitAnswer ask(Socket socket, OwnVisit visit) throws IOException {
        try (HttpExchange exchange = new HttpExchange(new Timed(socket, Deadline.after(SLOWEST_PAGE)))) {
            int status = exchange.ask(
                    HttpMethod.GET,
                    visit.path(),
                    Map.of("Host", visit.host(), "User-Agent", "outrider/" + Version.number(), "Accept", "*/*"),
                    new byte[0]);
            return VisitAnswer.of(visit, status, exchange::header, status >= 400 ? start(exchange) : "");
        }
    }

    private static String start(HttpExchange body) {
        try {
            return new String(body.readNBytes(BODY_BYTES), StandardCharsets.UTF_8);
        } catch (IOException brokenOff) {
            return "";
        }
    }

    /** A connection with one deadline for all its reads. */
    private record Timed(Socket socket, Deadline end) implements ByteConnection {
        @Override
        public int read(byte[] into) throws IOException {
            if (end.hasPassed()) {
                throw new SocketTimeoutException();
            }
            socket.setSoTimeout((int) end.remaining().toMillis() + 1);
            return socket.getInputStream().read(into);
        }

        @Override
        public void write(byte[] bytes) throws IOException {
            socket.getOutputStream().write(bytes);
        }

        @Override
        public void close() {
            // The caller closes the plain socket. Closing TLS would wait for the proxy.
        }
    }
}
