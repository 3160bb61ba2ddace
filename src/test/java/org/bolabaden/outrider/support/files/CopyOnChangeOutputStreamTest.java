package org.bolabaden.outrider.support.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;

class CopyOnChangeOutputStreamTest {
    @Test
    void whatWasWrittenComesBackAndIsCopiedOnlyIfItDiffers() {
        Random random = new Random(1);
        for (int round = 0; round < 300; round++) {
            byte[] known = new byte[random.nextInt(12_000)];
            random.nextBytes(known);
            byte[] next = Arrays.copyOf(known, random.nextBoolean() ? known.length : random.nextInt(12_000));
            if (next.length > 0 && random.nextBoolean()) {
                next[random.nextInt(next.length)]++;
            }
            CopyOnChangeOutputStream written = new CopyOnChangeOutputStream(known);
            int piece = 1 + random.nextInt(6_000);
            for (int at = 0; at < next.length; at += piece) {
                written.write(next, at, Math.min(piece, next.length - at));
            }
            assertThat(written.bytes()).isEqualTo(next);
            assertThat(written.areSame()).isEqualTo(Arrays.equals(known, next));
            if (written.areSame()) {
                assertThat(written.bytes()).isSameAs(known);
            }
        }
    }
}
