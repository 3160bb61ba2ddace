package org.bolabaden.outrider.core.report.api.agentcheck;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.TestBackends;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.config.values.Weight;
import org.bolabaden.outrider.core.health.drain.Drain;
import org.bolabaden.outrider.core.health.drain.DrainTarget;
import org.bolabaden.outrider.core.health.drain.Drains;
import org.bolabaden.outrider.core.plan.Plan;
import org.bolabaden.outrider.core.plan.ServerPlan;
import org.bolabaden.outrider.core.plan.ServerPlans;
import org.bolabaden.outrider.core.plan.ServicePlan;
import org.junit.jupiter.api.Test;

class AgentCheckReplyTest {
    private static final NodeName SELF = new NodeName("node1");
    private static final Backend BACKEND = TestBackends.peer("site", "node2", 80);

    private static Optional<String> asked(String request, ServerPlan.Admin admin, int weight, Drains drains) {
        Service service = TestBackends.service(BACKEND);
        ServerPlan server = ServerPlans.of(
                BACKEND, admin, new Weight(weight), ServerPlan.Role.ACTIVE, Optional.empty(), "its check\nfailed");
        Plan plan = new Plan(
                1,
                Map.of(service.name(), new ServicePlan(service, List.of(server), Optional.empty(), Map.of(), false)));
        return AgentCheckReply.to(request, SELF, plan, drains);
    }

    private static Optional<String> asked(String request, Drains drains) {
        return asked(request, ServerPlan.Admin.READY, 100, drains);
    }

    private static Drains drained(String node) {
        return Drains.NONE.with(new Drain(
                new DrainTarget.OfNode(new NodeName(node)),
                Optional.empty(),
                Instant.EPOCH,
                Optional.empty(),
                false,
                SELF));
    }

    @Test
    void whoSaysNothingAsksAboutThisNode() {
        assertThat(asked("", Drains.NONE)).contains("up 100%\n");
        assertThat(asked("\n", drained("node1"))).contains("up 0%\n");
        assertThat(asked("", drained("node2"))).contains("up 100%\n");
    }

    @Test
    void aNodeIsDrainedOrNot() {
        assertThat(asked("NODE2\n", drained("node2"))).contains("up 0%\n");
        assertThat(asked("node2", drained("node1"))).contains("up 100%\n");
        assertThat(asked("node9", Drains.NONE)).isEmpty();
    }

    @Test
    void aBackendHasItsShareOrIsDrainedOrIsDownAndWhy() {
        String request = "site/node2:80\r\n";
        assertThat(asked(request, ServerPlan.Admin.READY, 25, Drains.NONE)).contains("up 25%\n");
        assertThat(asked(request, ServerPlan.Admin.DRAIN, 0, Drains.NONE)).contains("up 0%\n");
        assertThat(asked(request, ServerPlan.Admin.MAINT, 100, Drains.NONE)).contains("down #its check failed\n");
        assertThat(asked("site/node2:81", ServerPlan.Admin.READY, 100, Drains.NONE))
                .isEmpty();
    }
}
