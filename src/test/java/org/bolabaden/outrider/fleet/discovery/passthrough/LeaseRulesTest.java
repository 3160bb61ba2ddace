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

/** The rules of {@link Leases}, one step at a time. {@link LeasesTest} shows that together they rule out loops. */
class LeaseRulesTest {
    private static final Instant NOW = Instant.ofEpochMilli(1_000);
    private static final SniName MAIL = new SniName("mail.example.org", SniName.VISITORS);
    private static final Map<SniName, List<NodeName>> TO_FIRST = Map.of(STORE, List.of(FIRST));

    /** The report of a node that asks this node for the store. */
    private static Leases asking(long id, int depth) {
        return new Leases(id, List.of(new Lease(STORE, SELF, id, depth)), List.of(), List.of(), 0);
    }

    private static Leases idle(long serial) {
        return new Leases(serial, List.of(), List.of(), List.of(), 0);
    }

    private static Leases granting(Lease... grants) {
        return new Leases(100, List.of(), List.of(), List.of(grants), 0);
    }

    private static Leases.Input serving(Map<NodeName, Leases> heard, long loaded) {
        return new Leases.Input(SELF, Map.of(), Set.of(STORE), heard, loaded);
    }

    private static Leases.Input passing(Map<NodeName, Leases> heard) {
        return new Leases.Input(SELF, TO_FIRST, Set.of(), heard, 0);
    }

    private static Leases.Input withoutNames(Map<NodeName, Leases> heard) {
        return new Leases.Input(SELF, Map.of(), Set.of(), heard, 0);
    }

    @Test
    void anOwnerGrantsOnlyWhatIsAskedOfItself() {
        Leases ofAnother = new Leases(7, List.of(new Lease(STORE, THIRD, 7, 0)), List.of(), List.of(), 0);

        Leases next = Leases.NONE.next(serving(Map.of(FIRST, ofAnother, SECOND, asking(8, 0)), 0), NOW);

        assertThat(next.granted()).containsExactly(new Lease(STORE, SECOND, 8, 0));
    }

    @Test
    void aLeaseThatIsStillWantedChangesNothing() {
        Leases asked = Leases.NONE.next(passing(Map.of()), NOW);

        assertThat(asked.asked()).containsExactly(new Lease(STORE, FIRST, 1_000, 0));
        assertThat(asked.next(passing(Map.of()), NOW.plusSeconds(60))).isEqualTo(asked);
    }

    @Test
    void theSerialGrowsThoughTheClockGoesBack() {
        assertThat(idle(5_000).next(passing(Map.of()), NOW).serial()).isGreaterThan(5_000);
    }

    @Test
    void aNodeGrantsANameOnlyAfterTraefikHasDroppedItsOwnRouterForIt() {
        Map<NodeName, Leases> heard = Map.of(SECOND, asking(8, 0));
        Leases asked = Leases.NONE.next(passing(heard), NOW);

        Leases waiting = asked.next(serving(heard, asked.retired()), NOW).next(serving(heard, asked.retired()), NOW);
        Leases dropped = waiting.next(serving(heard, waiting.retired()), NOW);

        assertThat(waiting.ending()).isEqualTo(asked.asked());
        assertThat(waiting.granted()).isEmpty();
        assertThat(dropped.ending()).isEmpty();
        assertThat(dropped.granted()).containsExactly(new Lease(STORE, SECOND, 8, 0));
    }

    @Test
    void aGrantOutlivesTheClaimWhileTheOtherNodeAsks() {
        Leases before = granting(new Lease(STORE, SECOND, 8, 0));

        assertThat(before.next(withoutNames(Map.of(SECOND, asking(8, 0))), NOW)).isEqualTo(before);
    }

    @ParameterizedTest
    @CsvSource({"7, 1", "8, 0", "9, 0"})
    void aReportWithoutTheLeaseEndsTheGrantUnlessItIsOlder(long serial, int grants) {
        Leases next = granting(new Lease(STORE, SECOND, 8, 0)).next(serving(Map.of(SECOND, idle(serial)), 0), NOW);

        assertThat(next.granted()).hasSize(grants);
    }

    @Test
    void aGrantEndsWhenItsNodeLeavesTheFleet() {
        Leases next = granting(new Lease(STORE, SECOND, 8, 0)).next(serving(Map.of(), 0), NOW);

        assertThat(next.granted()).isEmpty();
    }

    @Test
    void theSecondNodeOfAChainAsksAndTellsItsDepth() {
        Leases next = granting(new Lease(STORE, SECOND, 8, 0)).next(passing(Map.of(SECOND, asking(8, 0))), NOW);

        assertThat(next.asked()).extracting(Lease::node, Lease::depth).containsExactly(tuple(FIRST, 1));
        assertThat(next.blocking(STORE)).isEmpty();
    }

    @Test
    void theThirdNodeOfAChainAsksForNoLeaseAndNamesTheNodeBeforeIt() {
        Leases next = granting(new Lease(STORE, SECOND, 8, 0), new Lease(STORE, THIRD, 9, 1))
                .next(passing(Map.of(SECOND, asking(8, 0), THIRD, asking(9, 1))), NOW);

        assertThat(next.asked()).isEmpty();
        assertThat(next.blocking(STORE)).containsExactly(THIRD);
        assertThat(next.blocking(MAIL)).isEmpty();
    }

    @Test
    void theThirdNodeAsksOnceTheChainBeforeItHasShrunk() {
        Leases next = granting(new Lease(STORE, THIRD, 9, 1)).next(passing(Map.of(THIRD, asking(9, 0))), NOW);

        assertThat(next.asked()).extracting(Lease::node).containsExactly(FIRST);
    }

    @Test
    void aNodeThatLostItsStateEndsTheGrantsOfItsEarlierLife() {
        Leases owner = granting(new Lease(STORE, SELF, 8, 0));

        Leases reborn = Leases.NONE.next(withoutNames(Map.of(FIRST, owner)), NOW);
        Leases told = owner.next(new Leases.Input(FIRST, Map.of(), Set.of(STORE), Map.of(SELF, reborn), 0), NOW);

        assertThat(told.granted()).isEmpty();
    }

    @Test
    void aCurrentGrantOrOneForAnotherNodeCausesNoNewReport() {
        Leases asked = Leases.NONE.next(passing(Map.of()), NOW);
        Leases owner = granting(new Lease(STORE, SELF, asked.serial(), 0), new Lease(STORE, SECOND, 9_000, 0));

        assertThat(asked.next(passing(Map.of(FIRST, owner)), NOW)).isEqualTo(asked);
    }
}
