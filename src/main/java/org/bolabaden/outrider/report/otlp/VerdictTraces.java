package org.bolabaden.outrider.report.otlp;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * The verdicts whose traces are not complete yet. The record is immutable and bounded: beyond {@value #MOST}, as when
 * HAProxy is down, the oldest are dropped.
 *
 * @param haproxy whether there is an HAProxy; without one, a trace ends with the plan
 * @param unplanned the verdicts that no plan includes yet, the oldest first
 * @param unproven the verdicts in plans that HAProxy is not yet confirmed to follow, the oldest first
 */
record VerdictTraces(boolean haproxy, List<VerdictTrace> unplanned, List<VerdictTrace> unproven) {
    static final int MOST = 1_000;

    /** Creates the state with no open trace. */
    VerdictTraces(boolean haproxy) {
        this(haproxy, List.of(), List.of());
    }

    /** The verdicts' OTLP traces after an update: those that are still open, and those that the update completed. */
    record Step(VerdictTraces next, List<VerdictTrace> done) {}

    VerdictTraces judged(VerdictTrace trace) {
        return new VerdictTraces(haproxy, latest(unplanned, List.of(trace)), unproven);
    }

    /**
     * Records a plan, which includes every verdict that existed when the planner began.
     *
     * @param began when the planner read the verdicts
     */
    Step planned(long sequence, Instant began, Instant ended) {
        List<VerdictTrace> had = new ArrayList<>();
        List<VerdictTrace> left = new ArrayList<>();
        for (VerdictTrace trace : unplanned) {
            if (trace.judged().isAfter(began)) {
                left.add(trace);
            } else {
                had.add(trace.planned(sequence, began, ended));
            }
        }
        return haproxy
                ? new Step(new VerdictTraces(true, left, latest(unproven, had)), List.of())
                : new Step(new VerdictTraces(false, left, List.of()), had);
    }

    /** Records that HAProxy was confirmed to follow the given plan, and so all earlier ones. */
    Step proven(long sequence, Instant at) {
        List<VerdictTrace> done = new ArrayList<>();
        List<VerdictTrace> left = new ArrayList<>();
        for (VerdictTrace trace : unproven) {
            if (trace.planned().filter(plan -> plan.sequence() <= sequence).isPresent()) {
                done.add(trace.proven(at));
            } else {
                left.add(trace);
            }
        }
        return new Step(new VerdictTraces(haproxy, unplanned, left), done);
    }

    private static List<VerdictTrace> latest(List<VerdictTrace> before, List<VerdictTrace> more) {
        List<VerdictTrace> all = new ArrayList<>(before);
        all.addAll(more);
        return List.copyOf(all.subList(Math.max(0, all.size() - MOST), all.size()));
    }
}
