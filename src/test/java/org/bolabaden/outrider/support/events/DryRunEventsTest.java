package org.bolabaden.outrider.support.events;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class DryRunEventsTest {
    @Test
    void anEjectionIsNotReportedAndAFailedHealthCheckIs() {
        Event down = Event.warn("backend_down").reason("refused");

        assertThat(DryRunEvents.of(Event.warn("backend_ejected"))).isEmpty();
        assertThat(DryRunEvents.of(down)).contains(down);
    }

    @Test
    void aDecisionSaysThatItIsNotApplied() {
        assertThat(DryRunEvents.of(Event.info("primary_offered").reason("2 of 3 Sentinels"))
                        .flatMap(Event::reason))
                .contains("dry run, not applied to HAProxy: 2 of 3 Sentinels");
    }

    @Test
    void aMutedDecisionStaysMuted() {
        Event panic = DryRunEvents.of(Event.warn("panic").muted("maintenance")).orElseThrow();

        assertThat(panic.isMuted()).isTrue();
        assertThat(panic.reason().orElseThrow()).contains("dry run");
    }
}
