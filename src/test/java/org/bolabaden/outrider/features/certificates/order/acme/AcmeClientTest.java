package org.bolabaden.outrider.features.certificates.order.acme;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Optional;
import org.bolabaden.outrider.features.certificates.order.OrderingFleet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What Pebble never does: it knows no limits, and is never overloaded. */
class AcmeClientTest {
    private static OrderException failureOf(int status, String type, String retryAfter) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            byte[] problem = "{\"type\": \"urn:ietf:params:acme:error:%s\", \"detail\": \"not\\nnow\"}"
                    .formatted(type)
                    .getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders()
                    .set("Content-Type", type.isEmpty() ? "text/html" : "application/problem+json");
            exchange.getResponseHeaders().set("Retry-After", retryAfter);
            exchange.sendResponseHeaders(status, problem.length);
            exchange.getResponseBody().write(problem);
            exchange.close();
        });
        server.start();
        try {
            URI directory = URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/directory");
            AcmeClient ca = new AcmeClient(
                    directory,
                    Optional.empty(),
                    "admin@example.org",
                    AcmeKeyPairs.fresh(),
                    Optional.empty(),
                    Optional.empty());
            return catchThrowableOfType(
                    OrderException.class,
                    () -> ca.order(OrderingFleet.SHOP, () -> "http-01", Optional.empty(), Optional.empty()));
        } finally {
            server.stop(0);
        }
    }

    @ParameterizedTest
    @CsvSource({"429, rateLimited, REFUSED", "503, serverInternal, LOCAL", "503, '', LOCAL"})
    void retryAfterIsKeptAndOnlyAVerdictCountsForTheFleet(int status, String type, OrderException.Kind kind)
            throws IOException {
        OrderException failure = failureOf(status, type, "7200");

        assertThat(failure.kind()).isEqualTo(kind);
        assertThat(failure.retryAfter()).isEqualTo(Duration.ofHours(2));
        assertThat(failure.reason()).doesNotContain("\n");
    }

    @Test
    void retryAfterMayBeADate() throws IOException {
        String tomorrow = DateTimeFormatter.RFC_1123_DATE_TIME.format(
                ZonedDateTime.now(ZoneOffset.UTC).plusDays(1));

        assertThat(failureOf(429, "rateLimited", tomorrow).retryAfter())
                .isBetween(Duration.ofHours(23), Duration.ofHours(24));
    }
}
