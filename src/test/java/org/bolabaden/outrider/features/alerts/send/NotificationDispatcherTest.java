package org.bolabaden.outrider.features.alerts.send;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.core.config.settings.NotificationReceiver;
import org.bolabaden.outrider.core.config.settings.NotificationReceiver.Pace;
import org.bolabaden.outrider.core.config.settings.NotificationReceiver.Selection;
import org.bolabaden.outrider.core.plan.Plan;
import org.bolabaden.outrider.core.report.overview.LatestOverview;
import org.bolabaden.outrider.features.fleet.peers.AlertDeliveryReport;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.EventJson;
import org.bolabaden.outrider.support.events.EventLog;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** From the event log to receivers that work, fail and hang. */
@Tag("slow")
class NotificationDispatcherTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    // The response of Apprise 1.13 for two targets, of which the second fails. The gap is for what it logs of the
    // first.
    private static final String APPRISE_424 = """
            {"error": "One or more notification could not be sent", "details": [\
            ["INFO", "2026-12-26 07:54:57,265", "Notifying 2 service(s) with threads."], %s, \
            ["WARNING", "2026-12-26 07:54:57,278", "Failed to send JSON POST notification: Internal server error., error=500."]]}""";

    private final Vertx vertx = Vertx.vertx();
    private final ReceivingServer server = new ReceivingServer();
    private final EventLog events = new EventLog(
            new EventJson("node1"),
            Clock.systemUTC(),
            new PrintStream(OutputStream.nullOutputStream()),
            new EventJson("node1")::line,
            Optional.empty());
    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private final NotificationDispatcher notifications = new NotificationDispatcher(
            "node1",
            new NotificationSender(vertx),
            Clock.systemUTC(),
            events,
            new DeliveryCounts(meters),
            new LatestOverview(),
            () -> Plan.EMPTY);

    @AfterEach
    void stop() {
        notifications.close();
        events.close();
        server.close();
        vertx.close();
    }

    private NotificationReceiver receiver(String name, String path, Duration groupFor) {
        return new NotificationReceiver(
                name,
                new NotificationReceiver.Webhook(
                        new NotificationReceiver.Address.Written(URI.create(server.url(path))),
                        Optional.empty(),
                        Optional.empty()),
                Optional.empty(),
                Selection.DEFAULT,
                new Pace(Duration.ZERO, groupFor, Duration.ZERO, 1_000));
    }

    private NotificationReceiver channel(NotificationReceiver.Messenger service) {
        return new NotificationReceiver(
                "channel",
                new NotificationReceiver.Channel(
                        service,
                        new NotificationReceiver.Address.Written(URI.create(server.url("/ops"))),
                        Optional.empty(),
                        "!a:b.org"),
                Optional.empty(),
                new Selection(Event.Level.WARN, Set.of("backend_down"), Set.of()),
                new Pace(Duration.ZERO, Duration.ZERO, Duration.ZERO, 1_000));
    }

    /** The requests whose text names that backend. */
    private List<ReceivingServer.Posted> about(String backend) {
        return server.posted().stream()
                .filter(posted -> posted.body().contains(backend))
                .toList();
    }

    private static Event down(String backend) {
        return Event.warn("backend_down").service("web").backend(backend).reason("refused");
    }

    @Test
    void aStopLeavesNothingThatTheNextStartTakesForAPowerCut(@TempDir Path state) throws IOException {
        Files.writeString(state.resolve("running.json"), "{\"format\": 1, \"boot\": \"an earlier one\"}");
        List<Event> told = new ArrayList<>();

        for (int start = 0; start < 2; start++) {
            try (UncleanStopNotifier stage = new UncleanStopNotifier(state, told::add)) {
                stage.start();
            }
        }

        assertThat(told).singleElement().asString().contains("power cut");
    }

    private static Event up(String backend) {
        return Event.info("backend_up").service("web").backend(backend).reason("passed");
    }

    private List<JsonNode> sent(String path) {
        return server.posted().stream()
                .filter(posted -> posted.path().equals(path))
                .map(ReceivingServer.Posted::json)
                .toList();
    }

    private void awaitSent(String path, int messages) {
        await().atMost(TIMEOUT).until(() -> sent(path).size() >= messages);
    }

    private double count(String receiver, String result) {
        return meters.get("outrider.notifications")
                .tag("receiver", receiver)
                .tag("result", result)
                .counter()
                .count();
    }

    private List<Event> emitted(String name) {
        return events.since(0).stream()
                .map(recorded -> recorded.event())
                .filter(event -> event.name().equals(name))
                .toList();
    }

    @Test
    void whatHappensTogetherIsOneMessageAndItsEndAnother() {
        notifications.follow(List.of(receiver("hook", "/hook", Duration.ofMillis(300))));

        events.emit(down("node1:80"));
        events.emit(down("node2:80"));
        awaitSent("/hook", 1);
        events.emit(up("node1:80"));
        events.emit(up("node2:80"));
        awaitSent("/hook", 2);

        assertThat(sent("/hook").get(0).path("items")).hasSize(2);
        assertThat(sent("/hook").get(1).path("items")).hasSize(2);
        assertThat(sent("/hook").get(1).path("items").get(0).path("kind").asText())
                .isEqualTo("over");
        await().atMost(TIMEOUT).until(() -> count("hook", "success") == 2);
    }

    @Test
    void aFailingReceiverIsReportedOnceAndGetsEverythingWhenItIsBack() {
        server.answers(503, Map.of(), "");
        notifications.follow(List.of(receiver("hook", "/hook", Duration.ZERO)));

        events.emit(down("node1:80"));
        awaitSent("/hook", 2);
        events.emit(down("node2:80"));
        server.answers(200, Map.of(), "ok");
        await().atMost(TIMEOUT).until(() -> !emitted("notification_recovered").isEmpty());

        assertThat(emitted("notification_failed")).hasSize(1);
        assertThat(emitted("notification_failed").getFirst().backend()).contains("hook");
        assertThat(emitted("notification_failed").getFirst().reason().orElseThrow())
                .startsWith("HTTP 503");
        assertThat(sent("/hook").getLast().path("items")).hasSize(2);
        assertThat(count("hook", "failure")).isGreaterThanOrEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource({
        "429, daily quota reached",
        "403, forbidden",
        "302, ''",
        "200, <!DOCTYPE html>Log in",
        "200, {\"ok\":false}"
    })
    void aReceiverThatTakesNothingIsACauseUntilItIsCorrected(int status, String body) {
        server.answers(status, Map.of(), body);
        notifications.follow(List.of(channel(NotificationReceiver.Messenger.MATTERMOST)));
        events.emit(down("node1:80"));
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(events.faults()
                                .flatMap(fault -> fault.cause().stream())
                                .toList())
                        .extracting(Cause::title)
                        .containsExactly("alerts cannot be delivered to the receiver channel"));
        assertThat(notifications.reports())
                .flatExtracting(AlertDeliveryReport::delivered)
                .isEmpty();

        events.emit(up("node1:80"));
        server.answers(200, Map.of(), "ok");
        notifications.follow(List.of(channel(NotificationReceiver.Messenger.TEAMS)));

        await().atMost(TIMEOUT)
                .until(() -> events.faults()
                        .flatMap(fault -> fault.cause().stream())
                        .toList()
                        .isEmpty());
    }

    @Test
    void aReceiverThatHangsDelaysNoOther() {
        server.hangs();
        ReceivingServer quick = new ReceivingServer();
        NotificationReceiver other = new NotificationReceiver(
                "quick",
                new NotificationReceiver.Webhook(
                        new NotificationReceiver.Address.Written(URI.create(quick.url("/quick"))),
                        Optional.empty(),
                        Optional.empty()),
                Optional.empty(),
                new Selection(Event.Level.WARN, Set.of("backend_down"), Set.of()),
                new Pace(Duration.ZERO, Duration.ZERO, Duration.ZERO, 1_000));
        notifications.follow(List.of(receiver("hook", "/hook", Duration.ZERO), other));

        events.emit(down("node1:80"));
        awaitSent("/hook", 1);
        for (int i = 0; i < 10_000; i++) {
            events.emit(down("node2:" + i));
        }
        await().atMost(TIMEOUT).until(() -> quick.posted().size() >= 2);

        assertThat(emitted("notification_failed")).isEmpty();
        quick.close();
    }

    @Test
    void receiversComeChangeAndGo() {
        notifications.follow(List.of(receiver("hook", "/old", Duration.ZERO)));
        events.emit(down("node1:80"));
        awaitSent("/old", 1);
        await().atMost(TIMEOUT).until(() -> count("hook", "success") == 1);

        notifications.follow(List.of(receiver("hook", "/new", Duration.ZERO)));
        events.emit(up("node1:80"));
        awaitSent("/new", 1);

        assertThat(sent("/new").getFirst().path("items").get(0).path("kind").asText())
                .isEqualTo("over");
        notifications.follow(List.of());
        events.emit(down("node1:80"));
        assertThat(meters.find("outrider.notifications").counters()).isEmpty();
    }

    @Test
    void aMessageThatApprisePassedToSomeTargetsIsNotSentAgain() {
        server.answers(
                424,
                Map.of(),
                APPRISE_424.formatted("[\"INFO\", \"2026-12-26 07:54:57,269\", \"Sent JSON POST notification.\"]"));
        notifications.follow(List.of(channel(NotificationReceiver.Messenger.APPRISE)));

        events.emit(down("node1:80"));
        await().atMost(TIMEOUT).until(() -> !emitted("notification_failed").isEmpty());
        events.emit(down("node2:80"));
        await().atMost(TIMEOUT).until(() -> !about("node2:80").isEmpty());

        assertThat(about("node1:80")).singleElement().returns("info", posted -> posted.header("X-apprise-log-level"));
        assertThat(emitted("notification_failed").getFirst().reason().orElseThrow())
                .contains("only some of its targets", "not sent again");
    }

    @Test
    void aMessageThatApprisePassedToNoTargetIsSentAgain() {
        server.answers(
                424, Map.of(), APPRISE_424.formatted("[\"WARNING\", \"2026-12-26 07:54:57,269\", \"Failed to send\"]"));
        notifications.follow(List.of(channel(NotificationReceiver.Messenger.APPRISE)));

        events.emit(down("node1:80"));

        await().atMost(TIMEOUT).until(() -> about("node1:80").size() >= 2);
    }

    @Test
    void aRetryKeepsItsMatrixTransactionIdUntilThereIsMoreToTell() {
        server.answers(504, Map.of(), "");
        notifications.follow(List.of(channel(NotificationReceiver.Messenger.MATRIX)));

        events.emit(down("node1:80"));
        await().atMost(TIMEOUT).until(() -> about("node1:80").size() >= 2);
        events.emit(down("node2:80"));
        await().atMost(TIMEOUT).until(() -> !about("node2:80").isEmpty());

        String first = server.posted().getFirst().path();
        assertThat(server.posted().get(1).path()).isEqualTo(first);
        assertThat(about("node2:80").getFirst().path()).isNotEqualTo(first);
    }
}
