package org.bolabaden.outrider.features.alerts.send;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.core.config.settings.NotificationReceiver;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** When two nodes send to the same people. */
class ReceiverFingerprintTest {
    private static final String TOPIC = "https://ntfy.example.org/our-topic";
    private final ReceiverFingerprint fingerprint = new ReceiverFingerprint();

    private static NotificationReceiver.Address url(String text) {
        return new NotificationReceiver.Address.Written(URI.create(text));
    }

    private Optional<String> ntfy(NotificationReceiver.Address address) {
        return fingerprint.of(new NotificationReceiver.Ntfy(address, Optional.empty(), List.of(), Optional.empty()));
    }

    private Optional<String> channel(NotificationReceiver.Messenger service, Path token, String room) {
        return fingerprint.of(new NotificationReceiver.Channel(service, url(TOPIC), Optional.of(token), room));
    }

    @Test
    void theContentOfAFileCountsAndIsNotShown(@TempDir Path directory) throws IOException {
        Path file = directory.resolve("url");
        assertThat(ntfy(new NotificationReceiver.Address.InFile(file))).isEmpty();
        Files.writeString(file, TOPIC + "\n");

        assertThat(ntfy(new NotificationReceiver.Address.InFile(file)))
                .isEqualTo(ntfy(url(TOPIC)))
                .isNotEqualTo(ntfy(url(TOPIC + "2")))
                .get()
                .asString()
                .doesNotContain("our-topic");
    }

    @Test
    void anotherChatOrAnotherTokenOfGotifyIsAnotherReceiver(@TempDir Path directory) throws IOException {
        Path one = Files.writeString(directory.resolve("one"), "token-one");
        Path two = Files.writeString(directory.resolve("two"), "token-two");

        assertThat(channel(NotificationReceiver.Messenger.TELEGRAM, one, "1"))
                .isNotEqualTo(channel(NotificationReceiver.Messenger.TELEGRAM, one, "2"));
        assertThat(channel(NotificationReceiver.Messenger.GOTIFY, one, ""))
                .isNotEqualTo(channel(NotificationReceiver.Messenger.GOTIFY, two, ""));
    }

    @Test
    void webhooksAndAlertmanagerAreNeverShared() {
        assertThat(fingerprint.of(new NotificationReceiver.Webhook(url(TOPIC), Optional.empty(), Optional.empty())))
                .isEmpty();
        assertThat(fingerprint.of(new NotificationReceiver.Channel(
                        NotificationReceiver.Messenger.ALERTMANAGER, url(TOPIC), Optional.empty(), "")))
                .isEmpty();
    }
}
