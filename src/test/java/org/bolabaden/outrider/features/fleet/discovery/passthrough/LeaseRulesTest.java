package org.bolabaden.outrider.features.fleet.discovery.passthrough;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.bolabaden.outrider.features.fleet.discovery.passthrough.ClientSideNode.FIRST;
import static org.bolabaden.outrider.features.fleet.discovery.passthrough.ClientSideNode.SECOND;
import static org.bolabaden.outrider.features.fleet.discovery.passthrough.ClientSideNode.SELF;
import static org.bolabaden.outrider.features.fleet.discovery.passthrough.ClientSideNode.THIRD;
import static org.bolabaden.outrider.features.fleet.discovery.passthrough.NodeTraefik.STORE;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The rules of {@link PassthroughLeases}, one step at a time. {@link PassthroughLeasesTest} shows that together they
 * rule out loops.
 */
class LeaseRulesTest {
    private static final Instant NOW = Instant.ofEpochMilli(1_000);
    private static final PassthroughName MAIL = new PassthroughName("mail.example.org", PassthroughName.CLIENTS);
    private static final Map<PassthroughName, List<NodeName>> TO_FIRST = Map.of(STORE, List.of(FIRST));

    /** The report of a node that asks this node for the store. */
    private static PassthroughLeases asking(long id, int depth) {
        return new PassthroughLeases(
                id, List.of(new PassthroughLease(STORE, SELF, id, depth)), List.of(), List.of(), 0);
    }

    private static PassthroughLeases idle(long serial) {
        return new PassthroughLeases(serial, List.of(), List.of(), List.of(), 0);
    }

    private static PassthroughLeases granting(PassthroughLease... grants) {
        return new PassthroughLeases(100, List.of(), List.of(), List.of(grants), 0);
    }

    private static PassthroughLeases.Input serving(Map<NodeName, PassthroughLeases> heard, long loaded) {
        return new PassthroughLeases.Input(SELF, Map.of(), Set.of(STORE), heard, loaded);
    }

    private static PassthroughLeases.Input passing(Map<NodeName, PassthroughLeases> heard) {
        return new PassthroughLeases.Input(SELF, TO_FIRST, Set.of(), heard, 0);
    }

    private static PassthroughLeases.Input withoutNames(Map<NodeName, PassthroughLeases> heard) {
        return new PassthroughLeases.Input(SELF, Map.of(), Set.of(), heard, 0);
    }

    @Test
    void anOwnerGrantsOnlyWhatIsAskedOfItself() {
        PassthroughLeases ofAnother =
                new PassthroughLeases(7, List.of(new PassthroughLease(STORE, THIRD, 7, 0)), List.of(), List.of(), 0);

        PassthroughLeases next =
                PassthroughLeases.NONE.next(serving(Map.of(FIRST, ofAnother, SECOND, asking(8, 0)), 0), NOW);

        assertThat(next.granted()).containsExactly(new PassthroughLease(STORE, SECOND, 8, 0));
    }

    @Test
    void aLeaseThatIsStillDesiredChangesNothing() {
        PassthroughLeases asked = PassthroughLeases.NONE.next(passing(Map.of()), NOW);

        assertThat(asked.requested()).containsExactly(new PassthroughLease(STORE, FIRST, 1_000, 0));
        assertThat(asked.next(passing(Map.of()), NOW.plusSeconds(60))).isEqualTo(asked);
    }

    @Test
    void theSerialGrowsThoughTheClockGoesBack() {
        assertThat(idle(5_000).next(passing(Map.of()), NOW).serial()).isGreaterThan(5_000);
    }

    @Test
    void aNodeGrantsANameOnlyAfterTraefikHasDroppedItsOwnRouterForIt() {
        Map<NodeName, PassthroughLeases> heard = Map.of(SECOND, asking(8, 0));
        PassthroughLeases asked = PassthroughLeases.NONE.next(passing(heard), NOW);

        PassthroughLeases waiting =
                asked.next(serving(heard, asked.retired()), NOW).next(serving(heard, asked.retired()), NOW);
        PassthroughLeases dropped = waiting.next(serving(heard, waiting.retired()), NOW);

        assertThat(waiting.ending()).isEqualTo(asked.requested());
        assertThat(waiting.granted()).isEmpty();
        assertThat(dropped.ending()).isEmpty();
        assertThat(dropped.granted()).containsExactly(new PassthroughLease(STORE, SECOND, 8, 0));
    }

    @Test
    void aGrantOutlivesTheClaimWhileTheOtherNodeAsks() {
        PassthroughLeases before = granting(new PassthroughLease(STORE, SECOND, 8, 0));

        assertThat(before.next(withoutNames(Map.of(SECOND, asking(8, 0))), NOW)).isEqualTo(before);
    }

    @ParameterizedTest
    @CsvSource({"7, 1", "8, 0", "9, 0"})
    void aReportWithoutTheLeaseEndsTheGrantUnlessItIsOlder(long serial, int grants) {
        PassthroughLeases next =
                granting(new PassthroughLease(STORE, SECOND, 8, 0)).next(serving(Map.of(SECOND, idle(serial)), 0), NOW);

        assertThat(next.granted()).hasSize(grants);
    }

    @Test
    void aGrantEndsWhenItsNodeLeavesTheFleet() {
        PassthroughLeases next =
                granting(new PassthroughLease(STORE, SECOND, 8, 0)).next(serving(Map.of(), 0), NOW);

        assertThat(next.granted()).isEmpty();
    }

    @Test
    void theSecondNodeOfAChainAsksAndTellsItsDepth() {
        PassthroughLeases next =
                granting(new PassthroughLease(STORE, SECOND, 8, 0)).next(passing(Map.of(SECOND, asking(8, 0))), NOW);

        assertThat(next.requested())
                .extracting(PassthroughLease::node, PassthroughLease::depth)
                .containsExactly(tuple(FIRST, 1));
        assertThat(next.blocking(STORE)).isEmpty();
    }

    @Test
    void theThirdNodeOfAChainAsksForNoLeaseAndNamesTheNodeBeforeIt() {
        PassthroughLeases next = granting(
                        new PassthroughLease(STORE, SECOND, 8, 0), new PassthroughLease(STORE, THIRD, 9, 1))
                .next(passing(Map.of(SECOND, asking(8, 0), THIRD, asking(9, 1))), NOW);

        assertThat(next.requested()).isEmpty();
        assertThat(next.blocking(STORE)).containsExactly(THIRD);
        assertThat(next.blocking(MAIL)).isEmpty();
    }

    @Test
    void theThirdNodeAsksOnceTheChainBeforeItHasShrunk() {
        PassthroughLeases next =
                granting(new PassthroughLease(STORE, THIRD, 9, 1)).next(passing(Map.of(THIRD, asking(9, 0))), NOW);

        assertThat(next.requested()).extracting(PassthroughLease::node).containsExactly(FIRST);
    }

    @Test
    void aNodeThatLostItsStateEndsTheGrantsOfItsEarlierLife() {
        PassthroughLeases owner = granting(new PassthroughLease(STORE, SELF, 8, 0));

        PassthroughLeases reborn = PassthroughLeases.NONE.next(withoutNames(Map.of(FIRST, owner)), NOW);
        PassthroughLeases reported =
                owner.next(new PassthroughLeases.Input(FIRST, Map.of(), Set.of(STORE), Map.of(SELF, reborn), 0), NOW);

        assertThat(reported.granted()).isEmpty();
    }

    @Test
    void aCurrentGrantOrOneForAnotherNodeCausesNoNewReport() {
        PassthroughLeases asked = PassthroughLeases.NONE.next(passing(Map.of()), NOW);
        PassthroughLeases owner = granting(
                new PassthroughLease(STORE, SELF, asked.serial(), 0), new PassthroughLease(STORE, SECOND, 9_000, 0));

        assertThat(asked.next(passing(Map.of(FIRST, owner)), NOW)).isEqualTo(asked);
    }
}
