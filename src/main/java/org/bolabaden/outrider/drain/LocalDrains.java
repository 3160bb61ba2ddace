package org.bolabaden.outrider.drain;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What operators said on this node. Immutable.
 *
 * @param drains those that were made here
 * @param revoked those made elsewhere that were ended here
 * @param clock which one the ends of the drains go by
 */
public record LocalDrains(Drains drains, Set<DrainId> revoked, DrainClock clock) {
    /** Nothing was said. */
    public static final LocalDrains NONE = new LocalDrains(Drains.NONE, Set.of());

    public LocalDrains {
        revoked = Set.copyOf(revoked);
    }

    /** Those that go by this node's clock. */
    public LocalDrains(Drains drains, Set<DrainId> revoked) {
        this(drains, revoked, DrainClock.OURS);
    }

    /** The same as peers are told it: with the time, if a drain has an end. Without one, the report does not change each second. */
    public LocalDrains toldAt(Instant now) {
        return drains.all().stream().anyMatch(drain -> drain.until().isPresent())
                ? new LocalDrains(drains, revoked, DrainClock.showing(now.truncatedTo(ChronoUnit.SECONDS)))
                : this;
    }

    /**
     * What a peer told, with the ends by this node's clock.
     *
     * @param earlier what this method made of the peer's last report
     */
    public LocalDrains heardAt(Instant now, LocalDrains earlier) {
        if (clock.shown().isEmpty()) {
            return this;
        }
        DrainClock here = clock.comparedWith(now, earlier.clock);
        return new LocalDrains(drains.later(here.moved()), revoked, here);
    }

    /** The same, with these drains. */
    public LocalDrains with(Drains others) {
        return new LocalDrains(others, revoked);
    }

    /** The same, with this one too. */
    public LocalDrains and(DrainId revocation) {
        Set<DrainId> more = new HashSet<>(revoked);
        more.add(revocation);
        return new LocalDrains(drains, more);
    }

    /** The same, with those revocations alone that still have something to end. */
    public LocalDrains keeping(DrainSource elsewhere) {
        return revoked.isEmpty()
                ? this
                : new LocalDrains(
                        drains,
                        revoked.stream()
                                .filter(one -> !elsewhere.isKnown(one.by())
                                        || elsewhere.made().all().stream()
                                                .anyMatch(drain -> drain.id().equals(one)))
                                .collect(Collectors.toSet()));
    }
}
