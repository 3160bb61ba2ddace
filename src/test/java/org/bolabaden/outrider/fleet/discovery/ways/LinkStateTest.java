package org.bolabaden.outrider.fleet.discovery.ways;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.bolabaden.outrider.config.registry.NodeName;
import org.junit.jupiter.api.Test;

class LinkStateTest {
    private static final NodeName FAR = new NodeName("far");
    private static final NodeName VPS = new NodeName("vps");
    private static final NodeName OTHER = new NodeName("other");
    private static final LinkState WHOLE = LinkState.of(FAR, Links.WHOLE);

    private static LinkState after(LinkState first, int times, boolean connected, NodeName... ways) {
        LinkState state = first;
        for (int i = 0; i < times; i++) {
            state = state.after(connected, List.of(ways));
        }
        return state;
    }

    @Test
    void aDetourBeginsAfterSixFailuresThatAThirdNodeContradicts() {
        assertThat(after(WHOLE, 5, false, VPS).detour()).isEmpty();
        assertThat(after(WHOLE, 6, false, VPS).detour()).contains(VPS);
    }

    @Test
    void aNodeThatDiesAndReturnsCausesNoDetourThoughTheThirdNodeNoticesBothLaterOrSooner() {
        LinkState dead = after(after(WHOLE, 4, false, VPS), 100, false);
        LinkState seenByTheOtherFirst = after(dead, 4, false, VPS);

        assertThat(dead.isUnreached()).isTrue();
        assertThat(dead.isUnsettled()).isFalse();
        assertThat(seenByTheOtherFirst.detour()).isEmpty();
        assertThat(after(seenByTheOtherFirst, 1, true).isUnreached()).isFalse();
    }

    @Test
    void aDetourKeepsItsWayWhileThatHoldsAndThenTakesTheNext() {
        LinkState round = after(WHOLE, 6, false, VPS);

        assertThat(after(round, 1, false, OTHER, VPS).detour()).contains(VPS);
        assertThat(after(round, 1, false, OTHER).detour()).contains(OTHER);
        assertThat(after(round, 1, false).detour()).isEmpty();
    }

    @Test
    void aLinkThatComesAndGoesDoesNotEndTheDetour() {
        LinkState flapping = after(after(after(WHOLE, 6, false, VPS), 9, true, VPS), 1, false, VPS);

        assertThat(after(flapping, 9, true, VPS).detour()).contains(VPS);
        assertThat(after(flapping, 10, true, VPS).detour()).isEmpty();
    }

    @Test
    void aRestartKeepsTheDetour() {
        LinkState restored = LinkState.of(FAR, new Links(Set.of(FAR), Map.of(FAR, VPS)));

        assertThat(after(restored, 1, false, VPS).detour()).contains(VPS);
    }
}
