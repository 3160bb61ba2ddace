package org.bolabaden.outrider.report.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.bolabaden.outrider.report.verdict.CrashLoops;
import org.bolabaden.outrider.report.verdict.UpdateGrace;
import org.bolabaden.outrider.report.verdict.Verdict;
import org.bolabaden.outrider.support.cause.Cause;
import org.bolabaden.outrider.support.cause.Condition;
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
            Cause crash = Cause.ofOutage("gone", "wiki", "wiki is down", "exited", "", now, List.of("wiki"));
            Verdict verdict =
                    new Verdict(condition, "", down ? List.of(crash) : List.of(), Map.of("wiki", condition), Map.of());
            loops = loops.after(verdict, now);
            ended.addAll(open.see(loops.addedTo(verdict).causes(), UpdateGrace.NONE, now));
        }

        assertThat(Incident.withoutCrashesOfLoops(ended))
                .extracting(Incident::text, Incident::began)
                .containsExactly(tuple("wiki keeps going down", start));
    }
}
