package org.bolabaden.outrider.drain;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.bolabaden.outrider.files.BackgroundWriter;
import org.bolabaden.outrider.files.StateFile;
import org.bolabaden.outrider.observe.Event;
import org.bolabaden.outrider.observe.EventSink;
import org.bolabaden.outrider.registry.NodeName;

/**
 * Keeps what this node drains, on the disk too, and joins it with what is drained elsewhere. Safe for use by several
 * threads; what changes something writes a file, the rest never blocks.
 */
public final class DrainStage {
    private final DrainFile file;
    private final NodeName self;
    private final Supplier<? extends DrainSource> others;
    private final EventSink events;
    private final InstantSource clock;
    private final Supplier<Duration> steps;
    private final Object changing = new Object();
    private final BackgroundWriter disk = new BackgroundWriter("drains-file");
    // Written by whoever changes it; what is over may still be in it, until a plan looks.
    private volatile TimedDrains held;
    // Guarded by changing.
    private final StateFile kept;

    /** A stage that knows what was drained before, with a clock that is never set. */
    public DrainStage(
            Path stateDirectory,
            NodeName self,
            Supplier<? extends DrainSource> others,
            EventSink events,
            InstantSource clock) {
        this(stateDirectory, self, others, events, clock, () -> Duration.ZERO);
    }

    /**
     * A stage that knows what was drained before.
     *
     * @param steps how far the clock has been set forward so far: {@link ClockSteps}
     */
    public DrainStage(
            Path stateDirectory,
            NodeName self,
            Supplier<? extends DrainSource> others,
            EventSink events,
            InstantSource clock,
            Supplier<Duration> steps) {
        this.steps = steps;
        this.file = DrainFile.in(stateDirectory);
        this.self = self;
        this.others = others;
        this.events = events;
        this.clock = clock;
        this.kept = new StateFile(events, "a restart now would not know what is drained");
        this.held = new TimedDrains(read(), steps.get());
    }

    private LocalDrains read() {
        try {
            return file.read(self);
        } catch (IOException unreadable) {
            events.emit(Event.warn("state_unreadable")
                    .reason(unreadable.getMessage() + "; nothing is drained, " + setAside()));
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

    /** All that is drained now, by whomever. Never blocks. */
    public Drains inForce() {
        return inForce(clock.instant());
    }

    private Drains inForce(Instant now) {
        DrainSource elsewhere = others.get();
        return own().drains()
                .without(elsewhere.revoked())
                .and(elsewhere.made().without(own().revoked()).without(elsewhere.revoked()))
                .at(now);
    }

    /** The same, after those are ended whose time is over, and those that were ended elsewhere. */
    public Drains settle(Instant now) {
        if (isUnsettled(now)) {
            synchronized (changing) {
                List<Drain> over = own().drains().overAt(now);
                Drains before = own().drains();
                keep(settled(now));
                over.forEach(drain -> tell(
                        "drain_ended",
                        drain.target(),
                        drain.target() + " expired at " + drain.until().orElse(now)));
                before.at(now).all().stream()
                        .filter(drain -> !own().drains().all().contains(drain))
                        .forEach(drain -> tell(
                                "drain_ended",
                                drain.target(),
                                drain.target() + " undrained on another node; was " + drain));
            }
        }
        return inForce(now);
    }

    /** Returns what {@link #settle} returns, and leaves its work to another thread. Never blocks. */
    public Drains settleSoon(Instant now) {
        if (isUnsettled(now)) {
            disk.submit(() -> settle(now));
        }
        return inForce(now);
    }

    private boolean isUnsettled(Instant now) {
        return !held.own().equals(settled(now));
    }

    private LocalDrains settled(Instant now) {
        DrainSource elsewhere = others.get();
        return own().with(own().drains().at(now).without(elsewhere.revoked())).keeping(elsewhere);
    }

    /** What operators said on this node. Never blocks. */
    public LocalDrains own() {
        return held.after(steps.get()).own();
    }

    /**
     * Drains it from now on, or changes how; on the disk when it returns.
     *
     * @throws DrainRefusedException when it would take what nothing is left for, and is not forced
     */
    public Drain add(DrainTarget target, DrainRequest wish, DrainImpact.World world) throws DrainRefusedException {
        synchronized (changing) {
            Instant now = clock.instant();
            DrainImpact loss = DrainImpact.of(target, inForce(now), world);
            if (!wish.forced() && !loss.isNothing()) {
                throw new DrainRefusedException(target, loss);
            }
            Optional<Drain> before =
                    own().drains().at(now).without(others.get().revoked()).of(target);
            Drain drain = wish.begin(target, self, now, before);
            keep(own().with(own().drains().with(drain)));
            tell(
                    "drain_started",
                    target,
                    target + " " + drain
                            + (before.isPresent() ? "; instead of: " + before.get() : "")
                            + (loss.isNothing() ? "" : "; forced, although " + loss));
            return drain;
        }
    }

    /**
     * For who moves the primaries away first, and shall not have moved them for a drain that is refused then.
     *
     * @throws DrainRefusedException when it would take the last healthy backend of a service, and is not forced
     */
    public void refuseIfLast(DrainTarget target, DrainRequest wish, DrainImpact.World world)
            throws DrainRefusedException {
        DrainImpact loss =
                DrainImpact.of(target, inForce(clock.instant()), world).withoutPrimaries();
        if (!wish.forced() && !loss.isNothing()) {
            throw new DrainRefusedException(target, loss);
        }
    }

    /**
     * Ends the drains of this target, whoever made them; a node that is out of reach hears of it when it is back.
     *
     * @return whether there was one
     */
    public boolean remove(DrainTarget target) {
        synchronized (changing) {
            List<Drain> ended = inForce(clock.instant()).all().stream()
                    .filter(drain -> drain.target().equals(target))
                    .toList();
            LocalDrains next = own().with(own().drains().without(target));
            for (Drain drain : ended) {
                next = drain.by().equals(self) ? next : next.and(drain.id());
            }
            if (!ended.isEmpty()) {
                keep(next);
            }
            ended.forEach(drain -> tell(
                    "drain_ended",
                    target,
                    target + " undrained on " + self + "; was " + drain
                            + (drain.by().equals(self) ? "" : ", on " + drain.by())));
            return !ended.isEmpty();
        }
    }

    private void keep(LocalDrains next) {
        TimedDrains now = new TimedDrains(next, steps.get());
        kept.write(() -> file.write(next));
        held = now;
    }

    /** Writes what the disk refused, if it did. */
    public void retryFailedWrite() {
        synchronized (changing) {
            if (kept.isBehind()) {
                keep(own());
            }
        }
    }

    private void tell(String name, DrainTarget target, String reason) {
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
