package org.bolabaden.outrider.core.haproxy.desired;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.TestBackends;
import org.bolabaden.outrider.core.config.settings.LoadBalancingSettings;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.config.values.Weight;
import org.bolabaden.outrider.core.haproxy.socket.ActualState;
import org.bolabaden.outrider.core.haproxy.socket.ServerRef;
import org.bolabaden.outrider.core.haproxy.socket.ServerState;
import org.bolabaden.outrider.core.haproxy.socket.ServerStates;
import org.bolabaden.outrider.core.haproxy.socket.WorkerInfo;
import org.bolabaden.outrider.core.plan.Plan;
import org.bolabaden.outrider.core.plan.PlanInput;
import org.bolabaden.outrider.core.plan.Planner;
import org.bolabaden.outrider.core.plan.ServerPlan;
import org.junit.jupiter.api.Test;

class UnresolvedAddressFallbackTest {
    private static final Backend NODE1 = TestBackends.backend("redis", "node1", 6379, false, Weight.DEFAULT);

    private static Optional<InetAddress> completed(String runtimeAddress, int port) {
        Plan plan = Planner.plan(
                        1,
                        PlanInput.judged(
                                TestBackends.registry(TestBackends.service(NODE1)),
                                LoadBalancingSettings.DEFAULT,
                                Map.of(),
                                Instant.EPOCH))
                .plan();
        ServerRef ref = new ServerRef("redis", "node1:6379");
        Map<ServerRef, ServerState> servers = new LinkedHashMap<>();
        servers.put(
                ref,
                ServerStates.plain(
                        ref,
                        Optional.of(InetAddress.ofLiteral(runtimeAddress)),
                        port,
                        2,
                        0,
                        100,
                        100,
                        Optional.empty(),
                        6,
                        0,
                        0));
        ActualState actual = new ActualState(new WorkerInfo(1, "2.6.12", 5), servers, Map.of(), Map.of());
        List<ServerPlan> after = UnresolvedAddressFallback.complete(plan, actual)
                .services()
                .get(new ServiceName("redis"))
                .servers();
        return after.getFirst().address();
    }

    @Test
    void aNameThatIsNotResolvedYetKeepsTheAddressThatHaproxyHas() {
        assertThat(completed("10.8.0.1", 6379)).contains(InetAddress.ofLiteral("10.8.0.1"));
    }

    @Test
    void anUnknownAddressOrAnotherPortIsNotCompleted() {
        assertThat(completed("192.0.2.1", 6379)).isEmpty();
        assertThat(completed("10.8.0.1", 6380)).isEmpty();
    }
}
