package org.bolabaden.outrider.apply.haproxy.sync;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class SharedHaproxyPollTest {
    private static final SharedHaproxyPoll.Answers ANSWERS =
            new SharedHaproxyPoll.Answers(List.of(List.of("Pid: 7")), 10);

    private final SharedHaproxyPoll shared = new SharedHaproxyPoll(() -> {});

    @Test
    void anOrderIsFilledWhenItIsDueAndCollectedOnce() {
        shared.order(10);
        assertThat(shared.dueBy(9)).isEmpty();
        shared.dueBy(10).orElseThrow().deliver(ANSWERS);

        assertThat(shared.collect()).contains(ANSWERS);
        assertThat(shared.collect()).isEmpty();
    }

    @Test
    void aReadingThatBeganBeforeTheAppliersLastTurnIsDropped() {
        shared.order(10);
        SharedHaproxyPoll.Order begun = shared.dueBy(10).orElseThrow();
        assertThat(shared.collect()).isEmpty();
        shared.order(10);
        begun.deliver(ANSWERS);

        assertThat(shared.collect()).isEmpty();
    }
}
