package org.bolabaden.outrider.apply.haproxy;

import java.util.stream.Stream;
import org.bolabaden.outrider.plan.Plan;

/** A plan, and HAProxy's state after it was applied. Other threads read it, so that no report delays the applier. */
record Comparison(Plan plan, ServerMapping mapping, DesiredState desired, ActualState actual) {
    Stream<DesiredState.Pool> handWritten() {
        return desired.pools().stream().filter(DesiredState.Pool::handWritten);
    }
}
