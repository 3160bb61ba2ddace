package org.bolabaden.outrider.core.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.core.plan.Situation.judged;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.DiscoveredServices;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.TestBackends;
import org.bolabaden.outrider.core.config.settings.LoadBalancingSettings;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.health.drain.Drain;
import org.bolabaden.outrider.core.health.drain.DrainTarget;
import org.bolabaden.outrider.core.health.drain.Drains;
import org.bolabaden.outrider.core.health.outliers.OutlierDetectionResult;
import org.bolabaden.outrider.core.health.verdicts.BackendVerdict.Status;
import org.bolabaden.outrider.core.health.verdicts.HealthVerdictReason;
import org.junit.jupiter.api.Test;

/** When a node sends clients on to others although it has a container itself, which its Traefik would prefer. */
class PassedOverTest {
    private static final Instant NOW = Situation.NOW;
    private static final Service SHOP = DiscoveredServices.of("shop.example.org")
            .here("node1", "https://10.8.0.1")
            .at("node2", "https://10.8.0.2")
            .build();

    private static boolean isPassedOver(BackendHealthForPlanning here, Drains drains) {
        Backend home = SHOP.backends().getFirst();
        Backend other = SHOP.backends().getLast();
        PlanInput input = new PlanInput(
                TestBackends.registry(SHOP),
                LoadBalancingSettings.DEFAULT,
                Map.of(home.id(), here, other.id(), judged(Status.UP, HealthVerdictReason.FIRST_CHECK, 200)),
                Map.of(),
                drains,
                OutlierDetectionResult.NONE,
                Set.of(),
                PlannerCarryOverState.NONE,
                NOW);
        return Planner.plan(1, input)
                .plan()
                .services()
                .get(SHOP.name())
                .servers()
                .getFirst()
                .options()
                .passedOver();
    }

    @Test
    void oneThatFailsNowOrThatItsTraefikCannotReachIs() {
        assertThat(isPassedOver(judged(Status.DOWN, HealthVerdictReason.FALL, 0), Drains.NONE))
                .isTrue();
        assertThat(isPassedOver(judged(Status.DOWN, HealthVerdictReason.FIRST_CHECK, 502), Drains.NONE))
                .isTrue();
        assertThat(isPassedOver(judged(Status.UP, HealthVerdictReason.FIRST_CHECK, 200), Drains.NONE))
                .isFalse();
    }

    @Test
    void oneThatThisNodeHasNeverHeardIsNotForItsOwnTraefikMayBeOutOfItsReach() {
        assertThat(isPassedOver(judged(Status.DOWN, HealthVerdictReason.FIRST_CHECK, 0), Drains.NONE))
                .isFalse();
    }

    @Test
    void oneThatIsDrainedIsHoweverItFeels() {
        Drains drains = Drains.NONE.with(new Drain(
                new DrainTarget.OfNode(new NodeName("node1")),
                Optional.empty(),
                NOW,
                Optional.empty(),
                false,
                new NodeName("node2")));

        assertThat(isPassedOver(judged(Status.UP, HealthVerdictReason.FIRST_CHECK, 200), drains))
                .isTrue();
        assertThat(isPassedOver(judged(Status.DOWN, HealthVerdictReason.FIRST_CHECK, 0), drains))
                .isTrue();
        assertThat(isPassedOver(judged(Status.UNVERIFIED, HealthVerdictReason.TOLD, 0), drains))
                .isTrue();
    }
}
