package org.bolabaden.outrider.features.alerts.messages;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.support.events.AlertType;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.CauseKind;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.FaultKey;
import org.bolabaden.outrider.support.json.JsonTrees;
import org.junit.jupiter.api.Test;

class AlertmanagerBodyTest {
    @Test
    void anAlertOnAFollowedServerHasTheLabelsOfHaproxysExporter() throws IOException {
        Cause.About about = new Cause.About(
                Optional.empty(), Optional.of("be-shop"), Optional.of("10.0.0.1:80"), Optional.of("be:shop/one"));
        Cause cause =
                Cause.of(CauseKind.BACKEND, "one", "down", "", "").about(about).began(Instant.EPOCH);
        NotificationLine line = new NotificationLine(
                NotificationLine.Kind.BAD,
                Event.Level.WARN,
                AlertType.FAULT.word(),
                about.service(),
                about.backend(),
                "",
                Instant.EPOCH,
                Optional.empty(),
                1,
                Optional.of(new Alert(AlertType.FAULT, cause.key(), cause, false)),
                new FaultKey("fault", about.service(), about.backend()));

        String body = AlertmanagerBody.of(
                new NotificationMessage("alder", Instant.EPOCH, List.of(line), 1, 0, Optional.empty(), false),
                Duration.ZERO);

        assertThat(JsonTrees.parse(body).at("/0/labels").toString())
                .contains("\"proxy\":\"be:shop\"", "\"server\":\"one\"");
    }
}
