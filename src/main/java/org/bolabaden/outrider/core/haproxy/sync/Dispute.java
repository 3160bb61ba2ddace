package org.bolabaden.outrider.core.haproxy.sync;

import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import org.bolabaden.outrider.core.haproxy.desired.DesiredState;
import org.bolabaden.outrider.core.haproxy.desired.HealthCheckTypeDetector;
import org.bolabaden.outrider.core.plan.ServerStateChangeOptions.Order;

/**
 * The plan wants a server ready while HAProxy's own check has it down. In a backend that we render, that check is
 * overruled once, and again only after a while: two checkers that fight would make the server flap. In a hand-written
 * backend it stands. Immutable.
 *
 * @param open true while that lasts in a backend that we render
 * @param failingSince present while it lasts in a hand-written backend
 */
record Dispute(boolean open, OptionalLong overruledAt, OptionalLong failingSince) {
    static final Dispute NONE = new Dispute(false, OptionalLong.empty(), OptionalLong.empty());
    static final Duration TIMEOUT = Duration.ofSeconds(30);

    boolean mayOverrule(long nanos) {
        return overruledAt.isEmpty() || nanos - overruledAt.getAsLong() >= TIMEOUT.toNanos();
    }

    Dispute overruled(long nanos) {
        return new Dispute(open, OptionalLong.of(nanos), failingSince);
    }

    /** The dispute of a server that we have just forced up stays open, since HAProxy has yet to check it again. */
    Dispute after(ServerView view) {
        Optional<DesiredState.Pool> disputedIn = view.planned()
                .filter(planned -> planned.server().ready() && !planned.server().is(Order.SERVE_AS_IF_UP))
                .filter(_ -> view.state()
                        .filter(now -> now.checkedDown() && !now.markedDown())
                        .isPresent())
                .map(ServerView.Planned::pool);
        boolean fails = disputedIn.filter(DesiredState.Pool::handWritten).isPresent()
                && view.row()
                        .filter(row -> !HealthCheckTypeDetector.passed(row))
                        .isPresent();
        return new Dispute(
                disputedIn.filter(pool -> !pool.handWritten()).isPresent() || (open && !mayOverrule(view.nanos())),
                view.state().isPresent() ? overruledAt : OptionalLong.empty(),
                fails ? OptionalLong.of(failingSince.orElse(view.nanos())) : OptionalLong.empty());
    }
}
