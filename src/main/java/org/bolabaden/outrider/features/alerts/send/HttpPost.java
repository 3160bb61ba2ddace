package org.bolabaden.outrider.features.alerts.send;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.RequestOptions;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Pattern;
import org.bolabaden.outrider.support.http.VertxHttpClient;
import org.bolabaden.outrider.support.json.JsonTrees;
import org.bolabaden.outrider.support.tls.SystemTrustManager;

/** Posts one message over HTTP, and interprets the response. */
final class HttpPost {
    private static final int TOO_MANY = 429;
    // Apprise's response if the services behind it fail.
    private static final int TARGETS_FAILED = 424;
    private static final Pattern WEB_PAGE = Pattern.compile("(?i)HTTP 2..: \\s*<(!doctype html|html)");
    private static final Pattern NOT_OK = Pattern.compile("HTTP 2..: \\s*\\{\\s*\"ok\"\\s*:\\s*false");
    private static final int MAX_READ = 4_096;
    private static final double MAX_PAUSE_SECONDS = 3_600;

    private final VertxHttpClient http;

    HttpPost(Vertx vertx, Duration deadline) {
        this.http = new VertxHttpClient(vertx, deadline, MAX_READ);
    }

    /** Sends the request. The future fails if no response comes. */
    Future<DeliveryOutcome> send(MessagingServiceRequest message, Optional<Path> ca) {
        RequestOptions request = VertxHttpClient.request(message.method(), message.url())
                .putHeader("Content-Type", "application/json; charset=utf-8");
        message.headers().forEach(request::putHeader);
        HttpClientOptions tls = new HttpClientOptions().setTrustOptions(SystemTrustManager.options(ca));
        return http.send(request, message.body(), tls).map(HttpPost::judge);
    }

    static DeliveryOutcome judge(VertxHttpClient.Response response) {
        String text = "HTTP " + response.status() + excerpt(response.body());
        if (response.status() >= 200 && response.status() < 300) {
            return new DeliveryOutcome.Delivered(text);
        }
        if (response.status() >= 300 && response.status() < 400) {
            return DeliveryOutcome.Failed.refused(text + "; redirects are not followed, so configure the final URL");
        }
        return new DeliveryOutcome.Failed(text, pause(response), failure(response.status()));
    }

    private static DeliveryOutcome.Failure failure(int status) {
        if (status == TOO_MANY) {
            return DeliveryOutcome.Failure.LIMITED;
        }
        return status >= 500 || status == TARGETS_FAILED
                ? DeliveryOutcome.Failure.SERVER_ERROR
                : DeliveryOutcome.Failure.REFUSED;
    }

    /** Returns a failure in place of a 2xx that no messaging service gives for a message that it has taken. */
    static DeliveryOutcome ofMessagingService(DeliveryOutcome outcome) {
        if (WEB_PAGE.matcher(outcome.text()).lookingAt()) {
            return DeliveryOutcome.Failed.refused(
                    "the response is a web page, not the receiver's API: correct the URL, or exempt Outrider from"
                            + " the authentication in front of it");
        }
        return NOT_OK.matcher(outcome.text()).lookingAt() ? DeliveryOutcome.Failed.refused(outcome.text()) : outcome;
    }

    private static String excerpt(String body) {
        return body.isBlank() ? "" : ": " + body;
    }

    /**
     * Returns the pause that the receiver asks for. Slack and ntfy give it in a header, in whole seconds; Discord,
     * Telegram and Matrix give it in their JSON.
     */
    private static Optional<Duration> pause(VertxHttpClient.Response response) {
        return retryAfterInBody(response.body())
                .or(() -> response.retryAfter().flatMap(HttpPost::seconds))
                .filter(seconds -> seconds >= 0)
                .map(seconds -> Duration.ofMillis((long) Math.ceil(Math.min(seconds, MAX_PAUSE_SECONDS) * 1_000)));
    }

    private static Optional<Double> retryAfterInBody(String body) {
        if (!body.startsWith("{")) {
            return Optional.empty();
        }
        try {
            JsonNode json = JsonTrees.parse(body);
            if (json.path("retry_after_ms").isNumber()) {
                return Optional.of(json.path("retry_after_ms").asDouble() / 1_000);
            }
            JsonNode value = json.findPath("retry_after");
            return value.isNumber() ? Optional.of(value.asDouble()) : Optional.empty();
        } catch (JsonProcessingException notJson) {
            return Optional.empty();
        }
    }

    private static Optional<Double> seconds(String text) {
        try {
            return Optional.of(Double.parseDouble(text.strip()));
        } catch (NumberFormatException date) {
            return Optional.empty();
        }
    }
}
