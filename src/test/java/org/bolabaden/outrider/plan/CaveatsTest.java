package org.bolabaden.outrider.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.plan.Situation.judged;

import java.util.Optional;
import java.util.stream.Collectors;
import org.bolabaden.outrider.config.registry.Backend;
import org.bolabaden.outrider.health.drain.DrainTarget;
import org.bolabaden.outrider.health.probe.FailureReason;
import org.bolabaden.outrider.health.verdicts.BackendVerdict;
import org.bolabaden.outrider.health.verdicts.BackendVerdict.Status;
import org.bolabaden.outrider.health.verdicts.DecidingRule;
import org.bolabaden.outrider.health.verdicts.Evidence;
import org.bolabaden.outrider.plan.ServerPlan.Caveat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the plan tells the proxies of a server beside its state. */
class CaveatsTest {
    private static final Backend ONE = Situation.peer("node1");
    private static final Backend TWO = Situation.peer("node2");

    @ParameterizedTest
    @CsvSource({
        "UP, FIRST_CHECK, 399, ''",
        "UP, FIRST_CHECK, 400, UNUSUAL_ANSWER",
        "UP, NEVER_PASSED, 404, NEVER_PASSED",
        "UNVERIFIED, TOLD, 0, UNCHECKED UNPROVEN",
        "DOWN, FALL, 0, ''",
        "DOWN, NEVER_PASSED, 0, UNPROVEN",
        "ABSENT, TOLD, 0, ABSENT"
    })
    void besideOneThatServes(Status status, DecidingRule rule, int answer, String caveats) {
        ServerPlan server =
                new Situation().with(ONE, judged(status, rule, answer)).up(TWO).server(ONE);

        assertThat(server.caveats().stream().map(Caveat::name).sorted().collect(Collectors.joining(" ")))
                .isEqualTo(caveats);
    }

    @Test
    void oneWhoseCheckHasNeverPassedGoesOnWhileNobodyCanTakeItsPlace() {
        Situation alone = new Situation()
                .with(ONE, judged(Status.DOWN, DecidingRule.NEVER_PASSED, 0))
                .down(TWO);

        assertThat(alone.server(ONE).caveats()).containsExactly(Caveat.AS_IF_UP);
        assertThat(alone.drained(new DrainTarget.OfNode(ONE.node()), true)
                        .server(ONE)
                        .serving())
                .isFalse();
    }

    @Test
    void aDrainTakesTheProxysLastServerOnlyByForce() {
        DrainTarget node = new DrainTarget.OfNode(ONE.node());

        assertThat(new Situation().up(ONE, TWO).drained(node, false).server(ONE).caveats())
                .containsExactly(Caveat.UNPROVEN);
        assertThat(new Situation().up(ONE, TWO).drained(node, true).server(ONE).caveats())
                .isEmpty();
    }

    @Test
    void aNameThatLeadsToWhatIsForbiddenIsForNoProxy() {
        FailureReason loopback = new FailureReason(FailureReason.Kind.DNS, "loopback");
        Evidence evidence = new Evidence(1, Optional.of(loopback), 0, Optional.empty());
        BackendVerdict forbidden = new BackendVerdict(
                Status.DOWN, Situation.NOW, "a test says so", Optional.empty(), DecidingRule.FALL, evidence);

        assertThat(new Situation()
                        .with(ONE, BackendSnapshot.of(forbidden))
                        .server(ONE)
                        .caveats())
                .containsExactly(Caveat.FORBIDDEN);
    }
}
