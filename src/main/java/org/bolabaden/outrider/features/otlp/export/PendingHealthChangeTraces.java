package org.bolabaden.outrider.features.otlp.export;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * The verdicts whose traces are not complete yet. The record is immutable and bounded: beyond {@value #MAX_TRACES}, as
 * when HAProxy is down, the oldest are dropped.
 *
 * @param haproxy whether there is an HAProxy; without one, a trace ends with the plan
 * @param unplanned the verdicts that no plan includes yet, the oldest first
 * @param unproven the verdicts in plans that HAProxy is not yet confirmed to follow, the oldest first
 */
record PendingHealthChangeTraces(boolean haproxy, List<HealthChangeTrace> unplanned, List<HealthChangeTrace> unproven) {
    static final int MAX_TRACES = 1_000;

    /** Creates the state with no open trace. */
    PendingHealthChangeTraces(boolean haproxy) {
        this(haproxy, List.of(), List.of());
    }

    /** The verdicts' OTLP traces after an update: those that are still open, and those that the update completed. */
    record Step(PendingHealthChangeTraces next, List<HealthChangeTrace> done) {}

    PendingHealthChangeTraces judged(HealthChangeTrace trace) {
        return new PendingHealthChangeTraces(haproxy, latest(unplanned, List.of(trace)), unproven);
    }

    /**
     * Records a plan, which includes every verdict that existed when the planner began.
     *
     * @param began when the planner read the verdicts
     */
    Step planned(long sequence, Instant began, Instant ended) {
        List<HealthChangeTrace> had = new ArrayList<>();
        List<HealthChangeTrace> left = new ArrayList<>();
        for (HealthChangeTrace trace : unplanned) {
            if (trace.judged().isAfter(began)) {
                left.add(trace);
            } else {
                had.add(trace.planned(sequence, began, ended));
            }
        }
        return haproxy
                ? new Step(new PendingHealthChangeTraces(true, left, latest(unproven, had)), List.of())
                : new Step(new PendingHealthChangeTraces(false, left, List.of()), had);
    }

    /** Records that HAProxy was confirmed to follow the given plan, and so all earlier ones. */
    Step proven(long sequence, Instant at) {
        List<HealthChangeTrace> done = new ArrayList<>();
        List<HealthChangeTrace> left = new ArrayList<>();
        for (HealthChangeTrace trace : unproven) {
            if (trace.planned().filter(plan -> plan.sequence() <= sequence).isPresent()) {
                done.add(trace.proven(at));
            } else {
                left.add(trace);
            }
        }
        return new Step(new PendingHealthChangeTraces(haproxy, unplanned, left), done);
    }

    private static List<HealthChangeTrace> latest(List<HealthChangeTrace> before, List<HealthChangeTrace> more) {
        List<HealthChangeTrace> all = new ArrayList<>(before);
        all.addAll(more);
        return List.copyOf(all.subList(Math.max(0, all.size() - MAX_TRACES), all.size()));
    }
}
