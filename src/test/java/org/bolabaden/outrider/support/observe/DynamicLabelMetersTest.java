package org.bolabaden.outrider.support.observe;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.Tags;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

/** A scrape shows the series that the stages have at that moment. */
class DynamicLabelMetersTest {
    private final ScrapedMeters meters = new ScrapedMeters();

    @Test
    void seriesAppearChangeAndDisappearWithTheirLabels() {
        Map<Tags, Integer> peers = new HashMap<>(Map.of(Tags.of("peer", "a"), 1, Tags.of("peer", "b"), 1));
        meters.sampled().gauges("outrider.peer.up", "Up.", () -> peers);
        assertThat(meters.lines())
                .containsOnly("outrider_peer_up{peer=\"a\",} 1.0", "outrider_peer_up{peer=\"b\",} 1.0");

        peers.remove(Tags.of("peer", "a"));
        peers.put(Tags.of("peer", "b"), 0);
        System.gc();

        assertThat(meters.lines()).containsExactly("outrider_peer_up{peer=\"b\",} 0.0");
    }

    @Test
    void aCounterWithoutAValueHasNoSeriesAndComesBack() {
        AtomicReference<Optional<Integer>> count = new AtomicReference<>(Optional.of(2));
        meters.sampled().counter("outrider.things", "Things.", count::get);
        assertThat(meters.lines()).containsExactly("outrider_things_total 2.0");

        count.set(Optional.empty());
        assertThat(meters.lines()).isEmpty();

        count.set(Optional.of(3));
        assertThat(meters.lines()).containsExactly("outrider_things_total 3.0");
    }
}
