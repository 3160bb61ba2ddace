package org.bolabaden.outrider.core.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.core.plan.Situation.judged;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.bolabaden.outrider.core.config.DiscoveredServices;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.TestBackends;
import org.bolabaden.outrider.core.config.settings.LoadBalancingSettings;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.health.drain.Drains;
import org.bolabaden.outrider.core.health.outliers.OutlierDetectionResult;
import org.bolabaden.outrider.core.health.verdicts.BackendVerdict.Status;
import org.bolabaden.outrider.core.health.verdicts.HealthVerdictReason;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** With one copy at a time, the node of each copy and a node without one all choose the same. */
class OneAtATimeRuleTest {
    private static List<ServerPlan> planOn(String self, List<Status> verdicts) {
        DiscoveredServices copies = DiscoveredServices.of("ledger.example.org").oneAtATime();
        for (int number = 1; number <= verdicts.size(); number++) {
            String node = "node" + number;
            String edge = "https://10.8.0." + number;
            copies = node.equals(self) ? copies.here(node, edge) : copies.at(node, edge);
        }
        Service ledger = copies.build();
        Map<BackendId, BackendHealthForPlanning> held = new HashMap<>();
        for (int at = 0; at < verdicts.size(); at++) {
            held.put(ledger.backends().get(at).id(), judged(verdicts.get(at), HealthVerdictReason.FALL, 200));
        }
        PlanInput input = new PlanInput(
                TestBackends.registry(ledger),
                LoadBalancingSettings.DEFAULT,
                held,
                Map.of(),
                Drains.NONE,
                OutlierDetectionResult.NONE,
                Set.of(),
                PlannerCarryOverState.NONE,
                Situation.NOW);
        return Planner.plan(1, input).plan().services().get(ledger.name()).servers();
    }

    @ParameterizedTest
    @CsvSource({
        "UP, UP, UP, node1",
        "DOWN, UP, UP, node2",
        "ABSENT, DOWN, UP, node3",
        "UNVERIFIED, UP, UP, node1",
        "HELD, UP, UP, node1"
    })
    void theFirstCopyThatCanServeGetsAllRequests(Status first, Status second, Status third, String serving) {
        for (String self : List.of("node1", "node2", "node3", "node4")) {
            List<ServerPlan> servers = planOn(self, List.of(first, second, third));

            assertThat(servers)
                    .filteredOn(server -> server.weight().value() > 0)
                    .singleElement()
                    .matches(ServerPlan::serving)
                    .matches(server -> server.backend().node().value().equals(serving));
            assertThat(servers)
                    .allMatch(server -> server.serving() != server.options().passedOver());
        }
    }
}
