package org.bolabaden.outrider.core.health.sentinel.decision;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.health.sentinel.replies.SentinelId;
import org.bolabaden.outrider.support.names.Endpoint;

/**
 * Tracks the primary of one service through its Sentinels. It takes one observation after the other in {@link #next},
 * and always knows which backend to offer. Immutable and pure.
 *
 * @param tracked the service and its master's name
 * @param lastDecision the latest decision, which is saved to disk after it has come into force
 * @param reports what the Sentinels and servers have reported
 * @param decision the outcome of the last decision
 * @param majorityAt when a majority of the Sentinels was last heard
 * @param isolated true if no majority has been heard for longer than the isolation time
 * @param partition tells whether this node is cut off together with the primary
 * @param serving the backends that HAProxy had ready when it first answered
 * @param history the history of failovers
 * @param input the reports and the latest decision as the rules read them. It is kept, because each observation is
 *     followed by half a dozen questions about it.
 */
public record SentinelPrimaryState(
        TrackedService tracked,
        LastPrimaryDecision lastDecision,
        SentinelReports reports,
        FailoverDecision decision,
        Instant majorityAt,
        boolean isolated,
        PartitionState partition,
        Set<BackendId> serving,
        FailoverHistory history,
        FailoverInput input)
        implements PrimaryState {
    public SentinelPrimaryState {
        serving = Set.copyOf(serving);
    }

    private SentinelPrimaryState(
            TrackedService tracked,
            LastPrimaryDecision lastDecision,
            SentinelReports reports,
            FailoverDecision decision,
            Instant majorityAt,
            boolean isolated,
            PartitionState partition,
            Set<BackendId> serving,
            FailoverHistory history) {
        this(
                tracked,
                lastDecision,
                reports,
                decision,
                majorityAt,
                isolated,
                partition,
                serving,
                history,
                FailoverInput.of(reports, lastDecision));
    }

    /**
     * Creates a state that has heard no Sentinel yet.
     *
     * @param lastDecision the decision from before a restart, or {@link LastPrimaryDecision#NONE}
     */
    public static SentinelPrimaryState begin(
            TrackedService tracked, LastPrimaryDecision lastDecision, FailoverHistory history, Instant now) {
        return new SentinelPrimaryState(
                tracked,
                lastDecision,
                SentinelReports.none(tracked, now),
                new FailoverDecision.Keep("no Sentinel has responded yet"),
                now,
                false,
                PartitionState.begin(now),
                Set.of(),
                history);
    }

    @Override
    public SentinelPrimaryState adopting(Set<BackendId> ready) {
        return new SentinelPrimaryState(
                tracked, lastDecision, reports, decision, majorityAt, isolated, partition, ready, history);
    }

    /**
     * Returns the state for a changed registry. Decisions and reports are kept unless the master's name changed; in
     * that case the offered backend goes on serving until a primary of the new master is proven.
     */
    public SentinelPrimaryState following(TrackedService other) {
        if (!other.master().equals(tracked.master())) {
            return begin(other, LastPrimaryDecision.NONE, history, reports.at()).adopting(ready());
        }
        return new SentinelPrimaryState(
                other,
                lastDecision,
                reports.counted(other),
                decision,
                majorityAt,
                isolated,
                partition,
                serving,
                history);
    }

    @Override
    public SentinelPrimaryState forgetting() {
        return new SentinelPrimaryState(
                tracked,
                LastPrimaryDecision.NONE,
                reports,
                decision,
                majorityAt,
                false,
                PartitionState.begin(reports.at()),
                ready(),
                history);
    }

    private Set<BackendId> ready() {
        return lastDecision.isNew() ? serving : primary().offered().map(Set::of).orElse(Set.of());
    }

    /** Returns true if the majority of the Sentinels names a healthy server that is not offered. */
    public boolean refusesTheNamed() {
        return input.named()
                .filter(named -> !lastDecision.is(named.address()) && input.saysMaster(named.address()))
                .isPresent();
    }

    @Override
    public Primary primary() {
        if (lastDecision.isNew()) {
            return new Primary.Unknown(serving, decision.reason());
        }
        if (isolated) {
            return new Primary.Withheld(majorityAt, "isolated since " + majorityAt + ": " + decision.reason());
        }
        if (lastDecision.primary().isEmpty()) {
            return new Primary.Withheld(lastDecision.since(), lastDecision.proof(), precautions());
        }
        if (partition.cut().isPresent()) {
            return new Primary.Withheld(
                    partition.cut().get().since(),
                    "this node seems isolated together with the primary "
                            + lastDecision.primary().get()
                            + ": too few replicas acknowledge its writes, and no majority of the sentinels answers");
        }
        BackendId backend = tracked.listed().get(lastDecision.primary().get());
        return backend == null
                ? new Primary.Withheld(
                        lastDecision.since(),
                        lastDecision.primary().get() + " is the primary, but not a backend of the service")
                : new Primary.Offered(
                        backend,
                        lastDecision.since(),
                        Optional.of(lastDecision.epoch()),
                        lastDecision.proof(),
                        precautions());
    }

    private Map<BackendId, Precaution> precautions() {
        return OtherServers.precautions(input, tracked.listed());
    }

    @Override
    public boolean urgent() {
        return partition.urgent(reports.at()) || expectsChange(input);
    }

    private boolean expectsChange(FailoverInput input) {
        // Asking the servers more often is useless while no majority of the Sentinels is heard, since no new primary
        // can be confirmed then.
        return input.quorate()
                && (input.suspectsFailover()
                        || lastDecision.primary().isEmpty()
                        || isolated
                        || input.named()
                                .filter(named -> !lastDecision.is(named.address()))
                                .isPresent()
                        || history.awaits());
    }

    @Override
    public boolean needsCloseWatch() {
        return PartitionState.isPossible(input, tracked.ownHosts());
    }

    /** Returns the Sentinels that are connected. */
    public Map<SentinelId, Sentinel> heard() {
        return reports.sentinels();
    }

    /** Returns the Sentinels that count towards the majority. */
    public SentinelQuorum quorum() {
        return reports.quorum();
    }

    @Override
    public SentinelPrimaryState next(SentinelObservation observation) {
        return next(observation, FailoverRules::decide);
    }

    /** Returns the state after one more observation, decided by the given rules instead of {@link FailoverRules}. */
    SentinelPrimaryState next(
            SentinelObservation observation, BiFunction<FailoverInput, Set<Endpoint>, FailoverDecision> rules) {
        SentinelReports updated = reports.after(observation, tracked);
        FailoverInput input = FailoverInput.of(updated, lastDecision);
        if (input.named().isPresent()
                && updated.needsComparing(input.named().get().epoch())) {
            updated = updated.compared(input.named().get().epoch());
            input = FailoverInput.of(updated, lastDecision);
        }
        FailoverDecision next = rules.apply(input, tracked.listed().keySet());
        return decided(
                input,
                updated,
                next,
                nextPartition(observation, input, next),
                history.after(observation, tracked, lastDecision));
    }

    private PartitionState nextPartition(SentinelObservation observation, FailoverInput input, FailoverDecision next) {
        Instant now = input.now();
        // Reset the detection of network cuts for a new primary. Keep it off for a service with one backend, which has
        // no replica that could be promoted during a cut.
        if (next instanceof FailoverDecision.Offer || tracked.listed().size() < 2) {
            return PartitionState.begin(now);
        }
        boolean resumed = input.roles().listening().equals(now);
        PartitionState before = resumed ? partition.resumed(now) : partition;
        PartitionState nextPartition = (expectsChange(input) ? before.withLongTimeout() : before)
                .after(observation, input, tracked.listed().size());
        if (nextPartition.cut().isEmpty() && !PartitionState.isPossible(input, tracked.ownHosts())) {
            return nextPartition.withoutAcks();
        }
        return nextPartition.cut().isPresent() && proven(input, next) && !input.failing()
                ? nextPartition.upheld()
                : nextPartition;
    }

    private SentinelPrimaryState decided(
            FailoverInput input,
            SentinelReports updated,
            FailoverDecision next,
            PartitionState nextPartition,
            FailoverHistory nextHistory) {
        Instant now = updated.at();
        boolean majority = input.quorate();
        Instant last = majority || majorityAt.isAfter(now) ? now : majorityAt;
        Instant silent =
                updated.roles().listening().isAfter(last) ? updated.roles().listening() : last;
        boolean out = tracked.isolation()
                .filter(limit -> !silent.plus(limit).isAfter(now))
                .isPresent();
        boolean back = majority && (!isolated || proven(input, next));
        LastPrimaryDecision latest = lastDecision(next, now).withoutStale(input::replicates);
        return new SentinelPrimaryState(
                tracked,
                latest,
                updated,
                next,
                last,
                out || (isolated && !back),
                nextPartition,
                serving,
                withAbandoned(input, next, nextHistory).decided(next, lastDecision, tracked, now),
                input.after(latest));
    }

    private static FailoverHistory withAbandoned(
            FailoverInput input, FailoverDecision next, FailoverHistory nextHistory) {
        return next instanceof FailoverDecision.Confirm confirm && !input.failing()
                ? nextHistory.settled(input.now(), confirm.reason())
                : nextHistory;
    }

    /** Returns true if a withheld primary may be offered again, which takes the same proof as a new primary. */
    private boolean proven(FailoverInput input, FailoverDecision next) {
        return switch (next) {
            case FailoverDecision.Offer offer -> true;
            case FailoverDecision.Confirm confirm ->
                lastDecision.primary().filter(input::saysMaster).isPresent();
            case FailoverDecision.Depose depose -> true;
            case FailoverDecision.Keep keep -> upheld(input);
        };
    }

    /** Returns true if the majority still names the present primary, though at an earlier epoch than the saved one. */
    private boolean upheld(FailoverInput input) {
        return input.named()
                .filter(named -> lastDecision.is(named.address())
                        && !input.latest().after(named.epoch())
                        && input.saysMaster(named.address()))
                .isPresent();
    }

    private LastPrimaryDecision lastDecision(FailoverDecision next, Instant now) {
        return switch (next) {
            case FailoverDecision.Keep keep -> lastDecision;
            case FailoverDecision.Confirm confirm ->
                lastDecision.byVotes() || !confirm.epoch().equals(lastDecision.epoch())
                        ? lastDecision.confirmed(confirm.epoch(), confirm.reason())
                        : lastDecision;
            case FailoverDecision.Offer offer -> lastDecision.replaced(offer, now);
            case FailoverDecision.Depose depose ->
                lastDecision.primary().isEmpty() && depose.epoch().equals(lastDecision.epoch())
                        ? lastDecision
                        : lastDecision.deposed(depose.epoch(), now, depose.reason());
        };
    }
}
