package org.bolabaden.outrider.features.alerts.send;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.bolabaden.outrider.core.config.settings.NotificationReceiver;
import org.bolabaden.outrider.features.fleet.peers.auth.PeerHmacKey;
import org.bolabaden.outrider.support.observe.MemoizedResult;
import org.bolabaden.outrider.support.process.BootId;

/**
 * Tells whether two nodes send to the same people, whatever they call the receiver. A topic or URL is a secret, so the
 * nodes compare a slow hash of it.
 */
final class ReceiverFingerprint {
    // Loopback, a container's name and Docker's bridges lead to another server on each host.
    private static final Pattern OF_THIS_HOST = Pattern.compile(
            "[^.:]+|.*\\.(localhost|localdomain|(docker|containers)\\.internal)|(0|127|172\\.(1[7-9]|2[0-9]|3[01]))\\.[0-9.]+|\\[::1]");

    private final MemoizedResult<String> hash = new MemoizedResult<>();

    /** Reads the receiver's files. Returns empty if it hears from every node, or if a file cannot be read. */
    Optional<String> of(NotificationReceiver.Target target) {
        if (!target.isReadByPeople()) {
            return Optional.empty();
        }
        try {
            String place = target.kind() + " " + place(target, new ReceiverSecretReader());
            return Optional.of(
                    hash.of(List.of(place), () -> PeerHmacKey.of(place).fingerprint()));
        } catch (IOException unreadable) {
            return Optional.empty();
        }
    }

    private static String place(NotificationReceiver.Target target, ReceiverSecretReader secrets) throws IOException {
        return switch (target) {
            case NotificationReceiver.Webhook hook -> place(secrets.url(hook.url()));
            case NotificationReceiver.Ntfy ntfy -> place(secrets.url(ntfy.url()));
            case NotificationReceiver.Discord discord -> place(secrets.url(discord.url()));
            case NotificationReceiver.Slack slack -> place(secrets.url(slack.url()));
            case NotificationReceiver.Channel channel ->
                place(secrets.url(channel.url())) + " " + room(channel, secrets);
            case NotificationReceiver.Email email ->
                scope(email.server().host()) + email.server() + " " + new TreeSet<>(email.to());
        };
    }

    /** Gotify has no rooms: its token says who gets the message. */
    private static String room(NotificationReceiver.Channel channel, ReceiverSecretReader secrets) throws IOException {
        return channel.room().isEmpty() && channel.tokenFile().isPresent()
                ? secrets.secret(channel.tokenFile().get())
                : channel.room();
    }

    private static String place(URI url) throws IOException {
        return scope(String.valueOf(url.getHost())) + url;
    }

    private static String scope(String host) throws IOException {
        return OF_THIS_HOST.matcher(host).matches()
                ? BootId.read() + Files.readSymbolicLink(Path.of("/proc/self/ns/net"))
                : "";
    }
}
