package org.bolabaden.outrider.features.distribution.git;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class TaskTriggerCoalescerTest {
    private final TaskTriggerCoalescer rounds = new TaskTriggerCoalescer();

    @Test
    void whoAskBeforeARoundBeginsShareIt() throws Exception {
        long one = rounds.request();
        long other = rounds.request();
        AtomicInteger worked = new AtomicInteger();

        assertThat(rounds.isRequested()).isTrue();
        rounds.run(worked::incrementAndGet);

        assertThat(rounds.await(one, Duration.ZERO)).isTrue();
        assertThat(rounds.await(other, Duration.ZERO)).isTrue();
        assertThat(rounds.isRequested()).isFalse();
        assertThat(worked).hasValue(1);
    }

    @Test
    void whoAsksDuringARoundWaitsForTheNext() throws Exception {
        rounds.request();
        long[] late = new long[1];

        rounds.run(() -> late[0] = rounds.request());

        assertThat(rounds.await(late[0], Duration.ofMillis(20))).isFalse();
        assertThat(rounds.isRequested()).isTrue();
        rounds.run(() -> {});
        assertThat(rounds.await(late[0], Duration.ZERO)).isTrue();
    }
}
