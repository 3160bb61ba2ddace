package org.bolabaden.outrider.features.certificates.order.acme;

import java.io.IOException;
import java.net.MalformedURLException;
import java.net.URI;
import java.net.URL;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import javax.net.ssl.SSLContext;
import org.bolabaden.outrider.support.time.Deadline;
import org.bolabaden.outrider.support.tls.PemFiles;
import org.bolabaden.outrider.support.tls.SystemTrustManager;
import org.shredzone.acme4j.Session;
import org.shredzone.acme4j.connector.Connection;
import org.shredzone.acme4j.connector.DefaultConnection;
import org.shredzone.acme4j.connector.HttpConnector;
import org.shredzone.acme4j.connector.NetworkSettings;
import org.shredzone.acme4j.provider.GenericAcmeProvider;

/** One session with the CA. It holds no connection, and sends nothing after its deadline. */
final class AcmeSession {
    // Traefik gives a whole request as long, of which 30 s for the response to begin.
    private static final Duration REQUEST_TIMEOUT = Duration.ofMinutes(2);

    private final URI directory;
    private final Session session;
    private Optional<HttpHeaders> last = Optional.empty();

    /** Keeps the headers of each response, because acme4j exposes neither the Date nor the Retry-After of a 503. */
    private final class WatchedConnection extends DefaultConnection {
        WatchedConnection(HttpConnector connector) {
            super(connector);
        }

        @Override
        protected void sendRequest(Session of, URL url, Consumer<HttpRequest.Builder> body) throws IOException {
            last = Optional.empty();
            super.sendRequest(of, url, body);
            last = Optional.ofNullable(lastResponse).map(HttpResponse::headers);
        }
    }

    /**
     * Creates the session without connecting.
     *
     * @param caFile the CAs that signed the CA's server certificate; empty for the system's CAs
     */
    AcmeSession(URI directory, Optional<Path> caFile, Duration timeout) throws OrderException {
        this.directory = directory;
        HttpClient client = new AcmeHttpClientAdapter(trusting(caFile), REQUEST_TIMEOUT, Deadline.after(timeout));
        session = new Session(directory, new GenericAcmeProvider() {
            @Override
            public HttpClient createHttpClient(NetworkSettings ignored) {
                return client;
            }

            @Override
            public Connection connect(URI server, NetworkSettings settings, HttpClient shared) {
                return new WatchedConnection(createHttpConnector(settings, shared));
            }
        });
        session.setLocale(Locale.ENGLISH);
        session.networkSettings().setTimeout(REQUEST_TIMEOUT);
        session.networkSettings().setCompressionEnabled(false);
    }

    private static SSLContext trusting(Optional<Path> caFile) throws OrderException {
        try {
            return SystemTrustManager.context(caFile);
        } catch (PemFiles.UnreadableException unusable) {
            throw OrderException.local(String.valueOf(unusable.getMessage()), "correct certificates.ca_file");
        }
    }

    static URL url(URI address) {
        try {
            return address.toURL();
        } catch (MalformedURLException unknownScheme) {
            throw new IllegalArgumentException(unknownScheme);
        }
    }

    Session session() {
        return session;
    }

    /** Explains what a request of this session has thrown, at a step whose failures are of that kind. */
    OrderException failure(Exception thrown, OrderException.Kind reached) {
        return AcmeErrorTranslator.of(thrown, directory, reached, retryAfter().orElse(Duration.ZERO));
    }

    /** The CA's time at its last response. */
    Optional<Instant> date() {
        return header("Date").flatMap(AcmeSession::instant);
    }

    /** How long the CA asked to wait in its last response. This node's clock has no part in it. */
    Optional<Duration> retryAfter() {
        return header("Retry-After")
                .flatMap(text -> text.matches("[0-9]{1,9}")
                        ? Optional.of(Duration.ofSeconds(Long.parseLong(text)))
                        : instant(text).flatMap(then -> date().map(now -> Duration.between(now, then))))
                .filter(Duration::isPositive);
    }

    private Optional<String> header(String name) {
        return last.flatMap(headers -> headers.firstValue(name)).map(String::strip);
    }

    private static Optional<Instant> instant(String text) {
        try {
            return Optional.of(ZonedDateTime.parse(text, DateTimeFormatter.RFC_1123_DATE_TIME)
                    .toInstant());
        } catch (DateTimeParseException noDate) {
            return Optional.empty();
        }
    }
}
