package org.bolabaden.outrider.core.sidecar;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class YoungGenerationSizerTest {
    private long second;
    private int percent;
    private final YoungGenerationSizer young =
            new YoungGenerationSizer(() -> Duration.ofSeconds(second).toNanos(), 350 << 20, next -> percent = next);

    private void pass(int seconds) {
        second += seconds;
        young.shrink();
    }

    @Test
    void aSmallRegistryHasMoreRoomUntilItsChangesHaveEnded() {
        for (int change = 0; change < 5; change++) {
            young.changed(60);
            pass(1);
            assertThat(percent).isEqualTo(3);
        }

        pass(1);

        assertThat(percent).isEqualTo(1);
        assertThat(young.isTooLarge()).isFalse();
    }

    @Test
    void aLargeRegistryGetsItsRoomAtOnceAndKeepsIt() {
        young.changed(2_000);
        assertThat(percent).isEqualTo(8);

        pass(60);

        assertThat(percent).isEqualTo(8);
    }
}
