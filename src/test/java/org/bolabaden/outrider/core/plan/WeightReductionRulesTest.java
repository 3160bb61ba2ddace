package org.bolabaden.outrider.core.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.TestBackends;
import org.bolabaden.outrider.core.config.values.Percent;
import org.bolabaden.outrider.core.config.values.Weight;
import org.bolabaden.outrider.core.health.weights.PoolWeightAdjustments;
import org.bolabaden.outrider.core.health.weights.ReducedWeight;
import org.bolabaden.outrider.support.observe.PrometheusTextWriter;
import org.junit.jupiter.api.Test;

class WeightReductionRulesTest {
    private static final Backend SLOW = Situation.peer("node1");
    private static final Backend OTHER = Situation.peer("node2");
    private static final Backend LOCAL = Situation.local("node3");

    private final WeightChangeEvents events = new WeightChangeEvents();

    private static Stream<Integer> weights(Situation situation) {
        return situation.servers().stream().map(server -> server.weight().value());
    }

    @Test
    void smallWeightsAreRaisedTogetherUntilTheLastPlan() {
        Backend light = TestBackends.backend("site", "node1", 80, false, new Weight(1));
        Situation situation = new Situation()
                .up(light, TestBackends.backend("site", "node2", 80, false, new Weight(2)))
                .lowered(light, 10);

        assertThat(weights(situation)).containsExactly(5, 100);
        assertThat(situation.service("site").atFullWeights().servers())
                .extracting(server -> server.weight().value())
                .containsExactly(1, 2);
    }

    @Test
    void theReasonAndTheMetricsCallARestingServerResting() throws IOException {
        ReducedWeight share = new ReducedWeight(
                new Percent(5), "slow", Optional.of(Duration.ofMillis(50)), ReducedWeight.Ground.SLOW);
        Situation situation = new Situation().up(SLOW, OTHER).lowered(SLOW, share);
        Plan plan = situation.decide().plan();
        ByteArrayOutputStream scraped = new ByteArrayOutputStream();
        PrometheusTextWriter out = new PrometheusTextWriter(scraped);

        new BackendStateMetrics(() -> plan, Map::of, () -> BackendsReceivingTraffic.SILENT, InstantSource.system())
                .write(out);
        out.flush();

        assertThat(situation.server(SLOW).reason()).endsWith("slow; it is resting");
        assertThat(scraped.toString(StandardCharsets.UTF_8).lines())
                .filteredOn(line -> line.contains("state=\"resting\""))
                .singleElement(STRING)
                .contains("node1");
        assertThat(situation.lowered(SLOW, 5).server(SLOW).reason()).doesNotContain("resting");
    }

    @Test
    void theSmallerOfSlowStartAndTheControllersShareCountsAndAnOverloadEndsSlowStart() {
        Situation situation = new Situation()
                .slowStart(Duration.ofSeconds(30))
                .recovered(SLOW, Duration.ofSeconds(15))
                .up(OTHER);

        assertThat(weights(situation.lowered(SLOW, 20))).containsExactly(20, 100);
        assertThat(weights(situation.lowered(SLOW, 80))).containsExactly(55, 100);
        assertThat(weights(situation.shares(new PoolWeightAdjustments(
                        Map.of(), Optional.empty(), Optional.of("checks time out"), Map.of()))))
                .containsExactly(100, 100);
        assertThat(situation.server(OTHER).reason()).endsWith("the pool is overloaded: checks time out");
    }

    @Test
    void peersServeBesideALocalServerThatCannotKeepUpOrIsNotPreferred() {
        PoolWeightAdjustments full =
                new PoolWeightAdjustments(Map.of(), Optional.of("checks time out"), Optional.empty(), Map.of());

        assertThat(new Situation().up(LOCAL, OTHER).server(OTHER).serving()).isFalse();
        assertThat(new Situation().up(LOCAL, OTHER).shares(full).servers()).allMatch(ServerPlan::serving);
        assertThat(new Situation().up(LOCAL, OTHER).withoutLocalFirst().servers())
                .allMatch(ServerPlan::serving);
    }

    private Stream<String> told(int percent, int second) {
        Situation situation = new Situation().up(SLOW, OTHER);
        Plan plan = (percent < 100 ? situation.lowered(SLOW, percent) : situation)
                .decide()
                .plan();
        return events.after(plan, () -> BackendsReceivingTraffic.SILENT, Situation.NOW.plusSeconds(second)).stream()
                .map(event -> event.from().orElseThrow() + " to " + event.to().orElseThrow());
    }

    @Test
    void aWeightThatFallsOrReturnsIsAnEventAndOneThatWaversIsNot() {
        assertThat(told(50, 0)).containsExactly("100 to 50");
        assertThat(told(40, 1)).isEmpty();
        assertThat(told(5, 2)).containsExactly("50 to 5");
        assertThat(told(12, 3)).isEmpty();
        assertThat(told(12, 13)).containsExactly("5 to 12");
        assertThat(told(100, 14)).containsExactly("12 to 100");
        assertThat(told(100, 15)).isEmpty();
    }
}
