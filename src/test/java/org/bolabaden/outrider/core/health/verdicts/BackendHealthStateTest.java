package org.bolabaden.outrider.core.health.verdicts;

import static org.assertj.core.api.Assertions.assertThat;

import org.bolabaden.outrider.core.health.verdicts.BackendHealth.State;
import org.junit.jupiter.api.Test;

class BackendHealthStateTest {
    private static final RiseFallThresholds DEFAULT = new RiseFallThresholds(3, 2);

    @Test
    void aBackendThatFailsThreeTimesLeavesRotation() {
        State state = new State.Up();

        state = state.next(false, DEFAULT).next(false, DEFAULT);
        assertThat(state).isEqualTo(new State.Falling(2));
        assertThat(state.status()).isEqualTo(BackendVerdict.Status.UP);

        assertThat(state.next(false, DEFAULT).status()).isEqualTo(BackendVerdict.Status.DOWN);
    }

    @Test
    void aPassedCheckForgivesTheFailuresBeforeIt() {
        State state = new State.Falling(2).next(true, DEFAULT);

        assertThat(state).isEqualTo(new State.Up());
    }

    @Test
    void aBackendThatPassesTwiceComesBack() {
        State state = new State.Down().next(true, DEFAULT);
        assertThat(state.status()).isEqualTo(BackendVerdict.Status.DOWN);

        assertThat(state.next(true, DEFAULT).status()).isEqualTo(BackendVerdict.Status.UP);
    }

    @Test
    void aFailureOnTheWayUpStartsTheCountAgain() {
        State state = new State.Rising(1).next(false, DEFAULT).next(true, DEFAULT);

        assertThat(state).isEqualTo(new State.Rising(1));
    }

    @Test
    void theFirstCheckDecidesAtOnceInEitherDirection() {
        assertThat(new State.Unverified().next(true, DEFAULT).status()).isEqualTo(BackendVerdict.Status.UP);
        assertThat(new State.Unverified().next(false, DEFAULT).status()).isEqualTo(BackendVerdict.Status.DOWN);
    }
}
