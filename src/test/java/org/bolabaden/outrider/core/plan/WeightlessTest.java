package org.bolabaden.outrider.core.plan;

import static org.assertj.core.api.Assertions.assertThat;

import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.TestBackends;
import org.bolabaden.outrider.core.config.values.MaintenanceWindow.Mode;
import org.bolabaden.outrider.core.config.values.Weight;
import org.bolabaden.outrider.core.health.drain.DrainTarget;
import org.bolabaden.outrider.core.health.verdicts.BackendVerdict.Status;
import org.junit.jupiter.api.Test;

/**
 * A backend of weight 0 is listed and checked but gets no traffic, so it must not keep another backend from serving.
 */
class WeightlessTest {
    private static final Backend IDLE = TestBackends.backend("site", "node1", 80, false, Weight.ZERO);
    private static final Backend OTHER = Situation.peer("node2");
    private static final Backend THIRD = Situation.peer("node3");

    @Test
    void aHeldBackendServesWhenNobodyElseIsUpThatHasAWeight() {
        Situation situation = new Situation().up(IDLE).with(OTHER, Status.HELD);

        assertThat(situation.server(OTHER).admin()).isEqualTo(ServerPlan.Admin.READY);
        assertThat(situation.server(OTHER).reason()).startsWith("flapping, serves because no other backend is up");
    }

    @Test
    void aDrainedBackendGoesOnWhenNobodyElseIsUpThatHasAWeight() {
        Situation situation = new Situation().up(IDLE, OTHER).drained(new DrainTarget.OfBackend(OTHER.id()), false);

        assertThat(situation.server(OTHER).admin()).isEqualTo(ServerPlan.Admin.READY);
        assertThat(situation.server(OTHER).reason()).endsWith("but no other backend can serve");
    }

    @Test
    void twoOfWhichOneHasNoWeightAreNoPoolToCompareTimesIn() {
        Situation situation = new Situation().up(IDLE, OTHER, THIRD).lowered(THIRD, 25);

        assertThat(situation.server(IDLE).weight()).isEqualTo(Weight.ZERO);
        assertThat(new Situation()
                        .up(IDLE, THIRD)
                        .lowered(THIRD, 25)
                        .server(THIRD)
                        .weight())
                .isEqualTo(Weight.DEFAULT);
    }

    @Test
    void whoServesSaysWhy() {
        Backend local = Situation.local("node9");

        assertThat(new Situation().up(local).server(local).reason()).isEqualTo("healthy and local, serves first");
        assertThat(new Situation().up(OTHER).server(OTHER).reason())
                .isEqualTo("healthy, serves because no local backend does");
        assertThat(new Situation().up(local, OTHER).server(OTHER).reason())
                .isEqualTo("healthy, stands by while a local backend serves");
    }

    @Test
    void aBackendThatIsDownAndDrainedSaysBoth() {
        Situation situation =
                new Situation().up(THIRD).down(OTHER).drained(new DrainTarget.OfBackend(OTHER.id()), false);

        assertThat(situation.server(OTHER).admin()).isEqualTo(ServerPlan.Admin.MAINT);
        assertThat(situation.server(OTHER).reason()).startsWith("down: a test says so; drained");
        assertThat(new Situation()
                        .up(THIRD)
                        .down(OTHER)
                        .nodeWindow("node2", Mode.DRAIN)
                        .server(OTHER)
                        .reason())
                .isEqualTo("down: a test says so");
    }
}
