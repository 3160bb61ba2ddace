package org.bolabaden.outrider.core.health.sentinel.decision;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;

/**
 * What an operator does by hand to a fleet that has come to rest, and two rules: a primary that all agree on is served
 * within 5 s, and a stale one is not served. Each action starts the Sentinels' epochs again, so the rules do not go by
 * epochs.
 */
final class Operator {
    enum Action {
        /** The primary is dead. A replica is promoted, and the Sentinels get SENTINEL REMOVE and MONITOR. */
        PROMOTE,
        /** The same, while the Sentinel of the dead node is away too. It returns later with the old primary. */
        PROMOTE_WITHOUT_A_NODE,
        /** The primary is made a replica of another server, which the Sentinels are told to monitor. */
        SWITCH,
        /** The Sentinels are set up anew with the same primary, which then dies. */
        SET_UP_ANEW,
        /** After a failover the new primary dies, and old files bring back the first one. Then it is forgotten. */
        RESTORE_THE_STALE
    }

    private static final long SERVED_WITHIN = 5_000;
    // A Sentinel that lies is waited for as an outlier.
    private static final long SERVED_DESPITE_A_LIAR = 15_000;
    private static final long REST = 15_000;
    private static final long LOOK = 50;

    private final World world;
    private final Schedule schedule;
    private final Random random;
    private final List<Action> done = new ArrayList<>();
    private SimulatedRedis primary;

    Operator(World world, Schedule schedule, int primary) {
        this.world = world;
        this.schedule = schedule;
        this.random = new Random(~schedule.seed() * 0x9E3779B97F4A7C15L);
        this.primary = world.redis().get(primary);
    }

    /** Does two actions, and returns which. */
    Set<Action> act() {
        for (int i = 0; i < 2; i++) {
            Action action = Action.values()[random.nextInt(Action.values().length)];
            // With one Sentinel away, all the others are needed for a majority.
            boolean tooFew = schedule.liars() != 0 || schedule.silent() >= 0;
            done.add(action == Action.PROMOTE_WITHOUT_A_NODE && tooFew ? Action.PROMOTE : action);
            act(done.getLast());
            rest();
        }
        return new HashSet<>(done);
    }

    private void act(Action action) {
        SimulatedRedis old = primary;
        switch (action) {
            case PROMOTE -> {
                old.up(false);
                promote(replica());
            }
            case PROMOTE_WITHOUT_A_NODE -> promoteWithoutANode(old);
            case SWITCH -> promote(replica());
            case SET_UP_ANEW -> {
                monitor(old);
                pass(random.nextInt(3_000));
                failOver();
            }
            case RESTORE_THE_STALE -> restoreTheStale(old);
        }
    }

    private void promoteWithoutANode(SimulatedRedis old) {
        SimulatedSentinel away = world.sentinels().getLast();
        away.kill();
        old.up(false);
        promote(replica());
        old.up(true);
        away.restart(false);
        // Its higher epoch may win. The old primary is stale until the Sentinels have made the new one its replica.
        for (long end = world.now() + REST; world.now() < end && primary.role() != old.id; pass(LOOK)) {
            requireNotServed(old);
        }
    }

    private void restoreTheStale(SimulatedRedis old) {
        if (!failOver()) {
            return;
        }
        world.redis().forEach(redis -> redis.up(redis == old));
        monitor(old);
        for (long end = world.now() + REST; world.now() < end; pass(LOOK)) {
            requireNotServed(old);
        }
        world.outriders().forEach(SimulatedOutrider::forget);
        primary = old;
        requireServed();
    }

    /** Kills the primary. Returns whether the Sentinels replaced it. */
    private boolean failOver() {
        SimulatedRedis old = primary;
        old.up(false);
        for (long end = world.now() + 4 * REST; world.now() < end; pass(LOOK)) {
            SimulatedRedis named =
                    world.redis().get(world.sentinels().getFirst().master());
            if (named != old && world.sentinels().stream().allMatch(one -> one.master() == named.id)) {
                primary = named;
                requireServed();
                return true;
            }
        }
        return false;
    }

    private SimulatedRedis replica() {
        int count = world.redis().size();
        return world.redis().get((primary.id + 1 + random.nextInt(count - 1)) % count);
    }

    private void promote(SimulatedRedis next) {
        world.redis().forEach(redis -> redis.follow(redis == next ? SimulatedRedis.MASTER : next.id));
        monitor(next);
        if (random.nextInt(3) == 0) {
            world.outriders().getFirst().restart(false);
        }
        primary = next;
        requireServed();
    }

    private void monitor(SimulatedRedis next) {
        boolean anew = random.nextBoolean();
        // A hello that is under way would bring back the old configuration: the manual removes it from all first.
        List<SimulatedSentinel> running =
                world.sentinels().stream().filter(SimulatedSentinel::up).toList();
        running.forEach(SimulatedSentinel::kill);
        pass(LOOK);
        running.forEach(sentinel -> sentinel.monitor(next.id, anew));
    }

    /** Everything runs again, and follows the server that the Sentinels name. */
    private void rest() {
        world.redis().forEach(redis -> redis.up(true));
        pass(REST);
        primary = world.redis().get(world.sentinels().getFirst().master());
        world.redis().forEach(redis -> redis.follow(redis == primary ? SimulatedRedis.MASTER : primary.id));
        requireServed();
    }

    private void requireServed() {
        pass(schedule.liars() == 0 ? SERVED_WITHIN : SERVED_DESPITE_A_LIAR);
        for (SimulatedOutrider outrider : world.outriders()) {
            require(outrider.offered() == primary.id, "7 all agree on redis" + primary.id + ", not served", outrider);
        }
    }

    private void requireNotServed(SimulatedRedis stale) {
        world.outriders()
                .forEach(one -> require(one.offered() != stale.id, "8 the stale redis" + stale.id + " is served", one));
    }

    private void require(boolean holds, String otherwise, SimulatedOutrider outrider) {
        if (!holds) {
            throw new Invariants.Violation(
                    otherwise + " after " + done + ": " + outrider.follower().lastDecision() + "; "
                            + outrider.follower().decision());
        }
    }

    private void pass(long millis) {
        world.time().runUntil(world.now() + millis);
    }
}
