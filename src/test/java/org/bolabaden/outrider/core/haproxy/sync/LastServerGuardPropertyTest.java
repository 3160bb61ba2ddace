package org.bolabaden.outrider.core.haproxy.sync;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.TestBackends;
import org.bolabaden.outrider.core.config.values.Weight;
import org.bolabaden.outrider.core.haproxy.desired.DesiredState;
import org.bolabaden.outrider.core.haproxy.desired.HealthCheckTypeDetector;
import org.bolabaden.outrider.core.haproxy.desired.RuntimeOverrides;
import org.bolabaden.outrider.core.haproxy.desired.ServiceToHaproxyMapping;
import org.bolabaden.outrider.core.haproxy.desired.ServiceToHaproxyMatcher;
import org.bolabaden.outrider.core.haproxy.desired.UserHaproxyConfig;
import org.bolabaden.outrider.core.haproxy.socket.ActualState;
import org.bolabaden.outrider.core.haproxy.socket.ProxyStats;
import org.bolabaden.outrider.core.haproxy.socket.RuntimeApiCommand;
import org.bolabaden.outrider.core.haproxy.socket.ServerRef;
import org.bolabaden.outrider.core.haproxy.socket.ServerState;
import org.bolabaden.outrider.core.haproxy.socket.ServerStates;
import org.bolabaden.outrider.core.haproxy.socket.WorkerInfo;
import org.bolabaden.outrider.core.plan.Plan;
import org.bolabaden.outrider.core.plan.ServerPlan;
import org.bolabaden.outrider.core.plan.ServerPlan.Admin;
import org.bolabaden.outrider.core.plan.ServerPlan.Role;
import org.bolabaden.outrider.core.plan.ServerPlans;
import org.bolabaden.outrider.core.plan.ServerStateChangeOptions;
import org.bolabaden.outrider.core.plan.ServerStateChangeOptions.Order;
import org.bolabaden.outrider.core.plan.ServicePlan;

/**
 * Whatever a plan says, the servers that HAProxy has up, ready and with a weight never become none by us, unless all of
 * them are proven to be dead, or forced out.
 */
class LastServerGuardPropertyTest {
    private static final String POOL = "pool";
    private static final int CHECKED = 6;

    /** One server: what HAProxy has, and what the plan wants. */
    record One(boolean ours, boolean local, boolean backup, int operational, int adminBits, int weight, Wish wish) {
        boolean serves() {
            return adminBits == 0 && operational > 0 && weight > 0;
        }
    }

    /** What the plan wants of it, and on what proof. */
    record Wish(Admin admin, Role role, boolean proven) {}

    @Property(tries = 2_000)
    void aPoolKeepsAServingServer(@ForAll("servers") List<One> servers, @ForAll boolean sure) {
        Map<ServerRef, ServerState> states = new LinkedHashMap<>();
        Map<ServerRef, ProxyStats> stats = new HashMap<>();
        List<ServerPlan> plans = new ArrayList<>();
        List<Backend> backends = new ArrayList<>();
        for (int i = 0; i < servers.size(); i++) {
            One one = servers.get(i);
            Backend backend = one.local()
                    ? TestBackends.local(POOL, "10.0.0." + i, 80)
                    : TestBackends.peer(POOL, "10.0.0." + i, 80);
            ServerRef ref = new ServerRef(POOL, one.ours() ? backend.id().serverName() : "server" + i);
            states.put(
                    ref,
                    ServerStates.plain(
                            ref,
                            Optional.of(InetAddress.ofLiteral("10.0.0." + i)),
                            80,
                            one.operational(),
                            one.adminBits(),
                            one.weight(),
                            100,
                            Optional.empty(),
                            CHECKED,
                            0,
                            0));
            stats.put(ref, ServerDiffPropertyTest.stats(ref, one.backup()));
            backends.add(backend);
            plans.add(plan(backend, one.wish()));
        }
        Plan plan = new Plan(
                1,
                Map.of(
                        TestBackends.service(backends).name(),
                        new ServicePlan(TestBackends.service(backends), plans, Optional.empty(), Map.of(), false)));
        HaproxyModel model =
                new HaproxyModel(new ActualState(new WorkerInfo(1, "3.2", 1), states, stats, Map.of()), Set.of());

        for (int round = 0; round < 3; round++) {
            ActualState actual = model.state();
            ServiceToHaproxyMapping mapping = ServiceToHaproxyMatcher.bind(
                    List.of(TestBackends.service(backends)),
                    ServiceToHaproxyMatcher::literal,
                    actual,
                    ServiceToHaproxyMapping.NONE);
            ServerDiff.difference(
                            DesiredState.of(
                                    plan,
                                    mapping,
                                    actual,
                                    actual::backup,
                                    RuntimeOverrides.NONE,
                                    new HealthCheckTypeDetector(),
                                    UserHaproxyConfig.NONE),
                            actual,
                            Constraints.of(
                                    Set.of(),
                                    ref -> sure
                                            ? ServerRecord.NONE
                                            : Constraints.after(new RuntimeApiCommand.HealthUp(ref))))
                    .forEach(model::apply);
        }

        boolean served = servers.stream().anyMatch(One::serves);
        boolean allProvenDead = servers.stream()
                .filter(One::serves)
                .allMatch(one -> one.wish().admin() != Admin.READY && one.wish().proven());
        if (served && !allProvenDead) {
            assertThat(model.servingIn(POOL)).isNotEmpty();
        }
    }

    private static ServerPlan plan(Backend backend, Wish wish) {
        boolean ready = wish.admin() == Admin.READY;
        return ServerPlans.of(
                backend,
                wish.admin(),
                ready ? Weight.DEFAULT : Weight.ZERO,
                ready ? wish.role() : Role.ACTIVE,
                Optional.empty(),
                "a test says so",
                new ServerStateChangeOptions(Order.APPLY, !ready && !wish.proven(), false, false));
    }

    @Provide
    Arbitrary<List<One>> servers() {
        Arbitrary<Wish> wish = Combinators.combine(
                        Arbitraries.of(Admin.values()), Arbitraries.of(Role.values()), Arbitraries.of(true, false))
                .as(Wish::new);
        return Combinators.combine(
                        Arbitraries.of(true, false),
                        Arbitraries.of(true, false),
                        Arbitraries.of(true, false),
                        Arbitraries.of(0, 2),
                        Arbitraries.of(0, 0, 1, 8),
                        Arbitraries.of(0, 1, 100),
                        wish)
                .as((ours, local, backup, operational, admin, weight, wanted) ->
                        new One(ours, local, backup, (admin & 1) != 0 ? 0 : operational, admin, weight, wanted))
                .list()
                .ofMinSize(1)
                .ofMaxSize(4);
    }
}
