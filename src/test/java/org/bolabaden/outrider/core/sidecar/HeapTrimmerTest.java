package org.bolabaden.outrider.core.sidecar;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class HeapTrimmerTest {
    private static final long MIB = 1 << 20;

    private final List<Long> collectedAt = new ArrayList<>();
    private long second;
    private long garbage = 20 * MIB;
    private final HeapTrimmer trimmer =
            new HeapTrimmer(() -> Duration.ofSeconds(second).toNanos(), () -> 30 * MIB + garbage, () -> {
                garbage = 0;
                collectedAt.add(second);
            });

    private void pass(int seconds) {
        for (int passed = 0; passed < seconds; passed++) {
            second++;
            if (trimmer.isDue()) {
                trimmer.trim();
            }
        }
    }

    private void change(long garbageMib) {
        garbage += garbageMib * MIB;
        trimmer.configure(null);
    }

    @Test
    void aStreamOfChangesIsCollectedOnceAfterItsEnd() {
        for (int change = 0; change < 100; change++) {
            change(20);
            pass(1);
        }
        pass(600);

        assertThat(collectedAt).containsExactly(101L);
    }

    @Test
    void smallChangesAreCollectedWhenTheHeapHasGrownByAThird() {
        pass(60);
        for (int change = 0; change < 4; change++) {
            change(3);
            pass(10);
        }

        assertThat(collectedAt).containsExactly(60L, 92L);
    }
}
