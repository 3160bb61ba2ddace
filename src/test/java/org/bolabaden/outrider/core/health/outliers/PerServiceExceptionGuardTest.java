package org.bolabaden.outrider.core.health.outliers;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.support.events.Event;
import org.junit.jupiter.api.Test;

class PerServiceExceptionGuardTest {
    @Test
    void anErrorInOneServiceStopsNoOtherAndIsReportedOnceAMinute() {
        List<Event> events = new ArrayList<>();
        PerServiceExceptionGuard guard = new PerServiceExceptionGuard(events::add);
        List<Integer> results = new ArrayList<>();

        for (int second : List.of(0, 1, 61)) {
            Map<ServiceName, String> states = new LinkedHashMap<>();
            states.put(new ServiceName("tool"), "no number");
            states.put(new ServiceName("shop"), "7");
            guard.forEach(states, Instant.ofEpochSecond(second), (_, state) -> results.add(Integer.valueOf(state)));
            assertThat(states).containsOnlyKeys(new ServiceName("shop"));
        }

        assertThat(results).containsExactly(7, 7, 7);
        assertThat(events).extracting(event -> event.service().orElseThrow()).containsExactly("tool", "tool");
    }
}
