package org.bolabaden.outrider.core.haproxy.desired;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.net.InetAddress;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.TestBackends;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.config.values.Weight;
import org.bolabaden.outrider.core.haproxy.Plans;
import org.bolabaden.outrider.core.haproxy.socket.ActualState;
import org.bolabaden.outrider.core.haproxy.socket.ServerRef;
import org.bolabaden.outrider.core.haproxy.socket.ServerState;
import org.bolabaden.outrider.core.haproxy.socket.ServerStates;
import org.bolabaden.outrider.core.haproxy.socket.WorkerInfo;
import org.bolabaden.outrider.core.plan.Plan;
import org.bolabaden.outrider.core.plan.ServerPlan;
import org.bolabaden.outrider.core.plan.ServerPlan.Admin;
import org.bolabaden.outrider.core.plan.ServerPlan.Role;
import org.bolabaden.outrider.core.plan.ServerPlans;
import org.bolabaden.outrider.core.plan.ServicePlan;
import org.junit.jupiter.api.Test;

/** The plan in the terms of an HAProxy that has a backend of the service's name. */
class DesiredStateTest {
    private static final ServiceName REDIS = new ServiceName("redis");
    private static final Backend OWN = TestBackends.local("redis", "node1", 6_379);
    private static final Backend PEER = TestBackends.peer("redis", "node2", 6_379);
    private static final ServiceToHaproxyMapping BINDING =
            new ServiceToHaproxyMapping(Map.of(REDIS, "redis"), Map.of());

    private final Map<ServerRef, ServerState> actual = new LinkedHashMap<>();

    private DesiredStateTest found(String backend, String server) {
        ServerRef ref = new ServerRef(backend, server);
        actual.put(ref, ServerStates.plain(ref, Optional.empty(), 6_379, 2, 0, 100, 100, Optional.empty(), 6, 0, 0));
        return this;
    }

    private static ServerPlan planned(Backend backend, Role role) {
        return ServerPlans.of(backend, Admin.READY, new Weight(70), role, Optional.empty(), "a test says so");
    }

    private static Plan plan(boolean singlePrimary, Backend... backends) {
        List<ServerPlan> servers =
                Stream.of(backends).map(one -> planned(one, Role.ACTIVE)).toList();
        return new Plan(
                1,
                Map.of(
                        REDIS,
                        new ServicePlan(
                                TestBackends.service(backends), servers, Optional.empty(), Map.of(), singlePrimary)));
    }

    private static Plan plan(Role role, Backend backend, Backend... others) {
        List<Backend> all = Stream.concat(Stream.of(backend), Stream.of(others)).toList();
        return new Plan(
                1,
                Map.of(
                        REDIS,
                        new ServicePlan(
                                TestBackends.service(all),
                                List.of(planned(backend, role)),
                                Optional.empty(),
                                Map.of(),
                                false)));
    }

    private DesiredState desired(Plan plan, ServiceToHaproxyMapping mapping, Set<ServerRef> backups) {
        ActualState state = new ActualState(new WorkerInfo(1, "3.2", 1), actual, Map.of(), Map.of());
        return DesiredState.of(
                plan,
                mapping,
                state,
                backups::contains,
                RuntimeOverrides.NONE,
                new HealthCheckTypeDetector(),
                UserHaproxyConfig.NONE);
    }

    private List<DesiredState.Pool> pools(Plan plan) {
        return desired(plan, BINDING, Set.of()).pools();
    }

    private static ServerRef ref(String backend, Backend server) {
        return new ServerRef(backend, server.id().serverName());
    }

    @Test
    void peersStandByForTheServerOnThisNode() {
        found("redis", "by-hand");

        assertThat(pools(plan(false, OWN, PEER)).getFirst().servers())
                .extracting(DesiredState.Server::ref, DesiredState.Server::backup)
                .containsExactly(tuple(ref("redis", OWN), false), tuple(ref("redis", PEER), true));
    }

    @Test
    void nobodyStandsByWhereThereIsNoServerOnThisNodeNorWhereOneAloneMayHaveSessions() {
        found("redis", "by-hand");

        assertThat(pools(plan(false, PEER)).getFirst().servers()).noneMatch(DesiredState.Server::backup);
        assertThat(pools(plan(true, OWN, PEER)).getFirst().servers()).noneMatch(DesiredState.Server::backup);
        assertThat(pools(plan(true, OWN, PEER)).getFirst().singlePrimary()).isTrue();
        assertThat(pools(plan(false, OWN, PEER)).getFirst().singlePrimary()).isFalse();
    }

    @Test
    void aBackendForThisNodesServersHasThoseAlone() {
        found("redis", "by-hand").found("redis:local", "node9:6379").found("redis:local", "by-hand");
        found("redis:local", "node1:6379").found("web", "node9:6379");

        List<DesiredState.Pool> pools = pools(plan(false, OWN, PEER));

        assertThat(pools).hasSize(2);
        assertThat(pools.getLast().servers())
                .extracting(DesiredState.Server::ref)
                .containsExactly(ref("redis:local", OWN));
        assertThat(pools.getLast().surplus()).containsExactly(new ServerRef("redis:local", "node9:6379"));
    }

    @Test
    void withoutSuchABackendOrSuchAServerThereIsNoSuchPool() {
        found("redis", "by-hand");
        assertThat(pools(plan(false, OWN, PEER))).hasSize(1);

        found("redis:local", "by-hand");
        assertThat(pools(plan(false, PEER))).hasSize(1);
    }

    @Test
    void aFallbackThatHaproxyDoesNotKnowAsBackupGetsNothingWhileSomebodyElseServes() {
        found("redis", "node2:6379").found("redis", "by-hand");
        Plan plan = plan(Role.FALLBACK, PEER, OWN);
        ServerRef peer = ref("redis", PEER);

        assertThat(desired(plan, BINDING, Set.of()).byRef().get(peer).weight()).isEqualTo(Weight.ZERO);
        assertThat(desired(plan, BINDING, Set.of(peer)).byRef().get(peer).weight())
                .isEqualTo(new Weight(70));
    }

    @Test
    void aFallbackThatIsYetToBeAddedIsAddedAsBackupWithItsWeight() {
        found("redis", "by-hand");
        ServerRef peer = ref("redis", PEER);

        assertThat(desired(plan(Role.FALLBACK, PEER, OWN), BINDING, Set.of())
                        .byRef()
                        .get(peer))
                .extracting(DesiredState.Server::backup, DesiredState.Server::weight)
                .containsExactly(true, new Weight(70));
        assertThat(desired(plan(Role.FALLBACK, PEER), BINDING, Set.of())
                        .byRef()
                        .get(peer)
                        .weight())
                .as("nobody is on this node, so nobody stands by")
                .isEqualTo(Weight.ZERO);
        assertThat(desired(plan(Role.ACTIVE, PEER), BINDING, Set.of())
                        .byRef()
                        .get(peer)
                        .weight())
                .isEqualTo(new Weight(70));
    }

    @Test
    void whatIsBoundGoesByItsNameInHaproxy() {
        ServerRef cache = new ServerRef("redis", "cache");
        found("redis", "cache");
        ServiceToHaproxyMapping bound = new ServiceToHaproxyMapping(Map.of(REDIS, "redis"), Map.of(PEER.id(), cache));

        assertThat(desired(plan(false, PEER), bound, Set.of()).byRef()).containsOnlyKeys(cache);
        assertThat(desired(plan(false, PEER), BINDING, Set.of()).byRef()).containsOnlyKeys(ref("redis", PEER));
    }

    @Test
    void anAddressThatTheRegistryGivesAsALiteralIsKnownThoughThePlanHasNone() {
        found("redis", "by-hand");
        Backend literal = TestBackends.peer("redis", "10.0.0.2", 6_379);
        InetAddress other = InetAddress.ofLiteral("10.0.0.7");

        assertThat(pools(plan(false, PEER)).getFirst().servers().getFirst().address())
                .isEmpty();
        assertThat(pools(plan(false, literal)).getFirst().servers().getFirst().address())
                .contains(InetAddress.ofLiteral("10.0.0.2"));
        Plan resolved = new Plan(
                1,
                Map.of(
                        REDIS,
                        new ServicePlan(
                                TestBackends.service(literal),
                                List.of(planned(literal, Role.ACTIVE).at(Optional.of(other))),
                                Optional.empty(),
                                Map.of(),
                                false)));
        assertThat(pools(resolved).getFirst().servers().getFirst().address()).contains(other);
    }

    @Test
    void aServerThatTheUserGaveANameFollowsThatAndNotAnAddressOfTheRegistry() {
        Backend written = TestBackends.peer("redis", "10.0.0.1", 6_379);
        ServerRef ref = new ServerRef("redis", "by-hand");
        InetAddress moved = InetAddress.ofLiteral("10.0.0.2");
        ServiceToHaproxyMapping mapping =
                new ServiceToHaproxyMapping(Map.of(REDIS, "redis"), Map.of(written.id(), ref));

        actual.put(
                ref,
                ServerStates.plain(
                        ref, Optional.of(moved), 6_379, 2, 0, 100, 100, Optional.of("db.internal"), 6, 0, 0));
        assertThat(desired(plan(false, written), mapping, Set.of())
                        .byRef()
                        .get(ref)
                        .address())
                .isEmpty();

        actual.put(ref, ServerStates.plain(ref, Optional.of(moved), 6_379, 2, 0, 100, 100, Optional.empty(), 6, 0, 0));
        assertThat(desired(plan(false, written), mapping, Set.of())
                        .byRef()
                        .get(ref)
                        .address())
                .contains(InetAddress.ofLiteral("10.0.0.1"));
    }

    @Test
    void aServerThatIsAddedHasAWeightOfAtLeastOne() {
        found("redis", "by-hand");
        Backend idle = TestBackends.backend("redis", "node2", 6_379, false, Weight.ZERO);
        Backend heavy = TestBackends.backend("redis", "node3", 6_379, false, new Weight(200));

        assertThat(pools(plan(false, idle, heavy)).getFirst().servers())
                .extracting(DesiredState.Server::initialWeight)
                .containsExactly(new Weight(1), new Weight(200));
    }

    @Test
    void aServerThatSpeaksTlsIsAmongThoseThatAreReachedByAUrl() {
        Plan plan =
                Plans.service("site").http().ready("node1", 80).tls("edge.org").plan();
        ServiceToHaproxyMapping mapping =
                new ServiceToHaproxyMapping(Map.of(new ServiceName("site"), "site"), Map.of());

        found("site", "by-hand");
        assertThat(desired(plan, mapping, Set.of()).pools().getFirst().servers())
                .extracting(server -> server.ref().backend())
                .containsExactly("site", "site");

        found("site:edge", "by-hand");
        assertThat(desired(plan, mapping, Set.of()).pools().getFirst().servers())
                .extracting(server -> server.ref().backend())
                .containsExactly("site", "site:edge");
    }

    @Test
    void whatIsLeftOverInEitherBackendShallGo() {
        found("redis", "node8:6379").found("redis:edge", "node9:6379").found("redis", "by-hand");

        assertThat(pools(plan(false, PEER)).getFirst().surplus())
                .containsExactly(new ServerRef("redis", "node8:6379"), new ServerRef("redis:edge", "node9:6379"));
    }

    @Test
    void aServiceWithoutBackendsEmptiesNoPoolAndOneThatHaproxyDoesNotHaveIsLeftAlone() {
        found("redis", "node2:6379");
        Plan empty = new Plan(
                1,
                Map.of(
                        REDIS,
                        new ServicePlan(TestBackends.service(PEER), List.of(), Optional.empty(), Map.of(), false)));

        assertThat(pools(empty)).isEmpty();
        assertThat(desired(plan(false, PEER), ServiceToHaproxyMapping.NONE, Set.of())
                        .pools())
                .isEmpty();
    }
}
