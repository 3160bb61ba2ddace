package org.bolabaden.outrider.core.report.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.bolabaden.outrider.core.report.overview.CrashLoops;
import org.bolabaden.outrider.core.report.overview.Overview;
import org.bolabaden.outrider.core.report.overview.RedeployAlertSuppression;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.CauseKind;
import org.bolabaden.outrider.support.events.Condition;
import org.bolabaden.outrider.support.events.RequestPathStepFault;
import org.junit.jupiter.api.Test;

class CrashLoopIncidentTest {
    @Test
    void aCrashLoopIsOneIncidentFromItsFirstCrash() {
        Instant start = Instant.parse("2026-11-28T10:00:00Z");
        OpenIncidents open = new OpenIncidents(List.of(), start, start);
        CrashLoops loops = CrashLoops.NONE;
        List<Incident> ended = new ArrayList<>();

        for (int second = 0; second < 200; second++) {
            Instant now = start.plusSeconds(second);
            boolean down = second < 120 && second % 12 < 8;
            Condition condition = down ? Condition.DOWN : Condition.WELL;
            Cause crash = Cause.ofOutage(CauseKind.GONE, "wiki", "wiki is down", "exited", "", List.of("wiki"))
                    .began(now);
            Overview overview =
                    new Overview(condition, "", down ? List.of(crash) : List.of(), Map.of("wiki", condition), Map.of());
            loops = loops.after(overview, now);
            ended.addAll(open.see(loops.addedTo(overview).causes(), RedeployAlertSuppression.NONE, now));
        }

        assertThat(Incident.withoutCrashesOfLoops(ended))
                .extracting(Incident::text, Incident::began)
                .containsExactly(tuple("wiki keeps going down", start));
    }

    @Test
    void aNewSiteThatWaitsForItsCertificateIsInNoCrashLoop() {
        Instant start = Instant.parse("2026-11-28T10:00:00Z");
        Cause down = Cause.ofOutage(CauseKind.NAME, "wiki", "wiki has no certificate yet", "", "", List.of("wiki"))
                .began(start);
        Cause awaited = Cause.of(CauseKind.NAME, RequestPathStepFault.AWAITED, down.title(), "", "")
                .as(Condition.DOWN, down.down())
                .about(down.about())
                .began(start);
        Overview waiting = new Overview(Condition.DOWN, "", List.of(awaited), Map.of("wiki", Condition.DOWN), Map.of());
        Overview well = new Overview(Condition.WELL, "", List.of(), Map.of("wiki", Condition.WELL), Map.of());
        CrashLoops loops = CrashLoops.NONE;

        for (int second = 0; second < 10; second++) {
            loops = loops.after(second % 2 == 0 ? waiting : well, start.plusSeconds(second));
        }

        assertThat(loops.addedTo(well).causes()).isEmpty();
    }
}
