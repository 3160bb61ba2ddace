package org.bolabaden.outrider.features.frontdoor.checks;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.junit.jupiter.api.Test;

class DnsLookupTurnTest {
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final Instant NOON = Instant.parse("2027-01-04T12:00:00Z");

    private static long secondsUntilTheTurnOf(String self, Instant now, String... listed) {
        List<NodeName> nodes = Stream.of(listed).map(NodeName::new).toList();
        return DnsLookupTurn.of(new NodeName(self), nodes).until(MINUTE, now).toSeconds();
    }

    @Test
    void threeNodesLookUpTwentySecondsApartHoweverTheyAreListed() {
        Instant now = NOON.plusSeconds(5);

        assertThat(secondsUntilTheTurnOf("birch", now, "cedar", "alder", "birch"))
                .isEqualTo(15);
        assertThat(secondsUntilTheTurnOf("cedar", now, "cedar", "birch", "alder"))
                .isEqualTo(35);
        assertThat(secondsUntilTheTurnOf("alder", now, "birch", "alder", "cedar"))
                .isEqualTo(55);
    }

    @Test
    void aNodeHasOneTurnAMinuteAlsoAfterALateOne() {
        assertThat(secondsUntilTheTurnOf("birch", NOON.plusSeconds(30), "alder", "birch"))
                .isEqualTo(60);
        assertThat(secondsUntilTheTurnOf("birch", NOON.plusSeconds(34), "alder", "birch"))
                .isEqualTo(56);
    }

    @Test
    void aNodeWithoutAListHasATurnToo() {
        assertThat(secondsUntilTheTurnOf("alder", NOON.plusSeconds(5))).isEqualTo(55);
    }
}
