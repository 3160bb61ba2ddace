package org.bolabaden.outrider.features.fleet.discovery.connectivity;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PeerLinkStateTest {
    private static final NodeName FAR = new NodeName("far");
    private static final NodeName VPS = new NodeName("vps");
    private static final NodeName OTHER = new NodeName("other");
    private static final PeerLinkState WHOLE = PeerLinkState.of(FAR, NodeLinkReport.WHOLE);

    private static final PeerLinkProbeInterval PACE = new PeerLinkProbeInterval(2);

    private static PeerLinkState after(PeerLinkState first, int times, boolean connected, NodeName... relays) {
        PeerLinkState state = first;
        for (int i = 0; i < times; i++) {
            state = state.after(connected ? ConnectOutcome.ACCEPTED : ConnectOutcome.REFUSED, List.of(relays), PACE);
        }
        return state;
    }

    /** Repeats the outcome at the pace that the link asks for, and returns when the condition first holds. */
    private static long millisUntil(
            Predicate<PeerLinkState> holds, PeerLinkState first, ConnectOutcome outcome, int links) {
        PeerLinkProbeInterval pace = new PeerLinkProbeInterval(links);
        long took = outcome == ConnectOutcome.TIMED_OUT ? ConnectOutcome.TIMEOUT.toMillis() : 0;
        PeerLinkState state = first;
        long began = 0;
        while (began < 60_000) {
            state = state.after(outcome, List.of(VPS), pace);
            if (holds.test(state)) {
                break;
            }
            began += Math.max(took, state.pause(pace).toMillis());
        }
        return began + took;
    }

    @ParameterizedTest
    @CsvSource({"REFUSED, 2, 3500", "TIMED_OUT, 2, 3850", "REFUSED, 20, 5000", "TIMED_OUT, 20, 5950"})
    void aDetourBeginsWhenAThirdNodeHasContradictedTheFailuresForSeconds(ConnectOutcome how, int links, long millis) {
        assertThat(millisUntil(state -> state.detour().isPresent(), WHOLE, how, links))
                .isEqualTo(millis);
    }

    @ParameterizedTest
    @CsvSource({"REFUSED, 2", "TIMED_OUT, 2", "REFUSED, 20", "TIMED_OUT, 20", "REFUSED, 50", "TIMED_OUT, 50"})
    void aThirdNodeThatTriesAsLateAsPossibleStillNoticesADeadEdgeBeforeADetourBegins(ConnectOutcome how, int links) {
        long noticed = new PeerLinkProbeInterval(links).usual().toMillis()
                + millisUntil(PeerLinkState::isUnreached, WHOLE, how, links);

        assertThat(millisUntil(state -> state.detour().isPresent(), WHOLE, how, links))
                .isGreaterThan(noticed + 800);
    }

    @Test
    void anOutageOfLessThanASecondLeavesTheEdgeReached() {
        assertThat(millisUntil(PeerLinkState::isUnreached, WHOLE, ConnectOutcome.REFUSED, 2))
                .isEqualTo(1_000);
    }

    @Test
    void aDetourEndsWithinFiveSecondsOfTheLinksReturn() {
        PeerLinkState round = after(WHOLE, 7, false, VPS);

        assertThat(millisUntil(state -> state.detour().isEmpty(), round, ConnectOutcome.ACCEPTED, 2))
                .isEqualTo(4_500);
    }

    @Test
    void aNodeThatDiesAndReturnsCausesNoDetourThoughTheThirdNodeNoticesBothLaterOrSooner() {
        PeerLinkState dead = after(after(WHOLE, 4, false, VPS), 100, false);
        PeerLinkState seenByTheOtherFirst = after(dead, 4, false, VPS);

        assertThat(dead.isUnreached()).isTrue();
        assertThat(dead.pause(PACE)).isEqualTo(PACE.usual());
        assertThat(seenByTheOtherFirst.detour()).isEmpty();
        assertThat(after(seenByTheOtherFirst, 1, true).isUnreached()).isFalse();
    }

    @Test
    void aDetourKeepsItsRelayWhileThatHoldsAndThenTakesTheNext() {
        PeerLinkState round = after(WHOLE, 7, false, VPS);

        assertThat(after(round, 1, false, OTHER, VPS).detour()).contains(VPS);
        assertThat(after(round, 1, false, OTHER).detour()).contains(OTHER);
        assertThat(after(round, 1, false).detour()).isEmpty();
    }

    @Test
    void aLinkThatComesAndGoesDoesNotEndTheDetour() {
        PeerLinkState flapping = after(after(after(WHOLE, 7, false, VPS), 9, true, VPS), 1, false, VPS);

        assertThat(after(flapping, 9, true, VPS).detour()).contains(VPS);
        assertThat(after(flapping, 10, true, VPS).detour()).isEmpty();
    }

    @Test
    void aRestartKeepsTheDetour() {
        PeerLinkState restored = PeerLinkState.of(FAR, new NodeLinkReport(Set.of(FAR), Map.of(FAR, VPS)));

        assertThat(after(restored, 1, false, VPS).detour()).contains(VPS);
    }
}
