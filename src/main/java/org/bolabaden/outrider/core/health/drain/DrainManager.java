package org.bolabaden.outrider.core.health.drain;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.EventSink;
import org.bolabaden.outrider.support.files.FailureReportingStateWriter;

/**
 * Keeps this node's drains in memory and on the disk, and merges them with the other nodes' drains. Safe for use by
 * several threads. Methods that change drains write a file; the others never block.
 *
 * <p>A node that starts without a readable file may have lost drains. Until each peer has answered, it takes back those
 * of which a peer has a copy. It revokes a drain of its own that it ends meanwhile, so that no copy brings that back.
 */
public final class DrainManager {
    private final DrainFile file;
    private final NodeName self;
    private final Supplier<? extends PeerDrainSupplier> peerDrains;
    private final EventSink events;
    private final InstantSource clock;
    private final Supplier<Duration> clockOffset;
    private final SiteHolds holds;
    private final Object changing = new Object();
    // This node's drains, written under the lock "changing". Expired ones may remain until the next plan.
    private volatile DrainsWithClockOffset stored;
    private volatile boolean recovering;
    // The state file is guarded by the lock "changing".
    private final FailureReportingStateWriter stateWriter;

    /**
     * Creates the stage with the saved drains.
     *
     * @param clockOffset how far the clock has been set forward so far: {@link ClockJumpTracker}
     */
    public DrainManager(
            Path stateDirectory,
            NodeName self,
            Supplier<? extends PeerDrainSupplier> peerDrains,
            EventSink events,
            InstantSource clock,
            Supplier<Duration> clockOffset) {
        this.clockOffset = clockOffset;
        this.file = DrainFile.in(stateDirectory);
        this.self = self;
        this.peerDrains = peerDrains;
        this.events = events;
        this.clock = clock;
        this.holds = new SiteHolds(() -> peerDrains.get().made().holds(), clock);
        this.stateWriter = new FailureReportingStateWriter(events, "a restart now would forget what is drained");
        this.stored = new DrainsWithClockOffset(read().withoutRevocationsOf(self), clockOffset.get());
        this.recovering = Files.notExists(file.path());
    }

    private LocalDrains read() {
        try {
            return file.read(self);
        } catch (IOException unreadable) {
            events.emit(Event.warn("state_unreadable")
                    .reason(unreadable.getMessage() + "; only the drains that other nodes know are taken back, "
                            + setAside()));
            return LocalDrains.NONE;
        }
    }

    private String setAside() {
        try {
            return "the file is kept as " + file.setAside();
        } catch (IOException stays) {
            return "and the next drain replaces the file (" + stays.getMessage() + ")";
        }
    }

    /** Returns all drains in force, from this node and the others. Never blocks. */
    public Drains inForce() {
        return inForce(clock.instant());
    }

    private Drains inForce(Instant now) {
        PeerDrainSupplier peers = peerDrains.get();
        return own().drains()
                .without(peers.revoked())
                .and(peers.made().without(own().revoked()).without(peers.revoked()))
                .at(now)
                .withHolds(holds.inForce());
    }

    public SiteHolds holds() {
        return holds;
    }

    /** Returns what this node tells its peers of its drains and holds. Never blocks. */
    public LocalDrains shared() {
        PeerDrainSupplier peers = peerDrains.get();
        Instant now = clock.instant();
        // This is asked first, so that a report that wants no copies has all drains that were taken back.
        boolean wanted = recovering && !peers.areAllHeard();
        LocalDrains own = own();
        Drains copies = peers.asReported().without(own.revoked()).without(peers.revoked());
        return holds.addedTo(own).with(new DrainCopies(wanted, copies)).sharedAt(now);
    }

    /** Returns true if a node that has these drains in force knows of all drains and undrains that were made here. */
    public boolean areFollowedBy(Set<DrainId> there) {
        Set<DrainId> made = inForce().by(self).all().stream().map(Drain::id).collect(Collectors.toSet());
        return made.equals(there.stream().filter(id -> id.by().equals(self)).collect(Collectors.toSet()))
                && Collections.disjoint(there, own().revoked());
    }

    /** Removes the local drains that have expired or were ended on another node, and returns the drains in force. */
    public Drains settle(Instant now) {
        recover();
        if (isUnsettled(now)) {
            synchronized (changing) {
                List<Drain> over = own().drains().overAt(now);
                Drains before = own().drains();
                keep(settled(now));
                over.forEach(drain -> emit(
                        "drain_ended",
                        drain.target(),
                        drain.target() + " expired at " + drain.until().orElse(now)));
                before.at(now).all().stream()
                        .filter(drain -> !own().drains().all().contains(drain))
                        .forEach(drain -> emit(
                                "drain_ended",
                                drain.target(),
                                drain.target() + " undrained on another node; was " + drain));
            }
        }
        return inForce(now);
    }

    /** Saves the drains that were taken back, and ends the recovery once each peer has answered. */
    private void recover() {
        if (!recovering) {
            return;
        }
        synchronized (changing) {
            boolean complete = peerDrains.get().areAllHeard();
            LocalDrains before = stored.after(clockOffset.get()).own();
            LocalDrains next = complete ? own().withoutRevocationsOf(self) : own();
            if (!next.equals(before)) {
                keep(next);
            }
            recovering &= !complete;
            next.drains().all().stream()
                    .filter(drain -> !before.drains().all().contains(drain))
                    .forEach(drain -> emit(
                            "drain_started",
                            drain.target(),
                            drain.target() + " " + drain
                                    + "; this node had lost the drain, and has taken it back from another"));
        }
    }

    private boolean isUnsettled(Instant now) {
        return !stored.own().equals(settled(now));
    }

    private LocalDrains settled(Instant now) {
        PeerDrainSupplier peers = peerDrains.get();
        return own().with(own().drains().at(now).without(peers.revoked())).keeping(peers, self);
    }

    /** Returns the drains and undrains that operators made on this node. Never blocks. */
    public LocalDrains own() {
        // The flag is read first, since the end of a recovery stores the drains before it clears the flag.
        boolean takesBack = recovering;
        LocalDrains saved = stored.after(clockOffset.get()).own();
        if (!takesBack) {
            return saved;
        }
        PeerDrainSupplier peers = peerDrains.get();
        return saved.takingBack(peers.copies().by(self).at(clock.instant()).without(peers.revoked()));
    }

    /**
     * Starts or changes the target's drain, and saves it before returning.
     *
     * @throws DrainRefusedException if it is not forced and would take out a primary or a service's last healthy
     *     backend
     */
    public Drain add(DrainTarget target, DrainRequest request, DrainImpact.Input input) throws DrainRefusedException {
        synchronized (changing) {
            Instant now = clock.instant();
            DrainImpact impact = DrainImpact.of(target, inForce(now), input);
            refuse(target, impact.beyond(request));
            String agreed = request.forced() ? "; forced, although " : "; accepted, although ";
            return start(newDrain(target, request, now), impact.isNothing() ? "" : agreed + impact);
        }
    }

    /**
     * Starts or changes the drain of a service whose clients get the maintenance page, and saves it before returning.
     */
    public Drain closeSite(ServiceName service, DrainRequest request, MaintenancePageSettings closure) {
        synchronized (changing) {
            return start(
                    newDrain(new DrainTarget.OfService(service), request, clock.instant())
                            .closing(closure),
                    "; its clients get 503");
        }
    }

    private Optional<Drain> ownOf(DrainTarget target) {
        return own().drains()
                .at(clock.instant())
                .without(peerDrains.get().revoked())
                .of(target);
    }

    private Drain newDrain(DrainTarget target, DrainRequest request, Instant now) {
        return request.begin(target, self, now, ownOf(target));
    }

    private Drain start(Drain drain, String remark) {
        String replaced = ownOf(drain.target())
                .map(before -> "; this replaces the earlier drain: " + before)
                .orElse("");
        keep(own().with(own().drains().with(drain)));
        emit("drain_started", drain.target(), drain.target() + " " + drain + replaced + remark);
        return drain;
    }

    /**
     * Checks a drain before its primaries are moved, so that they are not moved for a drain that is then refused.
     *
     * @throws DrainRefusedException if it would take the last healthy backend of a service, and is not forced
     */
    public void refuseIfLast(DrainTarget target, DrainRequest request, DrainImpact.Input input)
            throws DrainRefusedException {
        refuse(
                target,
                DrainImpact.of(target, inForce(clock.instant()), input)
                        .withoutPrimaries()
                        .beyond(request));
    }

    private static void refuse(DrainTarget target, DrainImpact impact) throws DrainRefusedException {
        if (!impact.isNothing()) {
            throw new DrainRefusedException(target, impact);
        }
    }

    /**
     * Ends the target's drains, on whichever node they were made. An unreachable node learns of it when it is back.
     *
     * @return true if the target was drained
     */
    public boolean remove(DrainTarget target) {
        synchronized (changing) {
            recover();
            List<Drain> ended = inForce(clock.instant()).all().stream()
                    .filter(drain -> drain.target().equals(target))
                    .toList();
            LocalDrains next = own().with(own().drains().without(target));
            for (Drain drain : ended) {
                next = drain.by().equals(self) && !recovering ? next : next.and(drain.id());
            }
            if (!ended.isEmpty()) {
                keep(next);
            }
            ended.forEach(drain -> emit(
                    "drain_ended",
                    target,
                    target + " undrained on " + self + "; was " + drain
                            + (drain.by().equals(self) ? "" : ", on " + drain.by())));
            return !ended.isEmpty();
        }
    }

    private void keep(LocalDrains next) {
        DrainsWithClockOffset now = new DrainsWithClockOffset(next, clockOffset.get());
        stateWriter.keep(() -> file.write(next));
        stored = now;
    }

    /** Returns why the drains are not on the disk as they are now; empty if they are. */
    public Optional<String> unsaved() {
        return stateWriter.fault();
    }

    private void emit(String name, DrainTarget target, String reason) {
        Event event = Event.info(name).reason(reason);
        events.emit(
                switch (target) {
                    case DrainTarget.OfNode node -> event;
                    case DrainTarget.OfService of -> event.service(of.service());
                    case DrainTarget.OfBackend of ->
                        event.service(of.backend().service())
                                .backend(of.backend().endpoint());
                });
    }
}
