package org.bolabaden.outrider.features.fleet.peers;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.core.config.DiscoveredServices;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.health.drain.LocalDrains;
import org.junit.jupiter.api.Test;

/** By which registry another node goes. */
class NodeReportTest {
    private static final Registry FILES = new Registry("abc", Map.of(), Map.of(), false);

    private static NodeReport knowing(int backends) {
        return new NodeReport(
                new NodeName("node2"),
                "1",
                "abc",
                Instant.EPOCH,
                Optional.empty(),
                backends,
                Map.of(),
                LocalDrains.NONE,
                Map.of(),
                Map.of());
    }

    /** Its silence about a backend that it has never heard of does not mean that it is up. */
    @Test
    void whoHasNotHeardOfAllLabelsGoesByAnother() {
        Service shop = DiscoveredServices.of("shop.example.org")
                .at("node1", "https://10.8.0.1")
                .build();
        Registry discovered = FILES.with(Map.of(shop.name(), shop), "1");

        assertThat(knowing(1).isOf(discovered)).isTrue();
        assertThat(knowing(0).isOf(discovered)).isFalse();
        assertThat(knowing(0).isOf(FILES)).isTrue();
    }
}
