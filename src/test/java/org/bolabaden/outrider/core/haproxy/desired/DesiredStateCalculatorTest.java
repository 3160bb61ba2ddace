package org.bolabaden.outrider.core.haproxy.desired;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.TestBackends;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.config.values.Weight;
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

class DesiredStateCalculatorTest {
    private static final int UP = 2;
    private static final int DOWN = 0;
    private static final ServerRef PEER = new ServerRef("s0", "node2:80");

    private final DesiredStateCalculator translator = new DesiredStateCalculator(new HealthCheckTypeDetector());

    /** Returns a plan whose services each have a server on this node, and one on a peer that stands by. */
    private static Plan plan(int services) {
        Map<ServiceName, ServicePlan> all = new LinkedHashMap<>();
        for (int i = 0; i < services; i++) {
            Backend own = TestBackends.local("s" + i, "node1", 80);
            Backend peer = TestBackends.peer("s" + i, "node2", 80);
            List<ServerPlan> servers = List.of(planned(own, Role.ACTIVE), planned(peer, Role.FALLBACK));
            all.put(
                    own.id().service(),
                    new ServicePlan(TestBackends.service(own, peer), servers, Optional.empty(), Map.of(), false));
        }
        return new Plan(1, all);
    }

    private static ServerPlan planned(Backend backend, Role role) {
        return ServerPlans.of(backend, Admin.READY, new Weight(70), role, Optional.empty(), "a test says so");
    }

    private static ActualState reading(int services, int operational, long uptime) {
        List<ServerRef> refs = new ArrayList<>();
        for (int i = 0; i < services; i++) {
            refs.add(new ServerRef("s" + i, "node1:80"));
            refs.add(new ServerRef("s" + i, "node2:80"));
            refs.add(new ServerRef("s" + i + ":local", "node1:80"));
        }
        Map<ServerRef, ServerState> servers = new LinkedHashMap<>();
        refs.forEach(ref -> servers.put(
                ref, ServerStates.plain(ref, Optional.empty(), 80, operational, 0, 70, 70, Optional.empty(), 6, 0, 0)));
        return new ActualState(new WorkerInfo(1, "3.2", uptime), servers, Map.of(), Map.of());
    }

    @Test
    void anUnchangedReadingIsNotTranslatedAgain() {
        Plan plan = plan(2);
        DesiredState first =
                translator.desired(plan, reading(2, UP, 1), Set.of(), RuntimeOverrides.NONE, UserHaproxyConfig.NONE);

        assertThat(translator.desired(plan, reading(2, UP, 3), Set.of(), RuntimeOverrides.NONE, UserHaproxyConfig.NONE))
                .isSameAs(first);
    }

    @Test
    void aServerThatHasBecomeABackupGetsItsWeightUnderTheSamePlan() {
        Plan plan = plan(1);
        ActualState reading = reading(1, UP, 1);
        assertThat(translator
                        .desired(plan, reading, Set.of(), RuntimeOverrides.NONE, UserHaproxyConfig.NONE)
                        .byRef()
                        .get(PEER)
                        .weight())
                .isEqualTo(Weight.ZERO);

        assertThat(translator
                        .desired(plan, reading, Set.of(PEER), RuntimeOverrides.NONE, UserHaproxyConfig.NONE)
                        .byRef()
                        .get(PEER)
                        .weight())
                .isEqualTo(new Weight(70));
    }

    @Test
    void theCostGrowsLikeTheNumberOfServicesAlsoWhenAllHaveOwnServersAndAreDown() {
        // The first run loads and compiles the code.
        leastCpuNanos(2_000);

        // Linear growth gives 16, and quadratic growth 256.
        assertThat((double) leastCpuNanos(4_000) / leastCpuNanos(250)).isLessThan(80);
    }

    private static long leastCpuNanos(int services) {
        Plan plan = plan(services);
        ActualState reading = reading(services, DOWN, 1);
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        return IntStream.range(0, 3)
                .mapToLong(_ -> {
                    long began = threads.getCurrentThreadCpuTime();
                    DesiredState desired = new DesiredStateCalculator(new HealthCheckTypeDetector())
                            .desired(plan, reading, Set.of(), RuntimeOverrides.NONE, UserHaproxyConfig.NONE);
                    assertThat(desired.pools()).hasSize(2 * services);
                    return threads.getCurrentThreadCpuTime() - began;
                })
                .min()
                .orElseThrow();
    }
}
