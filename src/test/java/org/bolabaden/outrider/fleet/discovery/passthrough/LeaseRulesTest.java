package org.bolabaden.outrider.fleet.discovery.passthrough;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.bolabaden.outrider.fleet.discovery.passthrough.NodeTraefik.STORE;
import static org.bolabaden.outrider.fleet.discovery.passthrough.VisitedNode.FIRST;
import static org.bolabaden.outrider.fleet.discovery.passthrough.VisitedNode.SECOND;
import static org.bolabaden.outrider.fleet.discovery.passthrough.VisitedNode.SELF;
import static org.bolabaden.outrider.fleet.discovery.passthrough.VisitedNode.THIRD;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.bolabaden.outrider.config.registry.values.NodeName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The rules of {@link SniForwardingLeases}, one step at a time. {@link SniForwardingLeasesTest} shows that together they rule out loops. */
class LeaseRulesTest {
    private static final Instant NOW = Instant.ofEpochMilli(1_000);
    private static final SniName MAIL = new SniName("mail.example.org", SniName.VISITORS);
    private static final Map<SniName, List<NodeName>> TO_FIRST = Map.of(STORE, List.of(FIRST));

    /** The report of a node that asks this node for the store. */
    private static SniForwardingLeases asking(long id, int depth) {
        return new SniForwardingLeases(
                id, List.of(new SniForwardingLease(STORE, SELF, id, depth)), List.of(), List.of(), 0);
    }

    private static SniForwardingLeases idle(long serial) {
        return new SniForwardingLeases(serial, List.of(), List.of(), List.of(), 0);
    }

    private static SniForwardingLeases granting(SniForwardingLease... grants) {
        return new SniForwardingLeases(100, List.of(), List.of(), List.of(grants), 0);
    }

    private static SniForwardingLeases.Input serving(Map<NodeName, SniForwardingLeases> heard, long loaded) {
        return new SniForwardingLeases.Input(SELF, Map.of(), Set.of(STORE), heard, loaded);
    }

    private static SniForwardingLeases.Input passing(Map<NodeName, SniForwardingLeases> heard) {
        return new SniForwardingLeases.Input(SELF, TO_FIRST, Set.of(), heard, 0);
    }

    private static SniForwardingLeases.Input withoutNames(Map<NodeName, SniForwardingLeases> heard) {
        return new SniForwardingLeases.Input(SELF, Map.of(), Set.of(), heard, 0);
    }

    @Test
    void anOwnerGrantsOnlyWhatIsAskedOfItself() {
        SniForwardingLeases ofAnother = new SniForwardingLeases(
                7, List.of(new SniForwardingLease(STORE, THIRD, 7, 0)), List.of(), List.of(), 0);

        SniForwardingLeases next =
                SniForwardingLeases.NONE.next(serving(Map.of(FIRST, ofAnother, SECOND, asking(8, 0)), 0), NOW);

        assertThat(next.granted()).containsExactly(new SniForwardingLease(STORE, SECOND, 8, 0));
    }

    @Test
    void aLeaseThatIsStillWantedChangesNothing() {
        SniForwardingLeases asked = SniForwardingLeases.NONE.next(passing(Map.of()), NOW);

        assertThat(asked.asked()).containsExactly(new SniForwardingLease(STORE, FIRST, 1_000, 0));
        assertThat(asked.next(passing(Map.of()), NOW.plusSeconds(60))).isEqualTo(asked);
    }

    @Test
    void theSerialGrowsThoughTheClockGoesBack() {
        assertThat(idle(5_000).next(passing(Map.of()), NOW).serial()).isGreaterThan(5_000);
    }

    @Test
    void aNodeGrantsANameOnlyAfterTraefikHasDroppedItsOwnRouterForIt() {
        Map<NodeName, SniForwardingLeases> heard = Map.of(SECOND, asking(8, 0));
        SniForwardingLeases asked = SniForwardingLeases.NONE.next(passing(heard), NOW);

        SniForwardingLeases waiting =
                asked.next(serving(heard, asked.retired()), NOW).next(serving(heard, asked.retired()), NOW);
        SniForwardingLeases dropped = waiting.next(serving(heard, waiting.retired()), NOW);

        assertThat(waiting.ending()).isEqualTo(asked.asked());
        assertThat(waiting.granted()).isEmpty();
        assertThat(dropped.ending()).isEmpty();
        assertThat(dropped.granted()).containsExactly(new SniForwardingLease(STORE, SECOND, 8, 0));
    }

    @Test
    void aGrantOutlivesTheClaimWhileTheOtherNodeAsks() {
        SniForwardingLeases before = granting(new SniForwardingLease(STORE, SECOND, 8, 0));

        assertThat(before.next(withoutNames(Map.of(SECOND, asking(8, 0))), NOW)).isEqualTo(before);
    }

    @ParameterizedTest
    @CsvSource({"7, 1", "8, 0", "9, 0"})
    void aReportWithoutTheLeaseEndsTheGrantUnlessItIsOlder(long serial, int grants) {
        SniForwardingLeases next = granting(new SniForwardingLease(STORE, SECOND, 8, 0))
                .next(serving(Map.of(SECOND, idle(serial)), 0), NOW);

        assertThat(next.granted()).hasSize(grants);
    }

    @Test
    void aGrantEndsWhenItsNodeLeavesTheFleet() {
        SniForwardingLeases next =
                granting(new SniForwardingLease(STORE, SECOND, 8, 0)).next(serving(Map.of(), 0), NOW);

        assertThat(next.granted()).isEmpty();
    }

    @Test
    void theSecondNodeOfAChainAsksAndTellsItsDepth() {
        SniForwardingLeases next =
                granting(new SniForwardingLease(STORE, SECOND, 8, 0)).next(passing(Map.of(SECOND, asking(8, 0))), NOW);

        assertThat(next.asked())
                .extracting(SniForwardingLease::node, SniForwardingLease::depth)
                .containsExactly(tuple(FIRST, 1));
        assertThat(next.blocking(STORE)).isEmpty();
    }

    @Test
    void theThirdNodeOfAChainAsksForNoLeaseAndNamesTheNodeBeforeIt() {
        SniForwardingLeases next = granting(
                        new SniForwardingLease(STORE, SECOND, 8, 0), new SniForwardingLease(STORE, THIRD, 9, 1))
                .next(passing(Map.of(SECOND, asking(8, 0), THIRD, asking(9, 1))), NOW);

        assertThat(next.asked()).isEmpty();
        assertThat(next.blocking(STORE)).containsExactly(THIRD);
        assertThat(next.blocking(MAIL)).isEmpty();
    }

    @Test
    void theThirdNodeAsksOnceTheChainBeforeItHasShrunk() {
        SniForwardingLeases next =
                granting(new SniForwardingLease(STORE, THIRD, 9, 1)).next(passing(Map.of(THIRD, asking(9, 0))), NOW);

        assertThat(next.asked()).extracting(SniForwardingLease::node).containsExactly(FIRST);
    }

    @Test
    void aNodeThatLostItsStateEndsTheGrantsOfItsEarlierLife() {
        SniForwardingLeases owner = granting(new SniForwardingLease(STORE, SELF, 8, 0));

        SniForwardingLeases reborn = SniForwardingLeases.NONE.next(withoutNames(Map.of(FIRST, owner)), NOW);
        SniForwardingLeases told =
                owner.next(new SniForwardingLeases.Input(FIRST, Map.of(), Set.of(STORE), Map.of(SELF, reborn), 0), NOW);

        assertThat(told.granted()).isEmpty();
    }

    @Test
    void aCurrentGrantOrOneForAnotherNodeCausesNoNewReport() {
        SniForwardingLeases asked = SniForwardingLeases.NONE.next(passing(Map.of()), NOW);
        SniForwardingLeases owner = granting(
                new SniForwardingLease(STORE, SELF, asked.serial(), 0),
                new SniForwardingLease(STORE, SECOND, 9_000, 0));

        assertThat(asked.next(passing(Map.of(FIRST, owner)), NOW)).isEqualTo(asked);
    }
}
