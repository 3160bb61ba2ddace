package org.bolabaden.outrider.core.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.core.plan.Situation.judged;

import java.time.Duration;
import java.util.Optional;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.health.drain.DrainTarget;
import org.bolabaden.outrider.core.health.probe.FailureReason;
import org.bolabaden.outrider.core.health.verdicts.BackendVerdict;
import org.bolabaden.outrider.core.health.verdicts.BackendVerdict.Status;
import org.bolabaden.outrider.core.health.verdicts.Evidence;
import org.bolabaden.outrider.core.health.verdicts.HealthVerdictReason;
import org.bolabaden.outrider.core.plan.ServerStateChangeOptions.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which rule decides, and what the plan tells the proxies of a server beside its state. */
class ServerStateRuleTest {
    private static final Backend ONE = Situation.peer("node1");
    private static final Backend TWO = Situation.peer("node2");

    @ParameterizedTest
    @CsvSource({
        "UP, FIRST_CHECK, HEALTHY, APPLY, false",
        "UP, BUSY, BUSY, APPLY, false",
        "UP, ADOPTED, ADOPTED, APPLY, false",
        "UP, NEVER_PASSED, NEVER_PASSED, SERVE_UNVERIFIED, false",
        "UNVERIFIED, TOLD, UNCHECKED, AWAIT_CHECK, true",
        "HELD, FLAP, FLAPPING, RESERVE, true",
        "DOWN, FALL, DOWN, APPLY, false",
        "DOWN, NEVER_PASSED, DOWN, APPLY, true",
        "ABSENT, TOLD, ABSENT, OMIT, false"
    })
    void besideOneThatServes(
            Status status, HealthVerdictReason verdict, ServerStateRule rule, Order order, boolean keptIfLast) {
        ServerPlan server =
                new Situation().with(ONE, judged(status, verdict, 0)).up(TWO).server(ONE);

        assertThat(server.rule()).isEqualTo(rule);
        assertThat(server.options())
                .isEqualTo(new ServerStateChangeOptions(order, keptIfLast, status == Status.ABSENT, false));
    }

    @ParameterizedTest
    @CsvSource({"399, false", "400, true"})
    void theProxiesAreToldOfAStatusThatOnlyOurHealthCheckAccepts(int status, boolean unusual) {
        Situation pool = new Situation().with(ONE, judged(Status.UP, HealthVerdictReason.FIRST_CHECK, status));

        assertThat(pool.service("site").options().unusualStatus()).isEqualTo(unusual);
    }

    @Test
    void anEjectionIsNotCalledFlapping() {
        assertThat(new Situation().ejected(ONE).up(TWO).server(ONE))
                .returns(ServerStateRule.EJECTED, ServerPlan::rule)
                .returns("ejected: GET / answers 500", ServerPlan::reason);
        assertThat(new Situation().ejected(ONE).down(TWO).server(ONE))
                .returns(ServerStateRule.LAST_RESORT, ServerPlan::rule)
                .returns("ejected, serves because no other backend is up: GET / answers 500", ServerPlan::reason);
        assertThat(new Situation()
                        .ejected(ONE)
                        .up(Situation.local("here"))
                        .server(ONE)
                        .reason())
                .startsWith("ejected, kept as a backup");
    }

    @Test
    void theRuleWithTheSmallerShareIsNamed() {
        Situation pool = new Situation()
                .slowStart(Duration.ofMinutes(1))
                .recovered(ONE, Duration.ZERO)
                .up(TWO);

        assertThat(pool.lowered(ONE, 50).server(ONE).rule()).isEqualTo(ServerStateRule.SLOW_START);
        assertThat(pool.lowered(ONE, 5).server(ONE).rule()).isEqualTo(ServerStateRule.WEIGHTS);
    }

    @Test
    void oneWhoseCheckHasNeverPassedGoesOnWhileNobodyCanTakeItsPlace() {
        Situation alone = new Situation()
                .with(ONE, judged(Status.DOWN, HealthVerdictReason.NEVER_PASSED, 0))
                .down(TWO);

        assertThat(alone.server(ONE).options()).isEqualTo(ServerStateChangeOptions.of(Order.SERVE_AS_IF_UP));
        assertThat(alone.drained(new DrainTarget.OfNode(ONE.node()), true)
                        .server(ONE)
                        .serving())
                .isFalse();
    }

    @Test
    void aDrainTakesTheProxysLastServerOnlyByForce() {
        DrainTarget node = new DrainTarget.OfNode(ONE.node());

        assertThat(new Situation()
                        .up(ONE, TWO)
                        .drained(node, false)
                        .server(ONE)
                        .options()
                        .keptIfLast())
                .isTrue();
        assertThat(new Situation().up(ONE, TWO).drained(node, true).server(ONE).options())
                .isEqualTo(ServerStateChangeOptions.PLAIN);
    }

    @Test
    void aNameThatLeadsToWhatIsForbiddenIsForNoProxy() {
        FailureReason loopback = new FailureReason(FailureReason.Kind.DNS, "loopback");
        Evidence evidence = new Evidence(1, Optional.of(loopback), 0, Optional.empty());
        BackendVerdict forbidden = new BackendVerdict(
                Status.DOWN, Situation.NOW, "a test says so", Optional.empty(), HealthVerdictReason.FALL, evidence);

        assertThat(new Situation()
                        .with(ONE, BackendHealthForPlanning.of(forbidden))
                        .server(ONE)
                        .options())
                .isEqualTo(ServerStateChangeOptions.of(Order.BLOCK));
    }
}
