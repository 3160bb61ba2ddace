package org.bolabaden.outrider.features.otlp.export;

import static org.assertj.core.api.Assertions.assertThat;

import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.Attributes;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class PendingHealthChangeTracesTest {
    private static final Instant START = Instant.parse("2026-11-28T03:00:00Z");

    private static Instant at(int second) {
        return START.plusSeconds(second);
    }

    private static Attributes about(String backend) {
        return Attributes.of(AttributeKey.stringKey("outrider.backend"), backend);
    }

    private static HealthChangeTrace trace(String backend, int judged) {
        return new HealthChangeTrace(
                about(backend),
                Optional.of(new HealthChangeTrace.Span(at(judged - 1), at(judged))),
                at(judged),
                Optional.empty(),
                Optional.empty());
    }

    @Test
    void aVerdictIsDoneWhenHaproxyFollowsAPlanThatHasIt() {
        PendingHealthChangeTraces.Step planned =
                new PendingHealthChangeTraces(true).judged(trace("a:1", 10)).planned(7, at(11), at(12));
        assertThat(planned.done()).isEmpty();

        PendingHealthChangeTraces.Step proven = planned.next().proven(8, at(13));
        assertThat(proven.done()).singleElement().satisfies(trace -> {
            assertThat(trace.began()).isEqualTo(at(9));
            assertThat(trace.ended()).isEqualTo(at(13));
            assertThat(trace.planned().orElseThrow().sequence()).isEqualTo(7);
        });
        assertThat(proven.next()).isEqualTo(new PendingHealthChangeTraces(true));
    }

    @Test
    void aVerdictThatCameAfterThePlanWasLookedAtWaitsForTheNext() {
        PendingHealthChangeTraces.Step step =
                new PendingHealthChangeTraces(true).judged(trace("a:1", 10)).planned(7, at(9), at(12));

        assertThat(step.next().proven(7, at(13)).done()).isEmpty();
        assertThat(step.next()
                        .planned(8, at(14), at(15))
                        .next()
                        .proven(8, at(16))
                        .done())
                .hasSize(1);
    }

    @Test
    void anOlderPlansProofEndsNothingOfALaterOne() {
        PendingHealthChangeTraces traces = new PendingHealthChangeTraces(true)
                .judged(trace("a:1", 10))
                .planned(7, at(11), at(12))
                .next();

        assertThat(traces.proven(6, at(13)).done()).isEmpty();
    }

    @Test
    void withoutHaproxyTheTraceEndsWithThePlan() {
        PendingHealthChangeTraces.Step step =
                new PendingHealthChangeTraces(false).judged(trace("a:1", 10)).planned(7, at(11), at(12));

        assertThat(step.done())
                .singleElement()
                .satisfies(trace -> assertThat(trace.ended()).isEqualTo(at(12)));
        assertThat(step.next()).isEqualTo(new PendingHealthChangeTraces(false));
    }

    @Test
    void whileHaproxyIsAwayTheOldestAreGivenUp() {
        PendingHealthChangeTraces traces = new PendingHealthChangeTraces(true);
        for (int i = 0; i < 3 * PendingHealthChangeTraces.MAX_TRACES; i++) {
            traces = traces.judged(trace("a:" + i, i)).planned(i, at(i), at(i)).next();
        }

        assertThat(traces.unplanned()).isEmpty();
        assertThat(traces.unproven()).hasSize(PendingHealthChangeTraces.MAX_TRACES);
        assertThat(traces.unproven().getLast().about())
                .isEqualTo(about("a:" + (3 * PendingHealthChangeTraces.MAX_TRACES - 1)));
    }

    @Property
    void everyVerdictIsDoneOnceAndNoSoonerThanItsPlan(@ForAll @Size(max = 60) List<@IntRange(max = 2) Integer> steps) {
        PendingHealthChangeTraces traces = new PendingHealthChangeTraces(true);
        List<HealthChangeTrace> done = new ArrayList<>();
        int judged = 0;
        for (int now = 0; now < steps.size(); now++) {
            PendingHealthChangeTraces.Step step = switch (steps.get(now)) {
                case 0 -> new PendingHealthChangeTraces.Step(traces.judged(trace("a:" + judged++, now)), List.of());
                case 1 -> traces.planned(now, at(now), at(now));
                default -> traces.proven(now, at(now));
            };
            traces = step.next();
            done.addAll(step.done());
        }

        assertThat(done).extracting(HealthChangeTrace::about).doesNotHaveDuplicates();
        assertThat(done.size() + traces.unplanned().size() + traces.unproven().size())
                .isEqualTo(judged);
        assertThat(done)
                .allSatisfy(trace -> assertThat(trace.proven().orElseThrow())
                        .isAfterOrEqualTo(trace.planned().orElseThrow().made().ended()));
    }
}
