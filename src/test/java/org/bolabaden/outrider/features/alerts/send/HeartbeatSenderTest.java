package org.bolabaden.outrider.features.alerts.send;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.vertx.core.Vertx;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.bolabaden.outrider.core.config.settings.HeartbeatSettings;
import org.bolabaden.outrider.core.config.settings.NotificationReceiver;
import org.bolabaden.outrider.core.report.overview.Overview;
import org.bolabaden.outrider.support.events.Condition;
import org.bolabaden.outrider.support.events.Event;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class HeartbeatSenderTest {
    private static final String PATH = "/api/push/s3cr3tT0ken?status=up&msg=OK";

    private final Vertx vertx = Vertx.vertx();
    private final ReceivingServer monitor = new ReceivingServer();
    private final List<Event> events = new CopyOnWriteArrayList<>();
    private final AtomicBoolean serving = new AtomicBoolean(true);
    private final AtomicInteger turns = new AtomicInteger();
    private final HeartbeatSender sender = new HeartbeatSender(
            vertx, () -> turns.incrementAndGet() > 0 && serving.get(), events::add, Duration.ofMillis(20));

    @AfterEach
    void stop() {
        sender.close();
        monitor.close();
        vertx.close();
    }

    private void start() {
        sender.follow(Optional.of(new HeartbeatSettings(
                new NotificationReceiver.Address.Written(URI.create(monitor.url(PATH))), Optional.empty())));
    }

    @Test
    void theMonitorIsCalledAgainAndAgainButOnlyWhileTheNodeServes() {
        serving.set(false);
        start();
        await().until(() -> turns.get() > 3);
        assertThat(monitor.posted()).isEmpty();

        serving.set(true);

        await().until(() -> monitor.posted().size() > 1);
        assertThat(monitor.posted())
                .allMatch(call -> call.method().equals("GET") && call.path().equals(PATH));
        assertThat(events).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"404,no monitor s3cr3tT0ken,HTTP 404", "200,OK (not found),no check with that URL"})
    void refusedCallsAreReportedOnceWithoutTheUrlUntilOneIsTaken(int status, String body, String said) {
        monitor.answers(status, Map.of(), body);
        start();
        await().until(() -> monitor.posted().size() > 5);
        monitor.answers(200, Map.of(), "OK");

        await().until(() -> events.size() > 1);
        assertThat(events).extracting(Event::name).containsExactly("heartbeat_failed", "heartbeat_recovered");
        assertThat(events.getFirst().toString()).contains(said).doesNotContain("s3cr3t");
    }

    @Test
    void aFailureEndsWhenTheKeyIsRemoved() {
        monitor.answers(500, Map.of(), "");
        start();
        await().until(() -> !events.isEmpty());

        sender.follow(Optional.empty());

        await().until(() -> events.getLast().name().equals("heartbeat_recovered"));
    }

    @ParameterizedTest
    @CsvSource({"WELL,true", "PLANNED,true", "DOWN,false"})
    void aNodeServesUnlessAllItsServicesAreDown(Condition other, boolean serves) {
        Overview overview =
                new Overview(Condition.DOWN, "", List.of(), Map.of("wiki", Condition.DOWN, "shop", other), Map.of());

        assertThat(HeartbeatSender.showsService(overview)).isEqualTo(serves);
    }
}
