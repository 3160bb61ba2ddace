package org.bolabaden.outrider.core.health.sentinel.decision;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.health.sentinel.replies.Epoch;
import org.bolabaden.outrider.core.health.sentinel.replies.RedisRole;
import org.bolabaden.outrider.core.health.sentinel.replies.SentinelEvent;
import org.bolabaden.outrider.core.health.sentinel.replies.SentinelId;
import org.bolabaden.outrider.core.health.sentinel.replies.SentinelMasterReply;
import org.bolabaden.outrider.support.names.Endpoint;

/** A follower of one master, told by a test what its sentinels and its Redis say, on a clock that the test moves. */
public final class FailoverFixture {
    static final Instant START = Instant.parse("2026-11-28T10:00:00Z");
    public static final ServiceName SERVICE = new ServiceName("redis-main");
    static final String MASTER = "redis-main";
    public static final Endpoint OLD = new Endpoint("node1", 6379);
    public static final Endpoint NEW = new Endpoint("node2", 6379);
    static final Endpoint OTHER = new Endpoint("node3", 6379);
    static final Endpoint STRANGER = new Endpoint("node9", 6379);

    private final Map<SentinelId, Endpoint> sentinels = new HashMap<>();
    private SentinelPrimaryState follower;
    private Instant now = START;

    private FailoverFixture(int count, Optional<Duration> isolation, LastPrimaryDecision lastDecision) {
        this(
                IntStream.rangeClosed(1, count).mapToObj(FailoverFixture::place).toList(),
                Set.of(),
                isolation,
                lastDecision);
    }

    private FailoverFixture(
            List<Endpoint> places,
            Set<String> ownHosts,
            Optional<Duration> isolation,
            LastPrimaryDecision lastDecision) {
        IntStream.rangeClosed(1, places.size()).forEach(i -> sentinels.put(sentinel(i), places.get(i - 1)));
        follower = SentinelPrimaryState.begin(
                new TrackedService(SERVICE, MASTER, List.copyOf(sentinels.values()), listed(), isolation, ownHosts),
                lastDecision,
                FailoverHistory.NONE,
                now);
    }

    /** Three sentinels, and nothing known. */
    static FailoverFixture fresh() {
        return new FailoverFixture(3, Optional.empty(), LastPrimaryDecision.NONE);
    }

    static FailoverFixture with(int sentinels) {
        return new FailoverFixture(sentinels, Optional.empty(), LastPrimaryDecision.NONE);
    }

    /** The follower runs on that host, and nothing is known. */
    public static FailoverFixture on(String host, List<Endpoint> sentinels) {
        return new FailoverFixture(sentinels, Set.of(host), Optional.empty(), LastPrimaryDecision.NONE);
    }

    static FailoverFixture restored(LastPrimaryDecision lastDecision) {
        return new FailoverFixture(3, Optional.empty(), lastDecision);
    }

    /** OLD is offered, and named by all three at epoch 1. */
    public static FailoverFixture calm() {
        return fresh().master(OLD).all(OLD, 1);
    }

    static FailoverFixture calm(Duration isolation) {
        return new FailoverFixture(3, Optional.of(isolation), LastPrimaryDecision.NONE)
                .master(OLD)
                .all(OLD, 1);
    }

    static Map<Endpoint, BackendId> listed() {
        return Stream.of(OLD, NEW, OTHER).collect(Collectors.toMap(one -> one, one -> new BackendId(SERVICE, one)));
    }

    public static SentinelId sentinel(int number) {
        return new SentinelId("%08x%032x".formatted(number, number));
    }

    static Endpoint place(int number) {
        return new Endpoint("sentinel" + number, 26379);
    }

    /** What one sentinel knows of the others in a set of so many. */
    static Map<SentinelId, Endpoint> others(int number, int count) {
        return IntStream.rangeClosed(1, count)
                .filter(i -> i != number)
                .boxed()
                .collect(Collectors.toMap(FailoverFixture::sentinel, FailoverFixture::place));
    }

    public Instant now() {
        return now;
    }

    public SentinelPrimaryState follower() {
        return follower;
    }

    /** So much later, with a tick every second as there is one in peace. */
    public FailoverFixture after(double seconds) {
        double left = seconds;
        for (; left > 1; left--) {
            clockSet(1);
        }
        return clockSet(left);
    }

    /** No time passes, but the clock says that it did. */
    public FailoverFixture clockSet(double seconds) {
        now = now.plusNanos(Math.round(seconds * 1e9));
        return then(new SentinelObservation.Ticked(now));
    }

    public FailoverFixture then(SentinelObservation observation) {
        follower = follower.next(observation);
        return this;
    }

    FailoverFixture names(int sentinel, Endpoint primary, long epoch, SentinelMasterReply.Flag... flags) {
        return says(sentinel, primary, epoch, others(sentinel, sentinels.size()), flags);
    }

    FailoverFixture says(
            int sentinel,
            Endpoint primary,
            long epoch,
            Map<SentinelId, Endpoint> others,
            SentinelMasterReply.Flag... flags) {
        return says(sentinel, place(sentinel), primary, epoch, others, flags);
    }

    public FailoverFixture says(
            int sentinel,
            Endpoint address,
            Endpoint primary,
            long epoch,
            Map<SentinelId, Endpoint> others,
            SentinelMasterReply.Flag... flags) {
        SentinelMasterReply reply = new SentinelMasterReply(primary, new Epoch(epoch), Set.of(flags));
        return then(new SentinelObservation.Viewed(now, sentinel(sentinel), address, reply, others));
    }

    /** All sentinels name it. */
    FailoverFixture all(Endpoint primary, long epoch) {
        IntStream.rangeClosed(1, sentinels.size()).forEach(i -> names(i, primary, epoch));
        return this;
    }

    FailoverFixture hears(int sentinel, SentinelEvent event) {
        return then(new SentinelObservation.Heard(now, sentinel(sentinel), place(sentinel), event));
    }

    FailoverFixture votes(int voter, int leader, long epoch) {
        return hears(voter, new SentinelEvent.VoteForLeader(sentinel(leader), new Epoch(epoch)));
    }

    /** That sentinel begins a failover, as it tells. */
    FailoverFixture tries(int leader, long epoch) {
        return hears(leader, new SentinelEvent.NewEpoch(new Epoch(epoch)))
                .hears(leader, new SentinelEvent.TryFailover(MASTER));
    }

    FailoverFixture selects(int leader, Endpoint replica) {
        return hears(leader, new SentinelEvent.SelectedReplica(MASTER, replica));
    }

    FailoverFixture aborts(int leader) {
        return hears(leader, new SentinelEvent.FailoverAborted(MASTER, "failover-abort-slave-timeout"));
    }

    /** The whole of it: sentinel 1 leads, 1 and 2 vote, and the replica is promoted. */
    public FailoverFixture votedFor(Endpoint replica, long epoch) {
        return tries(1, epoch)
                .votes(1, 1, epoch)
                .votes(2, 1, epoch)
                .selects(1, replica)
                .master(replica);
    }

    FailoverFixture loses(int sentinel) {
        return then(new SentinelObservation.Lost(now, sentinel(sentinel), place(sentinel)));
    }

    public FailoverFixture master(Endpoint redis) {
        return answers(redis, new RedisRole.Master(), now);
    }

    FailoverFixture replica(Endpoint redis, Endpoint of) {
        return answers(redis, new RedisRole.Replica(of, true), now);
    }

    public FailoverFixture answers(Endpoint redis, RedisRole role, Instant asked) {
        return then(new SentinelObservation.Answered(now, redis, role, asked));
    }

    /** Whom sessions may go to. */
    public Optional<Endpoint> offered() {
        return follower.primary().offered().map(BackendId::endpoint);
    }

    long epoch() {
        return follower.lastDecision().epoch().value();
    }
}
