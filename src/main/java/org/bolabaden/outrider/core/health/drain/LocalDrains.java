package org.bolabaden.outrider.core.health.drain;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.values.NodeName;

/**
 * The drains and undrains that operators made on one node. Immutable.
 *
 * @param drains the drains that were made there
 * @param revoked the other nodes' drains that were ended there
 * @param clock the clock that the drains' ends refer to
 * @param knownHolds in a report, the ids of the other nodes' holds that lock a service there; empty for a release without
 *     holds
 * @param copies only in a report
 */
public record LocalDrains(
        Drains drains,
        Set<DrainId> revoked,
        DrainExpiryClock clock,
        Optional<Set<String>> knownHolds,
        DrainCopies copies) {
    /** The state of a node without drains or undrains. */
    public static final LocalDrains NONE = new LocalDrains(Drains.NONE, Set.of());

    public LocalDrains {
        revoked = Set.copyOf(revoked);
    }

    /** Creates local drains that say nothing of holds. */
    public LocalDrains(Drains drains, Set<DrainId> revoked, DrainExpiryClock clock) {
        this(drains, revoked, clock, Optional.empty(), DrainCopies.NONE);
    }

    /** Creates local drains whose ends refer to this node's clock. */
    public LocalDrains(Drains drains, Set<DrainId> revoked) {
        this(drains, revoked, DrainExpiryClock.OURS);
    }

    /**
     * Returns the drains as they are sent to peers. The present time is added only if a drain has an end, so that the
     * report otherwise does not change each second.
     */
    public LocalDrains sharedAt(Instant now) {
        return drains.all().stream().anyMatch(drain -> drain.until().isPresent())
                ? new LocalDrains(
                        drains,
                        revoked,
                        DrainExpiryClock.showing(now.truncatedTo(ChronoUnit.SECONDS)),
                        knownHolds,
                        copies)
                : this;
    }

    /**
     * Converts a peer's drains so that their ends refer to this node's clock.
     *
     * @param earlier this method's result for the peer's previous report
     */
    public LocalDrains receivedAt(Instant now, LocalDrains earlier) {
        DrainExpiryClock here = clock.shown().isEmpty() ? clock : clock.comparedWith(now, earlier.clock);
        Drains told = clock.shown().isEmpty() ? drains : drains.later(here.moved());
        return new LocalDrains(
                copies.wanted()
                        ? earlier.drains.at(now).without(revoked).and(told).withHolds(told.holds())
                        : told,
                revoked,
                here,
                knownHolds,
                copies);
    }

    /** Returns a peer's drains with the ends that the peer gave. */
    public Drains asReported() {
        return new Drains(drains.later(clock.moved().negated()).all());
    }

    public LocalDrains with(DrainCopies others) {
        return new LocalDrains(drains, revoked, clock, knownHolds, others);
    }

    /** Returns a copy with those of the drains that were not ended, and whose target has no drain here. */
    LocalDrains takingBack(Drains lost) {
        return lost.isEmpty() ? this : with(lost.without(revoked).and(drains));
    }

    /** Returns a copy that revokes no drain of that node. */
    LocalDrains withoutRevocationsOf(NodeName node) {
        return new LocalDrains(
                drains, revoked.stream().filter(id -> !id.by().equals(node)).collect(Collectors.toSet()));
    }

    /** Returns a copy with the node's own holds, and the ids of those that it has heard of. */
    LocalDrains withHolds(List<SiteHold> own, Set<String> known) {
        return new LocalDrains(drains.withHolds(own), revoked, clock, Optional.of(Set.copyOf(known)), copies);
    }

    /** Returns a copy with these drains instead. */
    public LocalDrains with(Drains others) {
        return new LocalDrains(others, revoked);
    }

    /** Returns a copy that also revokes the given drain. */
    public LocalDrains and(DrainId revocation) {
        Set<DrainId> more = new HashSet<>(revoked);
        more.add(revocation);
        return new LocalDrains(drains, more);
    }

    /** Returns a copy without the revocations whose drain is known to be gone, apart from those of its own node. */
    public LocalDrains keeping(PeerDrainSupplier peers, NodeName self) {
        return revoked.isEmpty()
                ? this
                : new LocalDrains(
                        drains,
                        revoked.stream()
                                .filter(id -> id.by().equals(self)
                                        || !peers.isKnown(id.by())
                                        || peers.made().all().stream()
                                                .anyMatch(drain -> drain.id().equals(id)))
                                .collect(Collectors.toSet()));
    }
}
