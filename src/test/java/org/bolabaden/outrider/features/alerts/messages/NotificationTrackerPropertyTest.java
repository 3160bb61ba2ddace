package org.bolabaden.outrider.features.alerts.messages;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;
import net.jqwik.api.Tuple;
import net.jqwik.api.constraints.IntRange;
import org.bolabaden.outrider.core.config.settings.NotificationReceiver.Pace;
import org.bolabaden.outrider.core.config.settings.NotificationReceiver.Selection;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.FaultKey;

/** Whatever happens, in whatever order, and however often a delivery fails. */
@Tag("slow")
class NotificationTrackerPropertyTest {
    /**
     * One step: time passes, something happens.
     *
     * @param arrives whether a message that is due then arrives
     */
    record Step(int seconds, Event event, boolean arrives) {}

    @Provide
    Arbitrary<List<Step>> histories() {
        Arbitrary<Event> backends = Combinators.combine(
                        Arbitraries.of("node1:80", "node2:80", "node3:80"), Arbitraries.of(true, false))
                .as((backend, up) -> up ? Heard.up("web", backend) : Heard.down("web", backend));
        Arbitrary<Event> others = Arbitraries.of(
                Event.error("haproxy_down").reason("gone"),
                Event.info("haproxy_up").reason("back"),
                Event.warn("haproxy_drift").service("web"),
                Event.warn("backend_down").service("web").backend("node1:80").muted("maintenance"),
                Event.info("started"));
        return Combinators.combine(
                        Arbitraries.integers().between(0, 120),
                        Arbitraries.frequencyOf(Tuple.of(4, backends), Tuple.of(1, others)),
                        Arbitraries.frequency(Tuple.of(4, true), Tuple.of(1, false)))
                .as(Step::new)
                .list()
                .ofMaxSize(80);
    }

    /** What the receiver believes, and every message that he got. */
    private static final class Reader {
        private final Set<FaultKey> believesBad = new HashSet<>();
        private final List<Instant> at = new ArrayList<>();

        void reads(NotificationMessage message) {
            assertThat(message.lines()).isNotEmpty();
            at.add(message.at());
            message.lines().forEach(line -> reads(line));
        }

        private void reads(NotificationLine line) {
            FaultKey key = subject(line);
            switch (line.kind()) {
                case BAD -> assertThat(believesBad.add(key)).isTrue();
                case OVER -> assertThat(believesBad.remove(key)).isTrue();
                case STILL -> assertThat(believesBad).contains(key);
                case NEWS, BRIEF -> {}
            }
        }

        private static FaultKey subject(NotificationLine line) {
            Event event = Event.warn(line.event());
            Event named = line.service().map(event::service).orElse(event);
            return FaultKey.of(line.backend().map(named::backend).orElse(named));
        }
    }

    private static FaultKey subjectOf(Event event) {
        return FaultKey.of(event);
    }

    private static ReceiverEventFilter filter(int mostPerHour) {
        return new ReceiverEventFilter(
                "phone",
                Selection.DEFAULT,
                new Pace(Duration.ZERO, Duration.ofSeconds(10), Duration.ofMinutes(5), mostPerHour),
                false);
    }

    private static Reader play(Heard heard, List<Step> history, Set<FaultKey> bad) {
        Reader reader = new Reader();
        for (Step step : history) {
            heard.after(step.seconds());
            if (step.arrives()) {
                heard.told().ifPresent(reader::reads);
            } else {
                heard.tracker().message(heard.now());
            }
            heard.hears(step.event());
            switch (AlertTransition.of(step.event())) {
                case OPENS -> {
                    if (!step.event().isMuted()) {
                        bad.add(subjectOf(step.event()));
                    }
                }
                case CLOSES, CLOSES_WITH_NEWS -> bad.remove(subjectOf(step.event()));
                case NEWS -> {}
            }
        }
        return reader;
    }

    @Property
    void inTheEndTheReaderBelievesWhatIs(@ForAll("histories") List<Step> history) {
        Heard heard = new Heard(filter(20));
        Set<FaultKey> bad = new HashSet<>();
        Reader reader = play(heard, history, bad);

        heard.after(Duration.ofMinutes(20)).told().ifPresent(reader::reads);

        assertThat(reader.believesBad).isEqualTo(bad);
    }

    @Property
    void noHourSeesMoreMessagesThanTheLimit(
            @ForAll("histories") List<Step> history, @ForAll @IntRange(min = 1, max = 7) int limit) {
        Heard heard = new Heard(filter(limit));
        List<Instant> at = play(heard, history, new HashSet<>()).at;

        for (int i = 0; i + limit < at.size(); i++) {
            assertThat(Duration.between(at.get(i), at.get(i + limit))).isGreaterThanOrEqualTo(Duration.ofHours(1));
        }
    }

    @Property
    void aMessageIsDueOnlyWhenThereIsSomethingToTell(@ForAll("histories") List<Step> history) {
        Heard heard = new Heard(filter(20));
        for (Step step : history) {
            heard.after(step.seconds()).hears(step.event());
            heard.tracker()
                    .due(heard.now())
                    .ifPresent(at ->
                            assertThat(heard.tracker().message(at).lines()).isNotEmpty());
        }
    }
}
