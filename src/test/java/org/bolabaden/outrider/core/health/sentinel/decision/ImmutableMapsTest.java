package org.bolabaden.outrider.core.health.sentinel.decision;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class ImmutableMapsTest {
    @Test
    void aNewKeyIsAdded() {
        assertThat(ImmutableMaps.with(Map.of(), "a", 1)).isEqualTo(Map.of("a", 1));
        assertThat(ImmutableMaps.with(Map.of("a", 1), "b", 2)).isEqualTo(Map.of("a", 1, "b", 2));
    }

    @Test
    void aKnownKeyGetsTheNewValueAndTheOthersKeepTheirs() {
        assertThat(ImmutableMaps.with(Map.of("a", 1, "b", 2, "c", 3), "b", 9))
                .isEqualTo(Map.of("a", 1, "b", 9, "c", 3));
    }
}
