package org.bolabaden.outrider.core.haproxy.sync;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class CombinedPollTest {
    private static final CombinedPoll.Responses ANSWERS = new CombinedPoll.Responses(List.of(List.of("Pid: 7")), 10);

    private final CombinedPoll shared = new CombinedPoll(() -> {});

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
        CombinedPoll.Order begun = shared.dueBy(10).orElseThrow();
        assertThat(shared.collect()).isEmpty();
        shared.order(10);
        begun.deliver(ANSWERS);

        assertThat(shared.collect()).isEmpty();
    }
}
