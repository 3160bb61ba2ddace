package org.bolabaden.outrider.features.alerts.send;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import org.bolabaden.outrider.core.config.settings.NotificationReceiver;
import org.bolabaden.outrider.core.config.settings.NotificationReceiver.Discord;
import org.bolabaden.outrider.core.config.settings.NotificationReceiver.Email;
import org.bolabaden.outrider.core.config.settings.NotificationReceiver.Ntfy;
import org.bolabaden.outrider.core.config.settings.NotificationReceiver.Slack;
import org.bolabaden.outrider.core.config.settings.NotificationReceiver.Token;
import org.bolabaden.outrider.core.config.settings.NotificationReceiver.Webhook;
import org.bolabaden.outrider.features.alerts.messages.MailText;
import org.bolabaden.outrider.features.alerts.messages.NotificationMessage;
import org.bolabaden.outrider.features.alerts.messages.NtfyBody;
import org.bolabaden.outrider.features.alerts.messages.SlackBody;
import org.bolabaden.outrider.features.alerts.messages.WebhookBody;
import org.bolabaden.outrider.support.http.VertxHttpClient;

/** Delivers one message to one receiver, in that receiver's format and within a deadline. */
public final class NotificationSender {

    private static final Duration HTTP_DEADLINE = Duration.ofSeconds(5);
    // Mail gets a longer deadline, because servers make unknown clients wait for the greeting; postscreen takes six
    // seconds.
    private static final Duration MAIL_DEADLINE = Duration.ofSeconds(30);

    private final HttpPost http;
    private final SmtpSender mail;

    /**
     * Creates a sender that opens its own connections.
     *
     * @param vertx the Vert.x instance to use, which the sender does not close
     */
    public NotificationSender(Vertx vertx) {
        http = new HttpPost(vertx, HTTP_DEADLINE);
        mail = new SmtpSender(vertx, MAIL_DEADLINE);
    }

    /**
     * Sends a message, and waits until it is delivered or refused, or the deadline passes: five seconds, or thirty for
     * mail. A receiver's failure is returned, never thrown.
     *
     * @throws InterruptedException when the thread is asked to stop
     */
    public DeliveryOutcome deliver(NotificationMessage message, NotificationReceiver receiver)
            throws InterruptedException {
        return deliver(NotificationWithIdempotencyKey.first(message), receiver);
    }

    DeliveryOutcome deliver(NotificationWithIdempotencyKey delivery, NotificationReceiver receiver)
            throws InterruptedException {
        ReceiverSecretReader secrets = new ReceiverSecretReader();
        Duration within = receiver.target() instanceof Email ? MAIL_DEADLINE : HTTP_DEADLINE;
        try {
            return VertxHttpClient.await(send(delivery, receiver, secrets), within);
        } catch (IOException failed) {
            boolean ofTls = Stream.<Throwable>iterate(failed, Objects::nonNull, Throwable::getCause)
                    .anyMatch(SSLException.class::isInstance);
            return DeliveryOutcome.Failed.because(secrets.shown(VertxHttpClient.describe(failed))
                    + (ofTls ? "; check that its certificate is valid, and signed by a CA in 'ca'" : ""));
        } catch (IllegalArgumentException impossible) {
            return DeliveryOutcome.Failed.because(
                    secrets.shown("cannot be sent: " + VertxHttpClient.describe(impossible)));
        }
    }

    private Future<DeliveryOutcome> send(
            NotificationWithIdempotencyKey delivery, NotificationReceiver receiver, ReceiverSecretReader secrets)
            throws IOException {
        NotificationMessage message = delivery.message();
        return switch (receiver.target()) {
            case Webhook hook -> webhook(message, receiver, hook, secrets);
            case Ntfy ntfy -> ntfy(message, receiver, ntfy, secrets);
            case Discord discord ->
                http.send(MessagingServiceRequest.toDiscord(message, secrets.url(discord.url())), receiver, secrets);
            case Slack slack ->
                http.send(
                        MessagingServiceRequest.post(secrets.url(slack.url()), Map.of(), SlackBody.of(message)),
                        receiver,
                        secrets);
            case NotificationReceiver.Channel channel ->
                http.send(MessagingServiceRequest.of(delivery, channel, receiver.pace(), secrets), receiver, secrets);
            case Email email -> mail.send(email, receiver.ca(), MailText.of(message), message.node(), secrets);
        };
    }

    private Future<DeliveryOutcome> webhook(
            NotificationMessage message, NotificationReceiver receiver, Webhook hook, ReceiverSecretReader secrets)
            throws IOException {
        String body = WebhookBody.of(message);
        Map<String, String> headers = new LinkedHashMap<>();
        if (hook.token().isPresent()) {
            Token token = hook.token().get();
            String secret = secrets.secret(token.file());
            headers.put(
                    token.header().orElse("Authorization"), token.header().isPresent() ? secret : "Bearer " + secret);
        }
        if (hook.signatureFile().isPresent()) {
            String key = secrets.secret(hook.signatureFile().get());
            headers.put("X-Outrider-Signature", WebhookBody.signature(body, key));
        }
        return http.send(MessagingServiceRequest.post(secrets.url(hook.url()), headers, body), receiver, secrets);
    }

    /**
     * Publishes to ntfy. The topic is the last segment of the URL's path, and the JSON is posted to the path above it.
     */
    private Future<DeliveryOutcome> ntfy(
            NotificationMessage message, NotificationReceiver receiver, Ntfy ntfy, ReceiverSecretReader secrets)
            throws IOException {
        URI url = secrets.url(ntfy.url());
        String path = url.getPath() == null ? "" : url.getPath();
        int slash = path.lastIndexOf('/');
        String topic = path.substring(slash + 1);
        if (topic.isEmpty()) {
            return Future.succeededFuture(
                    DeliveryOutcome.Failed.because("the URL has no topic, expected one such as https://ntfy.sh/TOPIC"));
        }
        Map<String, String> headers = ntfy.tokenFile().isPresent()
                ? Map.of(
                        "Authorization",
                        "Bearer " + secrets.secret(ntfy.tokenFile().get()))
                : Map.of();
        URI publish = url.resolve(path.substring(0, slash + 1));
        return http.send(
                MessagingServiceRequest.post(publish, headers, NtfyBody.of(message, ntfy, topic)), receiver, secrets);
    }
}
