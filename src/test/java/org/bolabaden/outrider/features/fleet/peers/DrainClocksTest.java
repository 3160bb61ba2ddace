package org.bolabaden.outrider.features.fleet.peers;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.health.drain.Drain;
import org.bolabaden.outrider.core.health.drain.DrainTarget;
import org.bolabaden.outrider.core.health.drain.Drains;
import org.bolabaden.outrider.core.health.drain.LocalDrains;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * node2 drains itself for ten minutes at {@link #NOW}, by the clock of this node. Its own clock shows something else.
 */
class DrainClocksTest {
    private static final NodeName TWO = new NodeName("node2");
    private static final Instant NOW = Instant.parse("2026-11-28T10:00:00Z");
    private static final Instant END = NOW.plusSeconds(600);
    private static final Map<NodeName, URI> URLS = Map.of(TWO, URI.create("http://node2:9180"));

    private final Peers peers = Peers.NONE.following(URLS, Map.of(), false, NOW);

    private static Optional<NodeReport> report(long aheadSeconds, Instant sent) {
        Duration ahead = Duration.ofSeconds(aheadSeconds);
        Drain drain = new Drain(
                new DrainTarget.OfNode(TWO),
                Optional.empty(),
                NOW.plus(ahead),
                Optional.of(END.plus(ahead)),
                false,
                TWO);
        LocalDrains reported = LocalDrains.NONE.with(Drains.NONE.with(drain)).sharedAt(sent.plus(ahead));
        return Optional.of(sent(
                new NodeReport(TWO, "1", "abc", NOW, Optional.empty(), 0, Map.of(), reported, Map.of(), Map.of())));
    }

    private static NodeReport sent(NodeReport report) {
        return NodeReportJson.read(NodeReportJson.write(report));
    }

    @ParameterizedTest
    @ValueSource(longs = {0, -660, 660, -30, -1_790_000_000})
    void theDrainEndsHereAfterTenMinutesEvenIfItIsHeardOfLate(long ahead) {
        Instant late = NOW.plusSeconds(240);

        assertThat(peers.answered(TWO, report(ahead, late), late).made().nextEnd(late))
                .contains(END);
    }

    @ParameterizedTest
    @ValueSource(longs = {0, -660})
    void reportsThatArriveSoonerOrLaterDoNotMoveTheEnd(long ahead) {
        Peers first = peers.answered(TWO, report(ahead, NOW), NOW);

        Peers later = first.answered(TWO, report(ahead, NOW.plusSeconds(2)), NOW.plusSeconds(5));

        assertThat(later.made()).isEqualTo(first.made());
    }

    @Test
    void aRestartDoesNotMoveTheEndAgain() {
        NodeReport known = peers.answered(TWO, report(-660, NOW), NOW)
                .of(TWO)
                .orElseThrow()
                .lastReport()
                .orElseThrow();

        Peers restarted = Peers.NONE.following(URLS, Map.of(TWO, sent(known)), false, NOW.plusSeconds(100));

        assertThat(restarted.made().nextEnd(NOW)).contains(END);
    }

    @Test
    void aNodeWithoutAnEndToKeepTellsNoTimeSoThatItsReportStaysTheSame() {
        assertThat(LocalDrains.NONE.sharedAt(NOW)).isEqualTo(LocalDrains.NONE.sharedAt(END));
    }
}
