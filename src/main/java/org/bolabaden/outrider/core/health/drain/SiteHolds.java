package org.bolabaden.outrider.core.health.drain;

import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps this node's holds in memory, beside those of the other nodes. Safe for use by several threads, and never
 * blocks.
 */
public final class SiteHolds {
    private final Supplier<List<SiteHold>> peerHolds;
    private final InstantSource clock;
    private volatile List<SiteHold> own = List.of();

    SiteHolds(Supplier<List<SiteHold>> peerHolds, InstantSource clock) {
        this.peerHolds = peerHolds;
        this.clock = clock;
    }

    /** Returns the holds of all nodes, this node's first. */
    public List<SiteHold> inForce() {
        return Stream.concat(own().stream(), peerHolds.get().stream()).toList();
    }

    private List<SiteHold> own() {
        return own.isEmpty()
                ? own
                : own.stream().filter(hold -> !hold.isOver(clock.instant())).toList();
    }

    /** Returns another hold that locks one of this hold's services. */
    public Optional<SiteHold> rivalOf(SiteHold hold) {
        return inForce().stream().filter(hold::rivals).findFirst();
    }

    /** Adds the hold unless it has a rival, which is then returned. */
    public synchronized Optional<SiteHold> add(SiteHold hold) {
        Optional<SiteHold> rival = rivalOf(hold);
        if (rival.isEmpty()) {
            own = Stream.concat(own().stream(), Stream.of(hold)).toList();
        }
        return rival;
    }

    /** Changes one of this node's holds, and returns the result; empty if it has ended. */
    public synchronized Optional<SiteHold> change(String id, UnaryOperator<SiteHold> change) {
        own = own().stream()
                .map(hold -> hold.id().equals(id) ? change.apply(hold) : hold)
                .toList();
        return own.stream().filter(hold -> hold.id().equals(id)).findFirst();
    }

    public synchronized void remove(String id) {
        own = own().stream().filter(hold -> !hold.id().equals(id)).toList();
    }

    /**
     * Adds the holds to a report. One that confirms a peer's hold has every rival of this node too, since both take the
     * same lock.
     */
    synchronized LocalDrains addedTo(LocalDrains drains) {
        return drains.withHolds(
                own(),
                peerHolds.get().stream()
                        .filter(hold -> !hold.locked().isEmpty())
                        .map(SiteHold::id)
                        .collect(Collectors.toSet()));
    }
}
