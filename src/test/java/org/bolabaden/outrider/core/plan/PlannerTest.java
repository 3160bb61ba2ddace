package org.bolabaden.outrider.core.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.core.config.TestBackends.local;
import static org.bolabaden.outrider.core.config.TestBackends.peer;
import static org.bolabaden.outrider.core.config.TestBackends.registry;
import static org.bolabaden.outrider.core.config.TestBackends.service;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Predicate;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.DiscoveredServices;
import org.bolabaden.outrider.core.config.TestBackends;
import org.bolabaden.outrider.core.config.settings.LoadBalancingSettings;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.MaintenanceWindow.Mode;
import org.bolabaden.outrider.core.config.values.Weight;
import org.bolabaden.outrider.core.health.verdicts.BackendVerdict;
import org.bolabaden.outrider.core.health.verdicts.BackendVerdict.Status;
import org.bolabaden.outrider.core.health.verdicts.Evidence;
import org.bolabaden.outrider.core.health.verdicts.HealthVerdictReason;
import org.bolabaden.outrider.core.plan.ServerPlan.Admin;
import org.bolabaden.outrider.core.plan.ServerPlan.Role;
import org.bolabaden.outrider.core.plan.ServerStateChangeOptions.Order;
import org.junit.jupiter.api.Test;

class PlannerTest {
    private static final Backend LOCAL = local("redis", "node1", 6379);
    private static final Backend PEER = peer("redis", "node2", 6379);
    private static final Backend OTHER_PEER = peer("redis", "node3", 6379);

    private static BackendVerdict verdict(Status status) {
        return new BackendVerdict(status, Instant.EPOCH, "a test says so", Optional.empty());
    }

    private static Map<BackendId, BackendVerdict> verdicts(Object... pairs) {
        Map<BackendId, BackendVerdict> verdicts = new HashMap<>();
        for (int i = 0; i < pairs.length; i += 2) {
            verdicts.put(((Backend) pairs[i]).id(), verdict((Status) pairs[i + 1]));
        }
        return verdicts;
    }

    private static List<ServerPlan> plan(List<Backend> backends, Map<BackendId, BackendVerdict> verdicts) {
        return Planner.plan(
                        1,
                        PlanInput.judged(
                                registry(service(backends)), LoadBalancingSettings.DEFAULT, verdicts, Instant.EPOCH))
                .plan()
                .services()
                .values()
                .iterator()
                .next()
                .servers();
    }

    @Test
    void aHealthyLocalBackendServesAloneAndItsPeersStandBy() {
        List<ServerPlan> servers = plan(List.of(LOCAL, PEER), verdicts(LOCAL, Status.UP, PEER, Status.UP));

        assertThat(servers.get(0).serving()).isTrue();
        assertThat(servers.get(1).role()).isEqualTo(Role.FALLBACK);
        assertThat(servers.get(1).admin()).isEqualTo(Admin.READY);
        assertThat(servers.get(1).serving()).isFalse();
    }

    @Test
    void noFileWaitsForChecksOfANameThatOneNodeAloneHas() {
        DiscoveredServices shop = DiscoveredServices.of("shop.example.org").at("node2", "https://10.8.0.2");

        assertThat(Planner.dependsOnChecks(shop.build())).isFalse();
        assertThat(Planner.dependsOnChecks(shop.at("node3", "https://10.8.0.3").build()))
                .isTrue();
        assertThat(Planner.dependsOnChecks(service(List.of(PEER)))).isTrue();
    }

    @Test
    void thePeersServeWhenTheLocalBackendIsDown() {
        List<ServerPlan> servers = plan(
                List.of(LOCAL, PEER, OTHER_PEER), verdicts(LOCAL, Status.DOWN, PEER, Status.UP, OTHER_PEER, Status.UP));

        assertThat(servers.get(0).admin()).isEqualTo(Admin.MAINT);
        assertThat(servers.get(1).serving()).isTrue();
        assertThat(servers.get(2).serving()).isTrue();
    }

    @Test
    void withoutALocalBackendTheHealthyPeersShareByWeight() {
        Backend heavy = TestBackends.backend("redis", "node4", 6379, false, new Weight(200));

        List<ServerPlan> servers = plan(List.of(PEER, heavy), verdicts(PEER, Status.UP, heavy, Status.UP));

        assertThat(servers).allMatch(ServerPlan::serving);
        assertThat(servers).extracting(ServerPlan::weight).containsExactly(Weight.DEFAULT, new Weight(200));
    }

    @Test
    void aDeadBackendIsInMaintenanceAndNotJustWithoutWeight() {
        assertThat(plan(List.of(PEER), verdicts(PEER, Status.DOWN)).getFirst().admin())
                .isEqualTo(Admin.MAINT);
    }

    @Test
    void nothingGetsTrafficBeforeItsFirstPassedCheck() {
        assertThat(plan(List.of(PEER), verdicts(PEER, Status.UNVERIFIED))
                        .getFirst()
                        .admin())
                .isEqualTo(Admin.MAINT);
        assertThat(plan(List.of(PEER), Map.of()).getFirst().admin()).isEqualTo(Admin.MAINT);
    }

    @Test
    void aLocalBackendThatNoCheckHasPassedYetTakesNobodyElsesShare() {
        Map<BackendId, BackendVerdict> verdicts = verdicts(PEER, Status.UP);
        verdicts.put(
                LOCAL.id(),
                new BackendVerdict(
                        Status.UP,
                        Instant.EPOCH,
                        "it was serving",
                        Optional.empty(),
                        HealthVerdictReason.ADOPTED,
                        Evidence.NONE));

        List<ServerPlan> servers = plan(List.of(LOCAL, PEER), verdicts);

        assertThat(servers).allMatch(ServerPlan::serving);
        assertThat(servers.get(0).reason()).isEqualTo("it was serving");
    }

    @Test
    void aHeldBackendStaysOutWhileAnotherIsUp() {
        List<ServerPlan> servers = plan(List.of(LOCAL, PEER), verdicts(LOCAL, Status.HELD, PEER, Status.UP));

        assertThat(servers.get(0).admin()).isEqualTo(Admin.MAINT);
        assertThat(servers.get(1).serving()).isTrue();
    }

    @Test
    void heldBackendsServeWhenNobodyIsUpSoThatDampingNeverEmptiesAService() {
        List<ServerPlan> servers =
                plan(List.of(PEER, OTHER_PEER), verdicts(PEER, Status.HELD, OTHER_PEER, Status.DOWN));

        assertThat(servers.get(0).serving()).isTrue();
        assertThat(servers.get(0).is(Order.SERVE_AS_IF_UP)).isFalse();
        assertThat(servers.get(0).reason()).startsWith("flapping, serves because no other backend is up: ");
        assertThat(servers.get(1).admin()).isEqualTo(Admin.MAINT);
    }

    @Test
    void aHeldPeerStandsByForALocalBackendWhileNoOtherPeerCould() {
        List<ServerPlan> servers = plan(List.of(LOCAL, PEER), verdicts(LOCAL, Status.UP, PEER, Status.HELD));

        assertThat(servers.get(1).admin()).isEqualTo(Admin.READY);
        assertThat(servers.get(1).serving()).isFalse();

        assertThat(plan(
                                List.of(LOCAL, PEER, OTHER_PEER),
                                verdicts(LOCAL, Status.UP, PEER, Status.HELD, OTHER_PEER, Status.UP))
                        .get(1)
                        .admin())
                .isEqualTo(Admin.MAINT);
    }

    @Provide
    Arbitrary<List<Pick>> picks() {
        return Combinators.combine(
                        Arbitraries.of(true, false),
                        Arbitraries.of(Status.values()),
                        Arbitraries.integers().between(0, 256))
                .as(Pick::new)
                .list()
                .ofMinSize(1)
                .ofMaxSize(8);
    }

    record Pick(boolean local, Status status, int weight) {}

    @Property
    void whateverTheVerdictsThePlanKeepsItsPromises(@ForAll("picks") List<Pick> picks) {
        List<Backend> backends = new java.util.ArrayList<>();
        Map<BackendId, BackendVerdict> verdicts = new HashMap<>();
        for (int i = 0; i < picks.size(); i++) {
            Pick pick = picks.get(i);
            Backend backend = TestBackends.backend("redis", "node" + i, 6379, pick.local(), new Weight(pick.weight()));
            backends.add(backend);
            verdicts.put(backend.id(), verdict(pick.status()));
        }

        List<ServerPlan> servers = plan(backends, verdicts);

        boolean heldServe = picks.stream().noneMatch(pick -> pick.status() == Status.UP && pick.weight() > 0);
        Predicate<Pick> mayServe = pick -> pick.status() == Status.UP || (pick.status() == Status.HELD && heldServe);
        boolean localUp = picks.stream().anyMatch(pick -> pick.local() && mayServe.test(pick));
        boolean peerServes = picks.stream().anyMatch(pick -> !pick.local() && mayServe.test(pick));
        for (int i = 0; i < picks.size(); i++) {
            Pick pick = picks.get(i);
            ServerPlan server = servers.get(i);
            boolean up = mayServe.test(pick);
            boolean standsBy = pick.status() == Status.HELD && !pick.local() && localUp && !peerServes;
            assertThat(server.admin()).isEqualTo(up || standsBy ? Admin.READY : Admin.MAINT);
            assertThat(server.serving()).isEqualTo(up && pick.weight() > 0 && (pick.local() || !localUp));
            assertThat(server.reason()).isNotBlank();
        }
    }

    private static PlanInput generated(long seed) {
        Random random = new Random(seed);
        Situation situation = new Situation()
                .slowStart(Duration.ofSeconds(30))
                .lowered(Situation.peer("node1"), 20)
                .panicBelow(40);
        if (random.nextBoolean()) {
            situation.nodeWindow("node0", random.nextBoolean() ? Mode.DRAIN : Mode.MUTE);
        }
        if (random.nextInt(4) == 0) {
            situation.serviceWindow("site", Mode.DRAIN);
        }
        for (int i = 0; i < 1 + random.nextInt(6); i++) {
            Backend backend = TestBackends.backend(
                    "site", "node" + i, 80, random.nextInt(3) == 0, new Weight(random.nextInt(257)));
            Status status = Status.values()[random.nextInt(Status.values().length)];
            situation.with(
                    backend,
                    new BackendHealthForPlanning(
                            Situation.verdict(status),
                            Optional.of(Situation.NOW.minusMillis(random.nextInt(40_000)))
                                    .filter(recently -> status == Status.UP && random.nextBoolean()),
                            0));
        }
        return situation.circumstances();
    }

    @Property
    void theSameCircumstancesGiveTheSamePlan(@ForAll long seed) {
        assertThat(Planner.plan(7, generated(seed))).isEqualTo(Planner.plan(7, generated(seed)));
    }

    @Property
    void withAllRulesAtWorkThePlanStillKeepsItsPromises(@ForAll long seed) {
        PlanInput circumstances = generated(seed);
        PlanResult decision = Planner.plan(1, circumstances);
        ServicePlan plan = decision.plan().services().values().iterator().next();

        boolean couldServe = false;
        int heaviest =
                plan.ready().mapToInt(backend -> backend.weight().value()).max().orElse(0);
        int scale = plan.hasLoweredWeight() ? Weight.scaleFor(heaviest) : 1;
        for (ServerPlan server : plan.servers()) {
            int full = server.backend().weight().value();
            boolean alive = circumstances.alive(server.backend().id());
            boolean ready = server.admin() == Admin.READY;
            couldServe |= alive && full > 0;
            assertThat(server.weight().value()).isBetween(ready && full > 0 ? 1 : 0, full * scale);
            assertThat(server.is(Order.SERVE_AS_IF_UP)).isIn(ready && !alive, ready);
            assertThat(server.is(Order.SERVE_AS_IF_UP)).isIn(false, plan.panic().isPresent());
            assertThat(server.reason()).isNotBlank();
        }
        if (couldServe) {
            assertThat(plan.servers())
                    .anyMatch(server -> server.admin() == Admin.READY
                            && server.weight().value() > 0
                            && circumstances.alive(server.backend().id()));
        }
        decision.again().ifPresent(again -> assertThat(again).isAfter(circumstances.now()));
    }
}
