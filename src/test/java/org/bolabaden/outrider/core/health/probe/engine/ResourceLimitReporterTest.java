package org.bolabaden.outrider.core.health.probe.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.bolabaden.outrider.support.events.Event;
import org.junit.jupiter.api.Test;

class ResourceLimitReporterTest {
    private final List<Event> events = new ArrayList<>();
    private final ResourceLimitReporter limits =
            new ResourceLimitReporter(events::add, new ProbeCounters(), new FileDescriptorShortage());
    private long now = 1_000;

    private void later(int seconds) {
        now += Duration.ofSeconds(seconds).toNanos();
        limits.checkRecovery(now);
    }

    @Test
    void aLimitIsToldOnceHoweverOftenItIsMetAndOnceWhenItIsOver() {
        limits.met("cannot open a socket", now);
        later(9);
        limits.met("cannot open a socket", now);
        later(9);
        assertThat(events).extracting(Event::name).containsExactly("probe_limited");

        later(2);
        later(60);

        assertThat(events).extracting(Event::name).containsExactly("probe_limited", "probe_unlimited");
        assertThat(events.getLast().reason().orElse("")).contains("2 health checks had been postponed");
    }

    @Test
    void theNextOneIsToldAgain() {
        limits.met("cannot open a socket", now);
        later(11);
        limits.met("cannot open a socket", now);

        assertThat(events).extracting(Event::name).containsExactly("probe_limited", "probe_unlimited", "probe_limited");
    }

    @Test
    void aFailureIsSpoiltByAShortageThatWasSeenSinceItBegan() {
        FileDescriptorShortage shortage = new FileDescriptorShortage();
        assertThat(shortage.mayHaveCaused(10)).isFalse();

        shortage.seen(20);

        assertThat(shortage.mayHaveCaused(10)).isTrue();
        assertThat(shortage.mayHaveCaused(30)).isFalse();
    }
}
