package org.bolabaden.outrider.core.health.sentinel.risks;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.health.sentinel.decision.TrackedService;
import org.bolabaden.outrider.core.health.sentinel.replies.AttachedReplicas;
import org.bolabaden.outrider.core.health.sentinel.replies.Epoch;
import org.bolabaden.outrider.core.health.sentinel.replies.MinReplicas;
import org.bolabaden.outrider.core.health.sentinel.replies.PrimaryInfo;
import org.bolabaden.outrider.core.health.sentinel.replies.RedisRole;
import org.bolabaden.outrider.core.health.sentinel.replies.SentinelId;
import org.bolabaden.outrider.core.health.sentinel.replies.SentinelMasterReply;
import org.bolabaden.outrider.core.health.sentinel.replies.SentinelReplicaReply;
import org.bolabaden.outrider.core.health.sentinel.replies.WriteRefusalConditions;
import org.bolabaden.outrider.core.health.sentinel.sessions.RedisConnectionStatus;
import org.bolabaden.outrider.core.health.sentinel.sessions.SentinelFailoverReadiness;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.Faults;
import org.bolabaden.outrider.support.names.Endpoint;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Three hosts with a Redis and a Sentinel each, as the installer sets them up, and one fault at a time. */
class FailoverRisksTest {
    private static final ServiceName SERVICE = new ServiceName("redis-main");
    private static final String NOAUTH = "refused: NOAUTH Authentication required.";
    private static final String WRONGPASS = "authentication failed (WRONGPASS)";
    private static final String NOPERM = "refused: NOPERM this user has no permissions";
    private static final Instant START = Instant.parse("2026-03-01T10:00:00Z");
    private static final SentinelFailoverReadiness.Timers CALM =
            new SentinelFailoverReadiness.Timers(false, false, 2_000, 30_000);

    private final Map<Endpoint, SentinelId> ids = new TreeMap<>();
    private final Map<Endpoint, SentinelFailoverReadiness> said = new HashMap<>();
    private final Map<Endpoint, RedisRole> roles = new HashMap<>();
    private final Map<Endpoint, String> silent = new HashMap<>();
    private final Map<Endpoint, String> denied = new HashMap<>();
    private final Set<Endpoint> unpromotable = new HashSet<>();
    private final List<Endpoint> attached = new ArrayList<>();
    private final List<Endpoint> servers = new ArrayList<>();
    private boolean refusingLogins;
    private final List<Endpoint> lagging = new ArrayList<>();
    private long fullCopies;
    private PrimaryInfo primaryInfo = PrimaryInfo.NONE;

    @BeforeEach
    void threeHosts() {
        hosts(sentinel(1), sentinel(2), sentinel(3));
    }

    private void hosts(Endpoint... sentinels) {
        Stream.of(ids, said, roles).forEach(Map::clear);
        Stream.of(attached, servers).forEach(List::clear);
        for (int host = 1; host <= sentinels.length; host++) {
            ids.put(sentinels[host - 1], id(host));
            servers.add(redis(host));
            roles.put(redis(host), host == 1 ? new RedisRole.Master() : new RedisRole.Replica(redis(1), true));
        }
        attached.addAll(servers.subList(1, servers.size()));
        ids.keySet().forEach(at -> says(at, healthy(), sentinels.length / 2 + 1, peersOf(at)));
    }

    private static Endpoint redis(int host) {
        return new Endpoint("10.8.0." + host, 6380);
    }

    private static Endpoint sentinel(int host) {
        return new Endpoint("10.8.0." + host, 26379);
    }

    private static SentinelId id(int number) {
        return new SentinelId(Integer.toString(number).repeat(40));
    }

    private static SentinelMasterReply healthy() {
        return new SentinelMasterReply(redis(1), Epoch.ZERO, Set.of());
    }

    private List<SentinelFailoverReadiness.Peer> peersOf(Endpoint at, SentinelFailoverReadiness.Peer... changed) {
        Map<SentinelId, SentinelFailoverReadiness.Peer> peers = new HashMap<>();
        ids.forEach((address, id) -> peers.put(id, new SentinelFailoverReadiness.Peer(id, address, false)));
        peers.remove(ids.get(at));
        Stream.of(changed).forEach(peer -> peers.put(peer.id(), peer));
        return List.copyOf(peers.values());
    }

    private void says(Endpoint at, SentinelMasterReply reply, int quorum, List<SentinelFailoverReadiness.Peer> peers) {
        said.put(
                at, new SentinelFailoverReadiness(reply, quorum, attached.size(), Optional.of(peers), List.of(), CALM));
    }

    private void stops(Endpoint at, String why) {
        silent.put(at, why);
        said.remove(at);
        roles.remove(at);
    }

    private RedisConnectionStatus status(Endpoint at) {
        return new RedisConnectionStatus(
                at,
                Set.of(SERVICE),
                !silent.containsKey(at),
                START,
                Optional.ofNullable(ids.get(at)),
                Optional.ofNullable(silent.get(at)),
                Optional.ofNullable(denied.get(at)));
    }

    private FailoverReadiness readiness() {
        Map<Endpoint, BackendId> listed = new HashMap<>();
        servers.forEach(server -> listed.put(server, new BackendId(SERVICE, server)));
        return new FailoverReadiness(
                new TrackedService(SERVICE, "cache", List.copyOf(ids.keySet()), listed, Optional.empty()),
                Optional.of(redis(1)).filter(roles::containsKey),
                ids.keySet().stream().map(this::status).toList(),
                said,
                servers.stream().map(this::status).toList(),
                roles,
                unpromotable,
                primaryInfo.withReplicas(
                        new AttachedReplicas(attached, 0, refusingLogins, lagging, List.of(0L, fullCopies))));
    }

    private void assertOneRisk(String... words) {
        assertThat(readiness().risks())
                .map(risk -> risk.title() + ": " + risk.why() + ". " + risk.remedy())
                .singleElement()
                .asString()
                .contains(words);
    }

    @Test
    void theInstallersFleetsOfOneToFiveNodesHaveNoRisk() {
        for (int count = 1; count <= 5; count++) {
            hosts(IntStream.rangeClosed(1, count)
                    .mapToObj(FailoverRisksTest::sentinel)
                    .toArray(Endpoint[]::new));

            assertThat(readiness().risks()).as("%d nodes", count).isEmpty();
        }
    }

    @Test
    void aSentinelThatDoesNotAnswerIsNamed() {
        stops(sentinel(2), "connection refused");

        assertOneRisk("10.8.0.2:26379 does not answer", "connection refused", "Start the Sentinel");
    }

    @Test
    void aDeadHostIsLeftToTheCauseOfItsNodeUntilTheMajorityIsLost() {
        Stream.of(sentinel(2), redis(2)).forEach(at -> stops(at, "no answer"));
        assertThat(readiness().risks()).isEmpty();

        Stream.of(sentinel(3), redis(3)).forEach(at -> stops(at, "no answer"));
        assertOneRisk("have no majority", "1 of 3 work");
    }

    @Test
    void sentinelsThatMonitorAnotherNameAreNotCalledStopped() {
        said.clear();

        assertOneRisk("have no majority", "0 of 3 work", "'master' in services.yaml");
    }

    @Test
    void aCopiedIdIsTheOnlyRiskAlthoughTheSentinelsAlsoMissEachOther() {
        ids.put(sentinel(3), id(2));
        says(sentinel(2), healthy(), 2, peersOf(sentinel(2)));

        assertOneRisk("10.8.0.2:26379, 10.8.0.3:26379 have the same id", "delete the line 'sentinel myid'");
    }

    @Test
    void aSentinelThatCannotLogInIsNotBlamedForThePeersThatItHasNotMet() {
        says(
                sentinel(2),
                new SentinelMasterReply(redis(1), Epoch.ZERO, Set.of(SentinelMasterReply.Flag.SUBJECTIVELY_DOWN)),
                2,
                List.of());

        assertOneRisk(
                "reports the healthy primary as down", "'SENTINEL SET cache auth-pass PASSWORD' to 10.8.0.2:26379");
    }

    @Test
    void aPrimaryThatOneSentinelMissesHasTooFewVotesAgainstIt() {
        stops(redis(1), "no answer");
        roles.put(redis(2), new RedisRole.Replica(redis(1), false));
        assertThat(readiness().risks()).as("while only this node misses it").isEmpty();

        says(
                sentinel(2),
                new SentinelMasterReply(redis(1), Epoch.ZERO, Set.of(SentinelMasterReply.Flag.SUBJECTIVELY_DOWN)),
                2,
                peersOf(sentinel(2)));

        assertOneRisk("too few votes", "still reachable from 10.8.0.1:26379, 10.8.0.3:26379");
    }

    @Test
    void sentinelsThatCannotReachEachOtherAreNoGhosts() {
        stops(redis(1), "connection refused");
        ids.keySet()
                .forEach(at -> says(
                        at,
                        failed(),
                        1,
                        peersOf(at).stream()
                                .map(peer -> new SentinelFailoverReadiness.Peer(peer.id(), peer.address(), true))
                                .toList()));

        assertOneRisk("no Sentinel can be elected", "needs 2 votes and can get 1");
    }

    @Test
    void aFailoverWithoutAnObstacleGetsTimeAndThenNamesTheNextAttempt() {
        stops(redis(1), "connection refused");
        ids.keySet().forEach(at -> says(at, failed(), 2, peersOf(at)));

        assertThat(causesAfter(11)).isEmpty();
        assertOneRisk("have promoted no replica", "every 60 s", "+sentinel|replicas");
    }

    @Test
    void tiltBesideAHealthyPrimaryIsACauseOnlyIfItDoesNotEndByItself() {
        said.put(
                sentinel(2),
                new SentinelFailoverReadiness(
                        healthy(),
                        2,
                        2,
                        Optional.empty(),
                        List.of(),
                        new SentinelFailoverReadiness.Timers(true, false, 2_000, 30_000)));

        assertThat(causesAfter(31)).isEmpty();
        assertThat(causesAfter(35)).containsExactly("the Sentinel at 10.8.0.2:26379 stays in TILT mode");
    }

    @Test
    void aRemovedReplicaThatTheSentinelsRememberIsNoRisk() {
        said.put(
                sentinel(2),
                new SentinelFailoverReadiness(
                        healthy(),
                        2,
                        3,
                        Optional.empty(),
                        List.of(new SentinelReplicaReply(redis(9), Optional.of(SentinelReplicaReply.Flaw.DOWN))),
                        CALM));

        assertThat(readiness().risks()).isEmpty();
    }

    @Test
    void thePrimaryTellsOfAReplicaThatDoesNotAcknowledge() {
        lagging.addAll(AttachedReplicas.parse(
                        "slave0:ip=10.8.0.2,port=6380,state=online,offset=7,lag=12\r\nslave1:ip=10.8.0.3,port=6380,state=online,offset=9,lag=1\r\n")
                .lagging());
        assertOneRisk("10.8.0.2:6380 has stopped replicating");

        stops(redis(2), "no answer");
        assertOneRisk("10.8.0.2:6380 is down", "does not replicate");
    }

    @Test
    void oneFullCopyForEachReplicaIsNoFaultButMoreAre() {
        roles.put(redis(2), new RedisRole.Replica(redis(1), false));
        fullCopies = 2;
        assertThat(causesAfter(60)).isEmpty();

        fullCopies = 3;
        assertThat(causesAfter(12)).containsExactly("the replica at 10.8.0.2:6380 does not finish its synchronisation");
    }

    private static SentinelMasterReply failed() {
        return new SentinelMasterReply(
                redis(1),
                Epoch.ZERO,
                Set.of(SentinelMasterReply.Flag.SUBJECTIVELY_DOWN, SentinelMasterReply.Flag.OBJECTIVELY_DOWN));
    }

    private List<String> causesAfter(int seconds) {
        Faults diagnostics = Faults.unlogged();
        diagnostics.set(readiness().faults().toList(), START);
        diagnostics.set(readiness().faults().toList(), START.plusSeconds(seconds));
        return diagnostics.causes().stream().map(Cause::title).toList();
    }

    @Test
    void aSentinelThatMonitorsLoopbackIsNamed() {
        says(sentinel(3), new SentinelMasterReply(new Endpoint("127.0.0.1", 6380), Epoch.ZERO, Set.of()), 2, List.of());

        assertOneRisk("10.8.0.3:26379 monitors a server that is not the primary", "write 10.8.0.1 6380");
    }

    @Test
    void anAnnouncedAddressThatThePeersDoNotReachIsOneRisk() {
        SentinelFailoverReadiness.Peer inBridge =
                new SentinelFailoverReadiness.Peer(id(3), new Endpoint("172.17.0.2", 26379), true);
        Stream.of(sentinel(1), sentinel(2)).forEach(at -> says(at, healthy(), 2, peersOf(at, inBridge)));

        assertOneRisk("10.8.0.3:26379 announces 172.17.0.2:26379", "announce-ip 10.8.0.3");
    }

    @Test
    void aSecondAddressThatThePeersReachIsNoRisk() {
        says(
                sentinel(1),
                healthy(),
                2,
                peersOf(
                        sentinel(1),
                        new SentinelFailoverReadiness.Peer(id(3), new Endpoint("10.9.0.3", 26379), false)));

        assertThat(readiness().risks()).isEmpty();
    }

    @Test
    void aFirewallBetweenTwoSentinelsIsNamed() {
        says(
                sentinel(2),
                healthy(),
                2,
                peersOf(sentinel(2), new SentinelFailoverReadiness.Peer(id(3), sentinel(3), true)));

        assertOneRisk("10.8.0.2:26379 does not reach the Sentinel at 10.8.0.3:26379");
    }

    @Test
    void sentinelsThatHaveNotMetAreNamedUnlessTheLoginMayNotAsk() {
        says(sentinel(2), healthy(), 2, List.of(new SentinelFailoverReadiness.Peer(id(1), sentinel(1), false)));
        assertOneRisk("10.8.0.2:26379 does not know the Sentinel at 10.8.0.3:26379");

        said.put(sentinel(2), new SentinelFailoverReadiness(healthy(), 2, 2, Optional.empty(), List.of(), CALM));
        assertThat(readiness().risks()).isEmpty();
    }

    @Test
    void aQuorumOfAllSentinelsIsNotReachedWithoutThePrimarysHost() {
        says(sentinel(2), healthy(), 3, peersOf(sentinel(2)));

        assertOneRisk("its quorum is 3, and 2 Sentinels can vote when the primary's host fails", "quorum 2'");
    }

    @Test
    void oneRemedyMendsTheQuorumOfAllSentinels() {
        List.of(1, 2, 3).forEach(at -> says(sentinel(at), healthy(), 3, peersOf(sentinel(at))));

        assertOneRisk("their quorum is 3", "2' to 10.8.0.1:26379.", "2' to 10.8.0.2:26379.", "2' to 10.8.0.3:26379.");
    }

    @Test
    void aRemovedSentinelStillRaisesTheMajority() {
        says(
                sentinel(2),
                healthy(),
                2,
                peersOf(sentinel(2), new SentinelFailoverReadiness.Peer(id(4), sentinel(4), true)));

        assertOneRisk("counting 10.8.0.4:26379, it needs 3 votes", "'SENTINEL RESET cache'");
    }

    @Test
    void twoOfThreeSentinelsOnThePrimarysHostAreTooMany() {
        hosts(sentinel(1), new Endpoint("10.8.0.1", 26380), sentinel(2));

        assertOneRisk("without 10.8.0.1, 1 of 3 are left");
    }

    @Test
    void aSentinelWithoutReplicasIsNamed() {
        said.put(sentinel(2), new SentinelFailoverReadiness(healthy(), 2, 0, Optional.empty(), List.of(), CALM));

        assertOneRisk("10.8.0.2:26379 knows no replica");
    }

    @Test
    void aReplicaWithoutALinkIsNoRiskWhileItLoadsThePrimarysData() {
        roles.put(redis(2), new RedisRole.Replica(redis(1), false));
        assertThat(causesAfter(599)).isEmpty();

        attached.remove(redis(2));
        assertOneRisk("10.8.0.2:6380 has no link", "Allow connections to 10.8.0.1:6380 from 10.8.0.2");

        refusingLogins = true;
        assertOneRisk("rejects authentication attempts", "'CONFIG SET masterauth PASSWORD'");
    }

    @Test
    void aServerThatFollowsNoListedPrimaryIsNamed() {
        roles.put(redis(3), new RedisRole.Master());
        assertOneRisk("10.8.0.3:6380 is not a replica", "'REPLICAOF 10.8.0.1 6380'");

        roles.put(redis(3), new RedisRole.Replica(redis(9), false));
        assertOneRisk("it replicates 10.8.0.9:6380");

        roles.put(redis(3), new RedisRole.Replica(redis(2), true));
        assertThat(readiness().risks()).isEmpty();
    }

    @Test
    void aReplicaWithAnotherPasswordIsNamed() {
        stops(redis(3), "authentication failed (WRONGPASS): check that the password file has the right password");

        assertOneRisk("10.8.0.3:6380 has a different password");
    }

    @ParameterizedTest
    @CsvSource({
        NOAUTH + ",no password,add 'password-file: FILE' under tcp.redis-main.sentinel",
        WRONGPASS + ",the wrong password,the file that 'password-file' names",
        NOPERM + ",may not send ROLE,+role"
    })
    void redisServersThatDenyAccessAreOneRiskAlthoughNoPrimaryIsKnown(String reply, String title, String remedy) {
        servers.forEach(server -> stops(server, reply));

        assertOneRisk(title, "10.8.0.1:6380, 10.8.0.2:6380, 10.8.0.3:6380", remedy);
    }

    @ParameterizedTest
    @CsvSource({
        NOAUTH + ",no password,sentinel-password-file: FILE",
        WRONGPASS + ",the wrong password,name its file in 'sentinel-password-file'",
        NOPERM + ",lacks a right,+sentinel|master"
    })
    void sentinelsThatDenyAccessAreNotCalledStopped(String reply, String title, String remedy) {
        ids.keySet().forEach(sentinel -> stops(sentinel, reply));

        assertOneRisk(title, "10.8.0.1:26379, 10.8.0.2:26379, 10.8.0.3:26379", remedy);
    }

    @Test
    void aPasswordFileThatRedisAndTheSentinelsShareIsOneCause() {
        Stream.concat(servers.stream(), ids.keySet().stream())
                .forEach(at -> stops(at, "password file /etc/redis-password: no such file"));

        assertThat(causesAfter(5)).containsExactly("Outrider cannot read a password file of redis-main");
    }

    @Test
    void aChangedPasswordIsARiskWhileTheOpenConnectionsStillWork() {
        denied.put(redis(3), WRONGPASS);
        assertOneRisk("10.8.0.3:6380 has a different password");

        servers.forEach(server -> denied.put(server, WRONGPASS));
        assertOneRisk("Outrider has the wrong password");
    }

    @Test
    void aStoppedSentinelIsNamedBesideARedisThatWantsAPassword() {
        servers.forEach(server -> stops(server, NOAUTH));
        stops(sentinel(2), "connection refused");

        assertThat(causesAfter(5)).hasSize(2).contains("the Sentinel at 10.8.0.2:26379 does not answer");
    }

    @Test
    void aSentinelThatAnswersButRefusesItsEventsIsNamed() {
        denied.put(sentinel(2), NOPERM);

        assertOneRisk("lacks a right at the Sentinel at 10.8.0.2:26379", "allchannels", "+psubscribe");
    }

    @ParameterizedTest
    @CsvSource({NOPERM, "refused: ERR unknown command 'CLIENT'"})
    void onlyThePrimaryMustLetItsWritesBePaused(String reply) {
        denied.put(redis(2), reply);
        assertThat(readiness().risks()).isEmpty();

        denied.put(redis(1), reply);
        assertOneRisk("may not pause the writes of the Redis at 10.8.0.1:6380", "+client|pause");
    }

    @Test
    void replicasThatAreAllDownLeaveNoneToPromoteUnlessOnlyThisNodeMissesThem() {
        Stream.of(redis(2), redis(3)).forEach(at -> stops(at, "connection refused"));
        assertThat(readiness().risks()).isEmpty();

        attached.clear();
        assertThat(causesAfter(12)).contains("redis-main has no replica that can be promoted");
    }

    @Test
    void replicasThatStillCopyTheDataCannotBePromoted() {
        Stream.of(redis(2), redis(3)).forEach(at -> roles.put(at, new RedisRole.Replica(redis(1), false)));

        assertThat(causesAfter(11)).isEmpty();
        assertThat(causesAfter(12)).containsExactly("redis-main has no replica that can be promoted");
    }

    @Test
    void severalSentinelsWithOneRedisHaveNoReplica() {
        servers.retainAll(List.of(redis(1)));
        attached.clear();

        assertOneRisk("has no replica that can be promoted", "'replicaof 10.8.0.1 6380'");
    }

    @Test
    void aFurtherReplicaIsNoRiskButAListedOneUnderAnotherAddressIs() {
        attached.add(new Endpoint("172.17.0.2", 6380));
        assertThat(readiness().risks()).isEmpty();

        attached.remove(redis(3));
        assertOneRisk("10.8.0.3:6380 announces another address", "172.17.0.2:6380", "replica-announce-ip 10.8.0.3");
    }

    @Test
    void aPriorityOfZeroIsARiskOnlyIfNoOtherReplicaIsLeft() {
        unpromotable.add(redis(3));
        assertThat(readiness().risks()).isEmpty();

        stops(redis(2), "connection refused");
        assertOneRisk("replica-priority is 0 at 10.8.0.3:6380");
    }

    @Test
    void aRiskBecomesACauseWhenItHasLastedFiveSecondsWithoutABreak() {
        Faults diagnostics = Faults.unlogged();
        stops(sentinel(2), "connection refused");

        diagnostics.set(readiness().faults().toList(), START);
        diagnostics.set(List.of(), START.plusSeconds(1));
        diagnostics.set(readiness().faults().toList(), START.plusSeconds(2));
        diagnostics.set(readiness().faults().toList(), START.plusSeconds(6));
        assertThat(diagnostics.causes()).isEmpty();

        diagnostics.set(readiness().faults().toList(), START.plusSeconds(7));
        assertThat(diagnostics.causes()).singleElement().returns(START.plusSeconds(2), Cause::since);
    }

    @ParameterizedTest
    @CsvSource({
        "1,min_slaves_good_slaves:0,true",
        "1,min_slaves_good_slaves:1,false",
        "2,min_slaves_good_slaves:1,true",
        "1,connected_slaves:0,false",
        "0,connected_clients:98 connected_slaves:2 maxclients:100,true",
        "0,connected_clients:97 connected_slaves:2 maxclients:100 rejected_connections:7,false",
        "0,used_memory:11 maxmemory:10 maxmemory_policy:noeviction,true",
        "0,used_memory:11 maxmemory:10 maxmemory_policy:allkeys-lru,false",
        "0,used_memory:11 maxmemory:0 maxmemory_policy:noeviction,false"
    })
    void aPrimaryThatRefusesWritesTakesItsServiceDown(int needed, String info, boolean down) {
        primaryInfo = primaryInfo
                .withMinReplicas(Optional.of(new MinReplicas(needed, 2)))
                .withLimits(WriteRefusalConditions.parse(("#Server " + info + " ").replace(" ", "\r\n")));

        assertThat(readiness().risks())
                .flatMap(risk -> risk.cause(SERVICE).down())
                .hasSize(down ? 1 : 0);
    }

    @ParameterizedTest
    @CsvSource({"97,true", "5,false"})
    void onlyAPrimaryJustBelowItsLimitOfClientsIsDownWhileItRejectsMore(int clients, boolean down) {
        assertThat(Stream.of(7, 9, 9).map(rejected -> {
                    primaryInfo = primaryInfo.withLimits(WriteRefusalConditions.parse(
                            "#Clients\r\nconnected_clients:%d\r\nmaxclients:100\r\nrejected_connections:%d\r\n"
                                    .formatted(clients, rejected)));
                    return readiness().risks().stream()
                            .anyMatch(risk -> risk.title().endsWith("refuses new clients"));
                }))
                .containsExactly(false, down, false);
    }
}
