package org.bolabaden.outrider.core.health.sentinel.decision;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.health.sentinel.replies.RedisRole;
import org.bolabaden.outrider.core.health.sentinel.replies.SentinelEvent;
import org.bolabaden.outrider.core.health.sentinel.replies.SentinelId;
import org.bolabaden.outrider.support.names.Endpoint;

/** A follower, with its own clock and its own connections. */
final class SimulatedOutrider {
    /** What is looked at after each step. */
    interface Witness {
        void stepped(
                SimulatedOutrider outrider,
                SentinelObservation observation,
                SentinelPrimaryState before,
                SentinelPrimaryState after);
    }

    private static final Instant START = Instant.parse("2026-11-28T10:00:00Z");
    private static final long PULSE = 250;
    private static final long PERIOD = 1_000;
    private static final int MAX_LINKS = 10;

    final int id;
    private final World world;
    private final Directory directory;
    private final TrackedService tracked;
    private final BiFunction<FailoverInput, Set<Endpoint>, FailoverDecision> rules;
    private final Witness witness;
    private final List<SentinelLink> links = new ArrayList<>();
    private final long[] asked;
    private final long[] answered;
    private long offset;
    private long nextTick;
    private int life;
    private SentinelPrimaryState follower;

    SimulatedOutrider(
            int id,
            World world,
            Directory directory,
            TrackedService tracked,
            BiFunction<FailoverInput, Set<Endpoint>, FailoverDecision> rules,
            Witness witness) {
        this.id = id;
        this.world = world;
        this.directory = directory;
        this.tracked = tracked;
        this.rules = rules;
        this.witness = witness;
        asked = new long[world.redis().size()];
        answered = new long[world.redis().size()];
        follower = SentinelPrimaryState.begin(tracked, LastPrimaryDecision.NONE, FailoverHistory.NONE, at());
        tracked.sentinels().forEach(this::link);
        world.time().in(1L + id, () -> world.time().every(PULSE, this::pulse));
    }

    private void link(Endpoint address) {
        links.add(new SentinelLink(address, directory.nodeAt(address), this, world, directory));
    }

    SentinelPrimaryState follower() {
        return follower;
    }

    int node() {
        return world.nodeOfOutrider(id);
    }

    Instant at() {
        return START.plusMillis(world.now() + offset);
    }

    void setClock(long millis) {
        offset += millis;
        // After a clock jump, each server's silence is counted from now.
        Arrays.fill(answered, world.now());
    }

    /** Starts again, from what is on disk, or from nothing. */
    void restart(boolean forgetting) {
        restart(forgetting ? LastPrimaryDecision.NONE : follower.lastDecision());
    }

    /** Starts again, from that. */
    void restart(LastPrimaryDecision disk) {
        life++;
        Arrays.fill(answered, world.now());
        links.forEach(SentinelLink::drop);
        follower = SentinelPrimaryState.begin(tracked, disk, FailoverHistory.NONE, at());
    }

    /** {@code outrider forget-primary}. */
    void forget() {
        follower = follower.forgetting();
    }

    /** What HAProxy has ready. */
    void adopt(Set<BackendId> ready) {
        follower = follower.adopting(ready);
    }

    void published(SimulatedSentinel sentinel, SentinelEvent event) {
        links.forEach(link -> link.published(sentinel, event));
    }

    void step(SentinelObservation observation) {
        SentinelPrimaryState before = follower;
        follower = follower.next(observation, rules);
        if (!follower.input().equals(FailoverInput.of(follower.reports(), follower.lastDecision()))) {
            throw new IllegalStateException("the kept input is outdated after " + observation);
        }
        witness.stepped(this, observation, before, follower);
        if (observation instanceof SentinelObservation.Viewed seen) {
            seen.others().forEach(this::discover);
        }
    }

    private void discover(SentinelId other, Endpoint address) {
        boolean known = links.size() >= MAX_LINKS && !follower.quorum().places(other, address)
                || follower.heard().containsKey(other) && !directory.dialsTwice()
                || links.stream().anyMatch(link -> link.address().equals(address));
        if (!known && directory.nodeAt(address) >= 0) {
            link(address);
        }
    }

    private void pulse() {
        long period = follower.urgent() ? PULSE : PERIOD;
        List.copyOf(links).forEach(link -> link.pulse(period));
        world.redis().stream()
                .filter(redis -> tracked.listed().containsKey(World.redisAt(redis.id)))
                .forEach(redis -> {
                    if (world.now() - asked[redis.id] >= period) {
                        ask(redis);
                    }
                });
        if (world.now() >= nextTick) {
            nextTick = world.now() + PERIOD;
            step(new SentinelObservation.Ticked(at()));
        }
    }

    private void ask(SimulatedRedis redis) {
        long asking = world.now();
        asked[redis.id] = asking;
        Instant when = at();
        int mine = life;
        int there = world.nodeOfRedis(redis.id);
        world.wires().send(node(), there, () -> {
            if (redis.up()) {
                RedisRole role = redis.role() == SimulatedRedis.MASTER
                        ? new RedisRole.Master()
                        : new RedisRole.Replica(World.redisAt(redis.role()), true);
                world.wires().send(there, node(), () -> {
                    if (life == mine) {
                        answered[redis.id] = asking;
                        step(new SentinelObservation.Answered(at(), World.redisAt(redis.id), role, when));
                    }
                });
            }
        });
    }

    /** Whether it answered a request that was asked later than that, or was not listened to all the time. */
    boolean heardSince(int redis, long then) {
        return answered[redis] > then;
    }

    /** The Redis that is offered; -1: none. */
    int offered() {
        return follower.primary()
                .offered()
                .map(backend -> World.redisOf(backend.endpoint()))
                .orElse(-1);
    }

    Map<Endpoint, BackendId> listed() {
        return tracked.listed();
    }
}
