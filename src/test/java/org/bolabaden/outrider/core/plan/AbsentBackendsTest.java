package org.bolabaden.outrider.core.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.core.plan.Situation.peer;

import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.health.verdicts.BackendVerdict.Status;
import org.bolabaden.outrider.core.plan.ServerStateChangeOptions.Order;
import org.junit.jupiter.api.Test;

/** Nodes that have no container of a service any more. */
class AbsentBackendsTest {
    private static final Backend ONE = peer("node1");
    private static final Backend OTHER = peer("node2");

    @Test
    void theyGetNothingThoughNobodyElseIsUp() {
        Situation situation = new Situation().with(ONE, Status.ABSENT).down(OTHER);

        assertThat(situation.server(ONE).serving()).isFalse();
        assertThat(situation.server(ONE).options())
                .isEqualTo(new ServerStateChangeOptions(Order.OMIT, false, true, false));
        assertThat(situation.server(ONE).reason()).startsWith("absent: ");
    }

    @Test
    void theyAreNoEvidenceForAPanic() {
        assertThat(new Situation()
                        .panicBelow(60)
                        .with(ONE, Status.ABSENT)
                        .up(OTHER)
                        .service("site")
                        .panic())
                .isEmpty();
    }
}
