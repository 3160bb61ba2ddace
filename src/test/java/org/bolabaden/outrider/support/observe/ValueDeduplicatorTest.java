package org.bolabaden.outrider.support.observe;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ValueDeduplicatorTest {
    private final ValueDeduplicator<List<String>> values = new ValueDeduplicator<>();

    @Test
    void equalValuesShareOneObject() {
        List<String> first = List.of("websecure");

        assertThat(values.of(first)).isSameAs(values.of(List.of("websecure")));
    }

    @Test
    void valuesWithTheSameHashStayApart() {
        assertThat(values.of(List.of("Aa"))).containsExactly("Aa");
        assertThat(values.of(List.of("BB"))).containsExactly("BB");
    }
}
