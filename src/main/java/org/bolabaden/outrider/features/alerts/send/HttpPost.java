package org.bolabaden.outrider.features.alerts.send;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.RequestOptions;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Pattern;
import org.bolabaden.outrider.core.config.settings.NotificationReceiver;
import org.bolabaden.outrider.support.http.VertxHttpClient;
import org.bolabaden.outrider.support.json.JsonTrees;
import org.bolabaden.outrider.support.observe.ProgramOutputRedactor;
import org.bolabaden.outrider.support.tls.SystemTrustManager;

/** Posts one message over HTTP, and interprets the response. */
final class HttpPost {
    private static final int TOO_MANY = 429;
    // Apprise's response if the services behind it fail.
    private static final int TARGETS_FAILED = 424;
    private static final Pattern WEB_PAGE = Pattern.compile("(?i)\\s*<(!doctype html|html)");
    private static final Pattern NOT_OK = Pattern.compile("\\s*\\{\\s*\"ok\"\\s*:\\s*false");
    private static final int MAX_READ = 4_096;
    private static final double MAX_PAUSE_SECONDS = 3_600;

    private final VertxHttpClient http;

    HttpPost(Vertx vertx, Duration deadline) {
        this.http = new VertxHttpClient(vertx, deadline, MAX_READ);
    }

    /** Sends the request. The future fails if no response comes. */
    Future<DeliveryOutcome> send(
            MessagingServiceRequest message, NotificationReceiver receiver, ReceiverSecretReader secrets) {
        RequestOptions request = VertxHttpClient.request(message.method(), message.url())
                .putHeader("Content-Type", "application/json; charset=utf-8");
        message.headers().forEach(request::putHeader);
        HttpClientOptions tls = new HttpClientOptions().setTrustOptions(SystemTrustManager.options(receiver.ca()));
        return http.send(request, message.body(), tls)
                .map(response -> receiver.target() instanceof NotificationReceiver.Channel channel
                                && channel.service() == NotificationReceiver.Messenger.APPRISE
                        ? AppriseResponse.judge(response).orElseGet(() -> judge(response, true, secrets))
                        : judge(response, !(receiver.target() instanceof NotificationReceiver.Webhook), secrets));
    }

    /** Judges a response. A messaging service, unlike a webhook, never takes a message with a web page or with "ok": false. */
    static DeliveryOutcome judge(
            VertxHttpClient.Response response, boolean ofMessagingService, ReceiverSecretReader secrets) {
        String body = response.body();
        String whole = secrets.without("HTTP " + response.status() + (body.isBlank() ? "" : ": " + body));
        String text = secrets.shown(ProgramOutputRedactor.ofAny().shown(whole));
        return switch (response.status() / 100) {
            case 2 -> ofMessagingService ? taken(text, body) : new DeliveryOutcome.Delivered(text);
            case 3 -> DeliveryOutcome.Failed.refused(text + "; redirects are not followed, so configure the final URL");
            default ->
                new DeliveryOutcome.Failed(
                        text + remedy(response.status()), pause(response), failure(response.status()));
        };
    }

    private static String remedy(int status) {
        return switch (status) {
            case 401, 403 -> "; renew its token, or the URL that contains the token";
            case 404, 410 -> "; it may have been deleted: correct its URL";
            default -> "";
        };
    }

    private static DeliveryOutcome.Failure failure(int status) {
        if (status == TOO_MANY) {
            return DeliveryOutcome.Failure.LIMITED;
        }
        return status >= 500 || status == TARGETS_FAILED
                ? DeliveryOutcome.Failure.SERVER_ERROR
                : DeliveryOutcome.Failure.REFUSED;
    }

    private static DeliveryOutcome taken(String text, String body) {
        if (WEB_PAGE.matcher(body).lookingAt()) {
            return DeliveryOutcome.Failed.refused(
                    "the response is a web page, not the receiver's API: correct the URL, or exempt Outrider from"
                            + " the authentication in front of it");
        }
        return NOT_OK.matcher(body).lookingAt()
                ? DeliveryOutcome.Failed.refused(text)
                : new DeliveryOutcome.Delivered(text);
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
