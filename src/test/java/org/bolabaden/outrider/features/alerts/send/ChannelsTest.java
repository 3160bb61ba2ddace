package org.bolabaden.outrider.features.alerts.send;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.bolabaden.outrider.blackbox.Pki;
import org.bolabaden.outrider.core.config.load.ConfigurationDirectory;
import org.bolabaden.outrider.features.alerts.messages.NotificationLine;
import org.bolabaden.outrider.features.alerts.messages.NotificationMessage;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.process.FreePorts;
import org.bolabaden.outrider.support.process.RunningServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Receivers as watcher.yaml names them: a real Alertmanager, and for hosted services the requests and answers of their
 * published APIs.
 */
@Tag("slow")
class ChannelsTest {
    @TempDir
    Path directory;

    private final Vertx vertx = Vertx.vertx();
    private final ReceivingServer server = new ReceivingServer();

    @AfterEach
    void stop() {
        server.close();
        vertx.close();
    }

    private static NotificationMessage message(
            NotificationLine.Kind kind, Event.Level level, String event, int backends) {
        Instant now = Instant.now();
        return new NotificationMessage(
                "node1",
                now,
                IntStream.range(0, backends)
                        .mapToObj(i -> new NotificationLine(
                                kind,
                                level,
                                event,
                                Optional.of("web"),
                                Optional.of("node" + i + ":80"),
                                "*refused* <b> @all",
                                now.minusSeconds(60),
                                Optional.empty(),
                                1))
                        .toList(),
                0,
                0,
                Optional.empty(),
                false);
    }

    private DeliveryOutcome deliver(String written, NotificationMessage message) throws Exception {
        Files.writeString(directory.resolve("token"), "123:sEcReT\n");
        Files.writeString(
                directory.resolve("watcher.yaml"), "notify: [{" + written.replace("URL", server.url("")) + "}]\n");
        return new NotificationSender(vertx)
                .deliver(
                        message,
                        new ConfigurationDirectory(directory, Map.of())
                                .settings()
                                .receivers()
                                .getFirst());
    }

    private DeliveryOutcome deliver(String written) throws Exception {
        return deliver(written, message(NotificationLine.Kind.BAD, Event.Level.WARN, "backend_down", 1_000));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            telegram: {url: "URL", token_file: token, chat: -1001234567890} | POST /bot123:sEcReT/sendMessage | /text | -1001234567890
            gotify: {url: "URL/push/", token_file: token} | POST /push/message | /message | X-gotify-key=[123:sEcReT]
            mattermost: {url: "URL/hooks/x"} | POST /hooks/x | /text | "```
            apprise: {url: "URL/notify/ops"} | POST /notify/ops | /body | "type":"warning"
            matrix: {url: "URL", token_file: token, room: "!a:b.org"} | PUT /_matrix/client/v3/rooms/%21a%3Ab.org/send/m.room.message/ | /body | Bearer 123:sEcReT
            teams: {url: "URL/invoke?sp=%2Frun&sig=x"} | POST /invoke?sp=%2Frun&sig=x | /attachments/0/content/body/1/inlines/0/text | AdaptiveCard
            """)
    void aMassFailureFitsIntoOneMessageOfPlainText(String written, String request, String field, String besides)
            throws Exception {
        assertThat(deliver(written)).isInstanceOf(DeliveryOutcome.Delivered.class);

        ReceivingServer.Posted posted = server.posted().getFirst();
        assertThat(posted.method() + " " + posted.path()).startsWith(request);
        assertThat(posted.json().at(field).asText())
                .contains("backend down: *refused* <b> @all")
                .hasSizeLessThan(4_000);
        assertThat(posted.headers().entrySet() + posted.body())
                .contains(besides, " more")
                .hasSizeLessThan(14_000);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            telegram: {url: "URL", token_file: token, chat: "@ourchannel"} | {"ok":false,"error_code":429,"parameters":{"retry_after":7}}
            matrix: {url: "URL", token_file: token, room: "!a:b.org"} | {"errcode":"M_LIMIT_EXCEEDED","retry_after_ms":7000}
            """)
    void aLimitIsWaitedFor(String written, String response) throws Exception {
        server.answers(429, Map.of(), response);

        assertThat(((DeliveryOutcome.Failed) deliver(written)).retryAfter()).contains(Duration.ofSeconds(7));
    }

    @Test
    void anAppriseThatHasNobodyToTellIsAFailure() throws Exception {
        server.answers(204, Map.of(), "");

        assertThat(deliver("apprise: {url: \"URL/notify/typo\"}")).isInstanceOf(DeliveryOutcome.Failed.class);
    }

    @Test
    void discordIsAskedToSayWhetherItTookTheMessage() throws Exception {
        deliver("discord: {url: \"URL/api/webhooks/1/x?thread_id=5&wait=false\"}");

        assertThat(server.posted().getFirst().path()).isEqualTo("/api/webhooks/1/x?wait=true&thread_id=5");
    }

    @Test
    void anAlertFiresUntilItsFaultIsOverThoughItsEventChanged() throws Exception {
        int port = FreePorts.next();
        Files.writeString(
                directory.resolve("alertmanager.yml"), "route: {receiver: nobody}\nreceivers: [{name: nobody}]\n");
        String written = "alertmanager: {url: \"http://127.0.0.1:" + port + "\"}";
        try (var _ = new RunningServer(
                directory,
                port,
                "prometheus-alertmanager",
                "--config.file=alertmanager.yml",
                "--storage.path=.",
                "--cluster.listen-address=",
                "--web.listen-address=127.0.0.1:" + port)) {
            deliver(written, message(NotificationLine.Kind.BAD, Event.Level.WARN, "backend_held", 2));
            assertThat(firing(port)).containsExactlyInAnyOrder("node0:80", "node1:80");

            deliver(written, message(NotificationLine.Kind.BAD, Event.Level.ERROR, "backend_down", 1));
            deliver(written, message(NotificationLine.Kind.OVER, Event.Level.ERROR, "backend_down", 1));

            assertThat(firing(port)).containsExactly("node1:80");
            assertThat(deliver(written, NotificationMessage.test("node1", Instant.now())))
                    .isInstanceOf(DeliveryOutcome.Delivered.class);
        }
    }

    @Test
    void aPasswordOfMailIsNoTokenAndLinesEndOnce() throws Exception {
        int port = FreePorts.next();
        Pki pki = new Pki(directory.resolve("pki"));
        Pki.Issued own = pki.issue("mail");
        String written =
                "ca: %s, email: {server: \"127.0.0.1:%d\", user: me, password_file: password, from: a@example.org, to: [b@example.org]}"
                        .formatted(pki.ca(), port);
        try (RunningServer mail = new RunningServer(
                directory,
                port,
                "/usr/bin/python3",
                Path.of("src/test/resources/mail/hosted.py").toAbsolutePath().toString(),
                "" + port,
                own.certificate().toString(),
                own.key().toString())) {
            Files.writeString(directory.resolve("password"), "s3cret-of-mail");
            assertThat(deliver(written, message(NotificationLine.Kind.BAD, Event.Level.WARN, "backend_down", 2)))
                    .isInstanceOf(DeliveryOutcome.Delivered.class);
            assertThat(mail.log()).contains("@all\\r\\n").doesNotContain("\\r\\r", "was sent a token");

            Files.writeString(directory.resolve("password"), "expired");
            assertThat(deliver(written).text()).contains("535", "password_file");
        }
    }

    @Test
    @Tag("long")
    @EnabledIfSystemProperty(named = "outrider.ntfy", matches = ".+", disabledReason = "./verify --versions runs it")
    void aRealNtfyTakesAMassFailureAsAText() throws Exception {
        int port = FreePorts.next();
        try (var _ = new RunningServer(
                directory, port, System.getProperty("outrider.ntfy"), "serve", "--listen-http", "127.0.0.1:" + port)) {
            assertThat(deliver("ntfy: {url: \"http://127.0.0.1:" + port + "/ops\"}"))
                    .isInstanceOf(DeliveryOutcome.Delivered.class);

            try (InputStream in = URI.create("http://127.0.0.1:" + port + "/ops/json?poll=1")
                    .toURL()
                    .openStream()) {
                assertThat(new ObjectMapper().readTree(in).path("message").asText())
                        .startsWith("✖ web node0:80")
                        .endsWith(" more");
            }
        }
    }

    private static List<String> firing(int port) throws IOException {
        try (InputStream in = URI.create("http://127.0.0.1:" + port + "/api/v2/alerts")
                .toURL()
                .openStream()) {
            return new ObjectMapper().readTree(in).findValuesAsText("backend");
        }
    }
}
