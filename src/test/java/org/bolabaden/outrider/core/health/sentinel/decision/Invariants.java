package org.bolabaden.outrider.core.health.sentinel.decision;

import java.util.EnumSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.support.names.Endpoint;

/** What must hold after every step of every Outrider, whatever the schedule. */
final class Invariants implements SimulatedOutrider.Witness {
    /** Which one was broken, and how. */
    static final class Violation extends RuntimeException {
        private static final long serialVersionUID = 1;

        Violation(String message) {
            super(message, null, false, false);
        }
    }

    /** What must happen in some of the schedules, or they try nothing. */
    enum Seen {
        OFFERED_BY_VOTES,
        OFFERED_BY_NAMES,
        GAVE_WAY,
        DEPOSED,
        ISOLATED
    }

    // A response of ROLE counts for 1.5 s, and has a second at the most to arrive here.
    private static final long FRESH = 1_500;

    // A Redis that has been silent for this many milliseconds counts as gone.
    private static final long GONE = 10_000;

    private final World world;
    private final Map<Long, Integer> offeredAt = new HashMap<>();
    private final Map<Integer, Long> floors = new HashMap<>();
    private final Set<Seen> seen = EnumSet.noneOf(Seen.class);
    private boolean byEpochs = true;

    Invariants(World world) {
        this.world = world;
    }

    /** That one starts without a memory. */
    void forget(int outrider) {
        floors.remove(outrider);
    }

    /** From now on an {@link Operator} starts the epochs again, and has rules that do not go by them. */
    void leaveEpochs() {
        byEpochs = false;
    }

    Set<Seen> seen() {
        return seen;
    }

    private void note(SentinelPrimaryState before, SentinelPrimaryState after) {
        if (after.isolated()) {
            seen.add(Seen.ISOLATED);
        }
        if (after.decision() instanceof FailoverDecision.Depose && before.lastDecision() != after.lastDecision()) {
            seen.add(Seen.DEPOSED);
        }
        if (after.decision() instanceof FailoverDecision.Offer offer) {
            boolean later = offer.epoch().after(before.lastDecision().epoch());
            boolean gaveWay = !later && before.lastDecision().primary().isPresent();
            seen.add(gaveWay ? Seen.GAVE_WAY : offer.byVotes() ? Seen.OFFERED_BY_VOTES : Seen.OFFERED_BY_NAMES);
        }
    }

    @Override
    public void stepped(
            SimulatedOutrider outrider,
            SentinelObservation observation,
            SentinelPrimaryState before,
            SentinelPrimaryState after) {
        note(before, after);
        offersOnlyWhatIsListed(outrider, after);
        if (!byEpochs) {
            return;
        }
        neverStepsBackInEpoch(before, after);
        after.lastDecision()
                .primary()
                .filter(primary -> !before.lastDecision().is(primary))
                .ifPresent(primary -> {
                    boolean gaveWay = gaveWay(before, primary) || givenUp(outrider, before, primary);
                    isProven(before, after, primary, gaveWay);
                    isNotStale(outrider, after, primary, gaveWay);
                });
        if (before.lastDecision() != after.lastDecision()) {
            isTheSameForAll(after);
            raiseFloor(outrider, after);
        }
    }

    private static void require(boolean holds, String what, SentinelPrimaryState after) {
        if (!holds) {
            throw new Violation(what + ": " + after.lastDecision() + "; " + after.decision());
        }
    }

    private static void offersOnlyWhatIsListed(SimulatedOutrider outrider, SentinelPrimaryState after) {
        after.primary()
                .offered()
                .ifPresent(backend ->
                        require(outrider.listed().containsValue(backend), "1 offers who is not listed", after));
    }

    private static void neverStepsBackInEpoch(SentinelPrimaryState before, SentinelPrimaryState after) {
        LastPrimaryDecision then = before.lastDecision();
        LastPrimaryDecision now = after.lastDecision();
        boolean setUpAnew = after.decision() instanceof FailoverDecision.Confirm
                && then.primary().equals(now.primary());
        require(!then.epoch().after(now.epoch()) || setUpAnew, "2 steps back from epoch " + then.epoch(), after);
    }

    /** The rule of succession, in truth: the last one followed this one, which a majority names. */
    private boolean gaveWay(SentinelPrimaryState before, Endpoint primary) {
        Optional<Integer> last = before.lastDecision().primary().map(World::redisOf);
        int next = World.redisOf(primary);
        return last.filter(old -> world.redis().get(old).followedSince(next, world.now() - FRESH))
                        .isPresent()
                && world.truth().isNamedAtAll(next);
    }

    /**
     * What was voted for came to nothing: the one that it promoted has not answered for long, and a majority names this
     * one.
     */
    private boolean givenUp(SimulatedOutrider outrider, SentinelPrimaryState before, Endpoint primary) {
        return before.lastDecision().byVotes()
                && before.lastDecision()
                        .primary()
                        .map(World::redisOf)
                        .filter(promoted -> !outrider.heardSince(promoted, world.now() - GONE))
                        .isPresent()
                && world.truth().isNamedAtAll(World.redisOf(primary));
    }

    private void isProven(SentinelPrimaryState before, SentinelPrimaryState after, Endpoint primary, boolean gaveWay) {
        int chosen = World.redisOf(primary);
        long epoch = after.lastDecision().epoch().value();
        boolean elected = world.truth().isNamed(chosen, epoch) || world.truth().isVoted(chosen, epoch);
        require(
                elected || gaveWay,
                "3 no majority stands behind " + primary + " after " + before.lastDecision(),
                after);
        require(
                world.redis().get(chosen).saidMasterSince(world.now() - FRESH),
                "3 " + primary + " is no master",
                after);
    }

    private void isNotStale(SimulatedOutrider outrider, SentinelPrimaryState after, Endpoint primary, boolean gaveWay) {
        long floor = floors.getOrDefault(outrider.id, -1L);
        long elected = world.truth()
                .elected(World.redisOf(primary), after.lastDecision().epoch().value());
        require(elected >= floor || gaveWay, "4 " + primary + " is stale: one was confirmed at epoch " + floor, after);
    }

    private void raiseFloor(SimulatedOutrider outrider, SentinelPrimaryState after) {
        after.lastDecision()
                .primary()
                .map(World::redisOf)
                .map(world.truth()::confirmed)
                .filter(confirmed -> confirmed <= after.lastDecision().epoch().value())
                .ifPresent(confirmed -> floors.merge(outrider.id, confirmed, Math::max));
    }

    private void isTheSameForAll(SentinelPrimaryState after) {
        LastPrimaryDecision lastDecision = after.lastDecision();
        long epoch = lastDecision.epoch().value();
        boolean settled =
                world.truth().isNamed(lastDecision.primary().map(World::redisOf).orElse(-1), epoch)
                        || lastDecision.byVotes()
                                && lastDecision
                                        .primary()
                                        .filter(one -> world.truth().isVotedForAnHonestOne(World.redisOf(one), epoch))
                                        .isPresent();
        if (lastDecision.primary().isPresent() && settled && !world.truth().contested(epoch)) {
            int primary = World.redisOf(lastDecision.primary().get());
            int first = offeredAt.computeIfAbsent(epoch, none -> primary);
            require(first == primary, "5 two in one epoch: redis" + first + " too", after);
        }
    }
}
