package org.bolabaden.outrider.apply.certificates.order;

import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import javax.net.ssl.SSLContext;
import org.bolabaden.outrider.support.tls.PemFiles;
import org.shredzone.acme4j.Session;
import org.shredzone.acme4j.connector.Connection;
import org.shredzone.acme4j.connector.DefaultConnection;
import org.shredzone.acme4j.connector.HttpConnector;
import org.shredzone.acme4j.connector.NetworkSettings;
import org.shredzone.acme4j.provider.GenericAcmeProvider;

/** One session with the ACME authority. Its threads and buffers end with it, at its deadline at the latest. */
final class AcmeSession implements AutoCloseable {
    private static final Duration REQUEST = Duration.ofSeconds(20);

    private final HttpClient client;
    private final Session session;
    private final Thread deadline;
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
     * @param caFile the CAs that signed the authority's server certificate; empty for the system's CAs
     */
    AcmeSession(URI directory, Optional<Path> caFile, Duration longest) throws OrderException {
        client = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .followRedirects(HttpClient.Redirect.NORMAL)
                .connectTimeout(REQUEST)
                .sslContext(trusting(caFile))
                .build();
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
        session.networkSettings().setTimeout(REQUEST);
        session.networkSettings().setCompressionEnabled(false);
        // A request's timeout covers only the response's headers, so a body that never ends would block the thread
        // without this deadline.
        deadline = Thread.ofPlatform().name("acme-deadline").daemon().start(() -> endAfter(longest));
    }

    private static SSLContext trusting(Optional<Path> caFile) throws OrderException {
        try {
            SSLContext tls = SSLContext.getInstance("TLS");
            tls.init(null, caFile.map(PemFiles::authorities).orElse(null), null);
            return tls;
        } catch (GeneralSecurityException | PemFiles.UnreadableException unusable) {
            throw OrderException.local(String.valueOf(unusable.getMessage()), "correct certificates.ca_file");
        }
    }

    Session session() {
        return session;
    }

    /** The authority's time at its last answer. */
    Optional<Instant> date() {
        return header("Date").flatMap(AcmeSession::instant);
    }

    /** How long the authority asked to wait in its last answer. This node's clock has no part in it. */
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

    private void endAfter(Duration longest) {
        try {
            Thread.sleep(longest);
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        } finally {
            client.shutdownNow();
        }
    }

    @Override
    public void close() {
        deadline.interrupt();
    }
}
