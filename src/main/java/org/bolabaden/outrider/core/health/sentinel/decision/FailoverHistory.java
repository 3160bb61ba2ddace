package org.bolabaden.outrider.core.health.sentinel.decision;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.bolabaden.outrider.core.health.sentinel.decision.Failover.Kind;
import org.bolabaden.outrider.core.health.sentinel.replies.Epoch;
import org.bolabaden.outrider.core.health.sentinel.replies.RedisRole;
import org.bolabaden.outrider.core.health.sentinel.replies.SentinelEvent;
import org.bolabaden.outrider.support.names.Endpoint;

/**
 * The current and the recent failovers of one service. Pure. It only records; no decision depends on it.
 *
 * @param past the finished failovers, the newest last
 * @param current the failover that is under way, or the latest one, which may still get its last steps
 */
public record FailoverHistory(List<Failover> past, Optional<Failover> current) {
    /** The history of a service without any failover. */
    static final FailoverHistory NONE = new FailoverHistory(List.of(), Optional.empty());

    private static final int KEPT = 20;
    // A sign of a failover this long after a new primary was put in use is recorded as a new failover, although
    // Sentinel's own failover-timeout is 3 minutes by default.
    private static final Duration SETTLED = Duration.ofSeconds(5);

    private static final Set<Kind> FIRST_SIGNS = Set.of(Kind.SDOWN, Kind.ODOWN, Kind.ELECTED);

    public FailoverHistory {
        past = List.copyOf(past);
    }

    /** Returns all failovers, the newest last. The first offer after a start replaces no primary and is left out. */
    public List<Failover> all() {
        List<Failover> all = new ArrayList<>(past);
        current.filter(failover -> !firstOffer(failover)).ifPresent(all::add);
        return all;
    }

    private static boolean firstOffer(Failover failover) {
        return failover.from().isEmpty()
                && !failover.steps().isEmpty()
                && failover.steps().getFirst().kind() == Kind.OFFERED;
    }

    /** Returns true if a failover has begun and no new primary is offered yet. */
    boolean awaits() {
        return lacks(Kind.OFFERED) && lacks(Kind.ABANDONED);
    }

    /** Returns true if there is a current failover, and it has no such step yet. */
    private boolean lacks(Kind kind) {
        return current.isPresent() && current.get().at(kind).isEmpty();
    }

    FailoverHistory after(SentinelObservation observation, TrackedService tracked, LastPrimaryDecision primary) {
        return switch (observation) {
            case SentinelObservation.Heard heard ->
                heard.event() instanceof SentinelEvent.OfMaster event
                                && event.master().equals(tracked.master())
                        ? heard(heard, event, tracked, primary)
                        : this;
            case SentinelObservation.Answered answered ->
                answered.role() instanceof RedisRole.Master ? promoted(answered) : this;
            case SentinelObservation.Noted noted -> noted(noted, tracked);
            case SentinelObservation.Viewed _, SentinelObservation.Lost _, SentinelObservation.Ticked _ -> this;
        };
    }

    /**
     * HAProxy cuts the sessions of a dead primary before a Sentinel misses it. That is no step of the failover which
     * made that server the primary.
     */
    private FailoverHistory noted(SentinelObservation.Noted noted, TrackedService tracked) {
        boolean ofTheNewPrimary = current.flatMap(Failover::to)
                .map(tracked.listed()::get)
                .filter(to -> to.endpoint().toString().equals(noted.backend()))
                .isPresent();
        boolean belongs = noted.kind() == Kind.SESSIONS_CUT ? !ofTheNewPrimary : ofTheNewPrimary;
        return belongs ? step(noted.kind(), noted.at(), noted.detail()) : this;
    }

    private FailoverHistory heard(
            SentinelObservation.Heard heard,
            SentinelEvent.OfMaster event,
            TrackedService tracked,
            LastPrimaryDecision primary) {
        String by = heard.sentinel().toString();
        Instant at = heard.at();
        return switch (event) {
            case SentinelEvent.SubjectivelyDown down ->
                down.down() ? begun(at, tracked, primary).step(Kind.SDOWN, at, by) : recovered();
            case SentinelEvent.ObjectivelyDown down ->
                down.down() ? begun(at, tracked, primary).step(Kind.ODOWN, at, by) : this;
            case SentinelEvent.ElectedLeader elected ->
                begun(at, tracked, primary).step(Kind.ELECTED, at, by);
            case SentinelEvent.SelectedReplica chosen ->
                begun(at, tracked, primary, chosen.replica())
                        .choosing(chosen.replica())
                        .step(Kind.SELECTED, at, chosen.replica() + " by " + by);
            case SentinelEvent.FailoverAborted given -> awaits() ? step(Kind.ABANDONED, at, given.why()) : this;
            case SentinelEvent.TryFailover _, SentinelEvent.SwitchMaster _, SentinelEvent.Other _ -> this;
        };
    }

    /** Drops the current failover if the primary came back before a leader was elected or another server offered. */
    private FailoverHistory recovered() {
        return lacks(Kind.ELECTED) && lacks(Kind.OFFERED) ? new FailoverHistory(past, Optional.empty()) : this;
    }

    private FailoverHistory promoted(SentinelObservation.Answered answered) {
        return lacks(Kind.PROMOTED)
                        && current.flatMap(Failover::to)
                                .filter(answered.redis()::equals)
                                .isPresent()
                ? step(Kind.PROMOTED, answered.at(), answered.redis().toString())
                : this;
    }

    /**
     * Marks a failover as abandoned if it has made no progress for a while and a majority confirms the present primary.
     * A leading Sentinel that dies reports no abort.
     */
    FailoverHistory settled(Instant now, String why) {
        return awaits() && quiet(current.orElseThrow(), now) ? step(Kind.ABANDONED, now, why) : this;
    }

    private static boolean quiet(Failover failover, Instant now) {
        return failover.steps().isEmpty()
                || failover.steps().getLast().at().plus(FailoverInput.OUTLIER).isBefore(now);
    }

    FailoverHistory decided(
            FailoverDecision decision, LastPrimaryDecision before, TrackedService tracked, Instant now) {
        return switch (decision) {
            case FailoverDecision.Offer offer ->
                begun(now, tracked, before, offer.primary())
                        .choosing(offer.primary())
                        .at(offer.epoch())
                        .step(Kind.OFFERED, now, offer.reason());
            case FailoverDecision.Confirm confirm ->
                lacks(Kind.CONFIRMED) && !lacks(Kind.OFFERED)
                        ? at(confirm.epoch()).step(Kind.CONFIRMED, now, confirm.reason())
                        : this;
            case FailoverDecision.Keep _, FailoverDecision.Depose _ -> this;
        };
    }

    /**
     * Starts a new failover if the current one has already offered another server: two failovers followed each other at
     * once.
     */
    private FailoverHistory begun(Instant now, TrackedService tracked, LastPrimaryDecision primary, Endpoint to) {
        boolean another = current.filter(failover -> failover.at(Kind.OFFERED).isPresent()
                        && failover.to().filter(to::equals).isEmpty())
                .isPresent();
        return another ? beginning(tracked, primary) : begun(now, tracked, primary);
    }

    private FailoverHistory begun(Instant now, TrackedService tracked, LastPrimaryDecision primary) {
        return current.isPresent() && !over(current.get(), now) ? this : beginning(tracked, primary);
    }

    private FailoverHistory beginning(TrackedService tracked, LastPrimaryDecision primary) {
        return new FailoverHistory(
                recent(),
                Optional.of(new Failover(
                        tracked.service(), primary.primary(), Optional.empty(), Optional.empty(), List.of())));
    }

    private static boolean over(Failover failover, Instant now) {
        // A failover is over once it is abandoned, or its new primary has been in use for a while. Choosing the first
        // primary was no real failover, and is over at once.
        return failover.at(Kind.ABANDONED).isPresent()
                || failover.at(Kind.OFFERED)
                        .filter(offered -> failover.from().isEmpty()
                                || offered.plus(SETTLED).isBefore(now))
                        .isPresent();
    }

    private List<Failover> recent() {
        List<Failover> all = all();
        return all.subList(Math.max(0, all.size() - KEPT), all.size());
    }

    private FailoverHistory choosing(Endpoint replica) {
        return changed(failover -> new Failover(
                failover.service(), failover.from(), Optional.of(replica), failover.epoch(), failover.steps()));
    }

    private FailoverHistory at(Epoch epoch) {
        return changed(failover ->
                new Failover(failover.service(), failover.from(), failover.to(), Optional.of(epoch), failover.steps()));
    }

    private FailoverHistory step(Kind kind, Instant at, String detail) {
        return changed(failover -> isOfALaterAttempt(kind, failover) ? failover : failover.with(kind, at, detail));
    }

    private static boolean isOfALaterAttempt(Kind kind, Failover failover) {
        return failover.at(Kind.ABANDONED).isPresent()
                || (FIRST_SIGNS.contains(kind) && failover.at(Kind.CONFIRMED).isPresent());
    }

    private FailoverHistory changed(UnaryOperator<Failover> change) {
        return new FailoverHistory(past, current.map(change));
    }
}
