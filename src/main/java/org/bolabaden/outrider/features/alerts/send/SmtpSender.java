package org.bolabaden.outrider.features.alerts.send;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.ext.mail.LoginOption;
import io.vertx.ext.mail.MailClient;
import io.vertx.ext.mail.MailConfig;
import io.vertx.ext.mail.MailMessage;
import io.vertx.ext.mail.MailResult;
import io.vertx.ext.mail.SMTPException;
import io.vertx.ext.mail.StartTLSOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.bolabaden.outrider.core.config.settings.NotificationReceiver.Email;
import org.bolabaden.outrider.features.alerts.messages.MailText;
import org.bolabaden.outrider.support.http.VertxHttpClient;
import org.bolabaden.outrider.support.names.HostResolver;
import org.bolabaden.outrider.support.secret.LoginCredentials;
import org.bolabaden.outrider.support.tls.ExpectedHostnameVerification;
import org.bolabaden.outrider.support.tls.SystemTrustManager;

/** Sends one mail in a session of its own. */
final class SmtpSender {
    private static final Set<Integer> LOGIN_REFUSED = Set.of(530, 534, 535);

    private final Vertx vertx;
    private final HostResolver resolver;
    private final Duration deadline;

    SmtpSender(Vertx vertx, Duration deadline) {
        this.vertx = vertx;
        this.resolver = HostResolver.forClients(vertx);
        this.deadline = deadline;
    }

    /**
     * Sends the mail; the future fails if the server does not answer.
     *
     * @param node this node's name, for the SMTP greeting
     * @throws IOException when the password cannot be read
     */
    Future<DeliveryOutcome> send(
            Email email, Optional<Path> ca, MailText text, String node, ReceiverSecretReader secrets)
            throws IOException {
        MailConfig config = config(email, ca, node, secrets);
        MailMessage mail = new MailMessage()
                .setFrom(email.from())
                .setTo(email.to())
                .setSubject(text.subject())
                .setText(text.body())
                .addHeader("Auto-Submitted", "auto-generated");
        return resolver.answering(vertx, email.server(), deadline)
                .compose(address -> send(mail, config.setHostname(HostResolver.text(address))))
                .<DeliveryOutcome>map(sent -> new DeliveryOutcome.Delivered(secrets.shown(
                        "accepted by " + email.server() + " for " + String.join(", ", sent.getRecipients()))))
                .recover(failed -> refusal(failed, secrets))
                .timeout(deadline.toMillis(), TimeUnit.MILLISECONDS);
    }

    private static Future<DeliveryOutcome> refusal(Throwable failed, ReceiverSecretReader secrets) {
        return failed instanceof SMTPException refused
                ? Future.succeededFuture(DeliveryOutcome.Failed.refused(secrets.shown(VertxHttpClient.describe(refused))
                        + (LOGIN_REFUSED.contains(refused.getReplyCode()) ? "; correct user and password_file" : "")))
                : Future.failedFuture(failed);
    }

    /** Closes the SMTP client by the deadline, even if the server has not answered. */
    private Future<MailResult> send(MailMessage mail, MailConfig config) {
        MailClient client = MailClient.create(vertx, config);
        return client.sendMail(mail)
                .timeout(deadline.toMillis(), TimeUnit.MILLISECONDS)
                .onComplete(done -> client.close());
    }

    private static MailConfig config(Email email, Optional<Path> ca, String node, ReceiverSecretReader secrets)
            throws IOException {
        MailConfig config = new MailConfig()
                .setPort(email.server().port())
                .setOwnHostname(node)

                // XOAUTH2 is left out, or the password would first be sent as its token, which spoils the login that
                // follows.
                .setAuthMethods("PLAIN LOGIN CRAM-MD5 CRAM-SHA1 CRAM-SHA256 DIGEST-MD5 NTLM")
                .setKeepAlive(false)
                .setMaxPoolSize(1)
                .setLogin(email.login().isPresent() ? LoginOption.REQUIRED : LoginOption.DISABLED);
        switch (email.tls()) {
            case STARTTLS -> config.setStarttls(StartTLSOptions.REQUIRED);
            case TLS -> config.setSsl(true).setStarttls(StartTLSOptions.DISABLED);
            case NONE -> config.setStarttls(StartTLSOptions.DISABLED);
        }
        config.setHostnameVerificationAlgorithm("HTTPS")
                .setSslEngineOptions(
                        new ExpectedHostnameVerification(email.server().host()));
        if (email.login().isPresent()) {
            LoginCredentials login = email.login().get();
            config.setUsername(login.user().orElseThrow()).setPassword(secrets.secret(login.passwordFile()));
        }
        config.setTrustOptions(SystemTrustManager.options(ca));
        return config;
    }
}
