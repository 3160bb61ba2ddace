package org.bolabaden.outrider.core.health.outliers;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.plan.Plan;
import org.bolabaden.outrider.core.plan.Situation;
import org.bolabaden.outrider.support.observe.ResponseCounts;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class TraefikRequestsToBackendsMapperTest {
    private static final Backend DYING = Situation.peer("node1");
    private static final Backend HEALTHY = Situation.peer("node2");
    private static final Plan ONE_IS_DOWN = plan(2, new Situation().down(DYING).up(HEALTHY));

    private final TraefikRequestsToBackendsMapper outcomes = new TraefikRequestsToBackendsMapper();

    private static Plan plan(long sequence, Situation situation) {
        return new Plan(sequence, situation.decide().plan().services());
    }

    /** The backends to which the pool's new failures are attributed at that second. */
    private List<BackendId> blamed(int second, Plan plan, long failed) {
        Map<String, ResponseCounts> reading =
                Map.of(DYING.id().service() + ":peers@file", new ResponseCounts(0, failed, 0, 0));
        return outcomes.next(Optional.of(reading), plan, Map::of, Instant.ofEpochSecond(second)).stream()
                .flatMap(counted -> counted.backends().stream())
                .toList();
    }

    @BeforeEach
    void bothServe() {
        blamed(0, plan(1, new Situation().up(DYING, HEALTHY)), 0);
    }

    @Test
    void theLastFailuresOfADeadBackendAreNotItsCopiesAlone() {
        assertThat(blamed(1, ONE_IS_DOWN, 90)).containsExactlyInAnyOrder(DYING.id(), HEALTHY.id());
    }

    @Test
    void neitherAreThoseOfABackendThatHasLeftTheRegistry() {
        assertThat(blamed(1, plan(2, new Situation().up(HEALTHY)), 90))
                .containsExactlyInAnyOrder(DYING.id(), HEALTHY.id());
    }

    @Test
    void aLateReadingStillHasThemAndTheNextOneIsTheCopiesOwn() {
        blamed(1, ONE_IS_DOWN, 0);
        blamed(9, ONE_IS_DOWN, 0);

        assertThat(blamed(10, ONE_IS_DOWN, 90)).contains(DYING.id());
        assertThat(blamed(12, ONE_IS_DOWN, 95)).containsExactly(HEALTHY.id());
    }

    @Test
    void theFirstClientsLongAfterADeathCountForTheCopy() {
        blamed(1, ONE_IS_DOWN, 0);
        blamed(60, ONE_IS_DOWN, 0);

        assertThat(blamed(61, ONE_IS_DOWN, 5)).containsExactly(HEALTHY.id());
    }
}
