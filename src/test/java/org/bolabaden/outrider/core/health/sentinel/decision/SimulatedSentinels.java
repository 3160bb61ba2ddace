package org.bolabaden.outrider.core.health.sentinel.decision;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.support.names.Endpoint;

/**
 * The simulated sentinels and Redis of {@link World} as a part of a larger world, with a follower for each node of
 * that.
 */
public final class SimulatedSentinels {
    /** The service whose primary they decide on. */
    public static final ServiceName SERVICE = new ServiceName("redis-main");

    private final Schedule schedule;
    private final World world;
    private final Invariants invariants;

    /**
     * A world of which faults befall it by itself for the first 25 s.
     *
     * @param nodes how many follow
     * @param credulous whether they believe a single sentinel: an error that is to be found
     * @param faults whether there are any
     */
    public SimulatedSentinels(long seed, int nodes, boolean credulous, boolean faults) {
        Schedule drawn = Schedule.of(seed);
        schedule = new Schedule(
                seed,
                drawn.sentinels(),
                drawn.configured(),
                drawn.redis(),
                nodes,
                drawn.epoch(),
                faults ? drawn.liars() : 0,
                faults ? drawn.silent() : -1,
                drawn.byAddress(),
                drawn.alias(),
                false,
                0,
                faults ? drawn.faults() : List.of());
        Random random = new Random(seed);
        world = new World(schedule, random);
        invariants = new Invariants(world);
        Directory directory = new Directory(schedule, random);
        Map<Endpoint, BackendId> listed = new HashMap<>();
        for (int i = 0; i < schedule.redis(); i++) {
            listed.put(World.redisAt(i), new BackendId(SERVICE, World.redisAt(i)));
        }
        TrackedService tracked =
                new TrackedService(SERVICE, World.MASTER, directory.configured(), listed, schedule.isolationTime());
        for (int i = 0; i < nodes; i++) {
            world.outriders()
                    .add(new SimulatedOutrider(
                            i,
                            world,
                            directory,
                            tracked,
                            credulous ? BrokenFailoverRules.WITH_A_MAJORITY_OF_ONE : FailoverRules::decide,
                            invariants));
            if (schedule.silent() >= 0) {
                world.wires().silence(schedule.silent(), world.nodeOfOutrider(i));
            }
        }
        new Faults(world, invariants).plan(schedule);
    }

    /** How many Redis servers there are, called {@code redis0} and so on. */
    public int redis() {
        return schedule.redis();
    }

    /** Whether that one answers. */
    public boolean isUp(int redis) {
        return world.redis().get(redis).up();
    }

    /** Goes on until that millisecond; what breaks one of its invariants is returned. */
    public Optional<String> runUntil(long millis) {
        try {
            world.time().runUntil(millis);
            return Optional.empty();
        } catch (Invariants.Violation broken) {
            return Optional.of(String.valueOf(broken.getMessage()));
        }
    }

    /** How many events there were. */
    public long steps() {
        return world.time().steps();
    }

    /** All wires whole, all processes up. */
    public void mend() {
        world.wires().heal();
        world.sentinels().stream().filter(one -> !one.up()).forEach(one -> one.restart(false));
        world.redis().stream().filter(one -> !one.up()).forEach(one -> one.up(true));
    }

    /** What that node's follower holds. */
    public Primary primary(int node) {
        return world.outriders().get(node).follower().primary();
    }

    /** What HAProxy has ready there. */
    public void adopt(int node, Set<BackendId> ready) {
        world.outriders().get(node).adopt(ready);
    }

    /** What that node's follower must not forget, as it writes it. */
    public PrimaryStateFile saved(int node) {
        return new PrimaryStateFile(
                Map.of(SERVICE, SavedPrimary.of(world.outriders().get(node).follower())));
    }

    /** A new process on that node, with what the disk has; a memory that cannot be read is none. */
    public void restart(int node, Path file) {
        LastPrimaryDecision found;
        try {
            PrimaryStateFile saved = PrimaryStateFile.read(file);
            found = saved.services().containsKey(SERVICE)
                    ? saved.services().get(SERVICE).lastDecision()
                    : LastPrimaryDecision.NONE;
        } catch (IOException unreadable) {
            found = LastPrimaryDecision.NONE;
        }
        SimulatedOutrider outrider = world.outriders().get(node);
        if (!found.equals(outrider.follower().lastDecision())) {
            // What it had decided last was not written, and so was never in force.
            invariants.forget(node);
        }
        outrider.restart(found);
    }
}
