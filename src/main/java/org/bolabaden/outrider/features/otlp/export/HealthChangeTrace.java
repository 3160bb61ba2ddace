package org.bolabaden.outrider.features.otlp.export;

import io.opentelemetry.api.common.Attributes;
import java.time.Instant;
import java.util.Optional;

/**
 * The progress of one verdict, from the check that decided it to the confirmation that HAProxy follows it.
 *
 * @param about what changed, and why
 * @param check when the deciding check began and ended; empty if no check decided it
 * @param judged when the verdict changed
 * @param planned the plan that includes the verdict; empty if there is none yet
 * @param proven when HAProxy was confirmed to follow that plan; empty if not yet, or if there is no HAProxy
 */
record HealthChangeTrace(
        Attributes about, Optional<Span> check, Instant judged, Optional<PlanOf> planned, Optional<Instant> proven) {

    /** A stretch of time. */
    record Span(Instant began, Instant ended) {}

    /** A plan by its number, and when it was made. */
    record PlanOf(long sequence, Span made) {}

    Instant began() {
        return check.map(Span::began).orElse(judged);
    }

    Instant ended() {
        return proven.or(() -> planned.map(plan -> plan.made().ended())).orElse(judged);
    }

    HealthChangeTrace planned(long sequence, Instant began, Instant ended) {
        return new HealthChangeTrace(
                about, check, judged, Optional.of(new PlanOf(sequence, new Span(began, ended))), proven);
    }

    HealthChangeTrace proven(Instant at) {
        return new HealthChangeTrace(about, check, judged, planned, Optional.of(at));
    }
}
