package org.bolabaden.outrider.core.health.sentinel;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.health.sentinel.decision.Failover;
import org.bolabaden.outrider.core.health.sentinel.decision.Failover.Kind;
import org.bolabaden.outrider.core.health.sentinel.decision.FailoverHistory;
import org.bolabaden.outrider.core.health.sentinel.decision.Primary;
import org.bolabaden.outrider.core.health.sentinel.decision.PrimaryState;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.names.Endpoint;
import org.jspecify.annotations.Nullable;

/** Derives the events about a primary by comparing two states of one service. Pure. */
public final class PrimaryEvents {
    private static final String NO_PRIMARY = "none";

    private PrimaryEvents() {}

    /**
     * Returns the events for a failover or conflict that an observation began or ended, before a decision is in force.
     */
    public static List<Event> seen(PrimaryTracker.Step step) {
        PrimaryState after = step.after();
        ServiceName service = after.tracked().service();
        Optional<Failover> was = step.before().history().current();
        Optional<Failover> is = after.history().current();
        List<Event> events = new ArrayList<>();
        if (is.isPresent() && !is.equals(was) && !sameBeginning(was, is)) {
            first(is)
                    .filter(first -> first.kind() != Kind.OFFERED)
                    .ifPresent(first -> events.add(about(
                                    Event.info("failover_started"),
                                    service,
                                    is.get().from())
                            .reason(first.kind().word() + " by " + first.detail())));
        }
        abandoned(was, is)
                .ifPresent(
                        why -> events.add(about(Event.info("failover_abandoned"), service, was.flatMap(Failover::from))
                                .reason(why)));
        if (step.before().contested().isEmpty()) {
            after.contested()
                    .ifPresent(why -> events.add(Event.warn("primary_contested")
                            .service(service)
                            .reason(why + "; Outrider does" + " not switch the primary until only one"
                                    + " backend reports that role")));
        }
        return events;
    }

    private static boolean sameBeginning(Optional<Failover> was, Optional<Failover> is) {
        return was.isPresent() && first(was).equals(first(is));
    }

    private static Optional<Failover.Step> first(Optional<Failover> failover) {
        return failover.filter(known -> !known.steps().isEmpty())
                .map(known -> known.steps().getFirst());
    }

    /** Returns why the failover ended without a new primary, if it did so in this step. */
    public static Optional<String> abandoned(PrimaryTracker.Step step) {
        return abandoned(
                step.before().history().current(), step.after().history().current());
    }

    private static Optional<String> abandoned(Optional<Failover> was, Optional<Failover> is) {
        if (was.isEmpty() || was.equals(is) || was.get().at(Kind.ABANDONED).isPresent()) {
            return Optional.empty();
        }
        if (is.isEmpty()) {
            return Optional.of("the primary is back");
        }
        return is.get().steps().stream()
                .filter(step -> step.kind() == Kind.ABANDONED)
                .map(Failover.Step::detail)
                .findFirst();
    }

    /**
     * Returns the event for a primary that is newly offered or withheld.
     *
     * @param before the state that was in force; null if the service is new
     */
    public static Optional<Event> published(@Nullable PrimaryState before, PrimaryState after) {
        Primary was = before == null ? new Primary.Unknown(java.util.Set.of(), "") : before.primary();
        ServiceName service = after.tracked().service();
        String from = Optional.ofNullable(before)
                .flatMap(PrimaryState::offeredAt)
                .map(Endpoint::toString)
                .orElse(NO_PRIMARY);
        Primary is = after.primary();
        if (is instanceof Primary.Offered now && !was.offered().equals(now.offered())) {
            Event event = Event.info("primary_offered")
                    .service(service)
                    .backend(now.backend().endpoint())
                    .change(from, now.backend().endpoint())
                    .reason(now.proof());
            return Optional.of(took(after.history()).map(event::took).orElse(event));
        }
        if (is instanceof Primary.Withheld now && !(was instanceof Primary.Withheld)) {
            return Optional.of(Event.warn("primary_withheld")
                    .service(service)
                    .change(from, NO_PRIMARY)
                    .reason(now.reason()));
        }
        return Optional.empty();
    }

    /** Returns the time from the first sign of the failover to the offer of the new primary. */
    private static Optional<Duration> took(FailoverHistory history) {
        Optional<Failover> current =
                history.current().filter(known -> known.from().isPresent());
        return current.flatMap(known -> known.at(Kind.OFFERED))
                .flatMap(offered -> first(current).map(step -> Duration.between(step.at(), offered)))
                .filter(time -> !time.isNegative());
    }

    private static Event about(Event event, ServiceName service, Optional<Endpoint> backend) {
        return backend.map(address -> event.service(service).backend(address)).orElseGet(() -> event.service(service));
    }
}
