package org.bolabaden.outrider.simulation.holders;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.features.fleet.gone.GoneNote;
import org.bolabaden.outrider.features.fleet.gone.GoneNotes;
import org.bolabaden.outrider.features.fleet.gone.RouteClaimKey;
import org.bolabaden.outrider.features.fleet.holders.StoredHolders;
import org.bolabaden.outrider.features.fleet.reports.FleetRouteClaims;
import org.bolabaden.outrider.features.fleet.routing.saved.SavedRouting;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.CauseKind;
import org.bolabaden.outrider.support.events.Condition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Who takes the writes of each node's client, in the situations that the manual describes. */
@Tag("slow")
class HoldersTest {
    private static final String IN_TURN = "one-at-a-time";
    private static final String SINGLE = "single";

    private DatabaseFleet fleet = fleetOf(3);

    private static DatabaseFleet fleetOf(int nodes) {
        return new DatabaseFleet(nodes, 1, HolderFault.NONE, all -> all.hosts.forEach(host -> host.write(5432)));
    }

    private DatabaseHost node(int number) {
        return fleet.hosts.get(number - 1);
    }

    private Database up(int node, String project, String word) {
        return up(node, project, word, "5432");
    }

    private Database up(int node, String project, String word, String ports) {
        fleet.settle();
        Database container = fleet.up(node(node), project, word);
        container.ports = ports;
        fleet.settle();
        return container;
    }

    private Database create(int node, String word) {
        fleet.settle();
        Database container = fleet.create(node(node), "shop", word);
        container.ports = "5432";
        fleet.settle();
        return container;
    }

    private List<String> writes() {
        return writes(5432);
    }

    /** Returns for each node who takes its writes, over kept and new connections. */
    private List<String> writes(int port) {
        fleet.settle();
        return fleet.hosts.stream()
                .map(host -> host.write(port).stream()
                        .map(Database::toString)
                        .sorted()
                        .collect(Collectors.joining(" and ")))
                .toList();
    }

    @Test
    void aKeptConnectionFollowsTheTurnThereAndBackAndEachChangeIsAnEvent() {
        Database first = up(1, "shop", IN_TURN);
        up(2, "shop", IN_TURN);

        first.runs = false;
        assertThat(writes()).containsOnly("shop@node2");
        first.runs = true;
        assertThat(writes()).containsOnly("shop@node1");
        fleet.drain(node(1), false);
        assertThat(writes()).containsOnly("shop@node2");

        assertThat(node(3).events)
                .filteredOn(event -> event.name().equals("turn_passed"))
                .hasSize(3);
        assertThat(node(3).causes())
                .singleElement()
                .matches(note ->
                        note.condition() == Condition.WELL && note.next().contains("outrider.copies: single"));
    }

    @Test
    void aNodeThatAloneCannotReachTheHolderRefusesItsClients() {
        up(1, "shop", IN_TURN);
        up(2, "shop", IN_TURN);

        fleet.cuts.add(Set.of(node(1), node(3)));
        assertThat(writes()).containsExactly("shop@node1", "shop@node1", "");
        fleet.cutOff(node(1));
        assertThat(writes()).containsExactly("", "shop@node2", "shop@node2");
    }

    @Test
    void ofTwoNodesTheTurnStaysUntilTheLostOneIsDrained() {
        fleet = fleetOf(2);
        up(1, "shop", IN_TURN);
        up(2, "shop", IN_TURN);

        fleet.cutOff(node(1));
        assertThat(writes()).containsExactly("shop@node1", "");
        assertThat(node(2).causes()).anyMatch(cause -> cause.next().contains("'outrider drain node1'"));

        node(1).powerOff();
        node(2).drain(node(1), false);
        assertThat(writes()).containsExactly("", "shop@node2");

        node(1).powerOn();
        assertThat(writes()).containsExactly("", "shop@node2");
    }

    @ParameterizedTest
    @CsvSource({"1, shop@node1, ''", "2, '', shop@node2"})
    void aDrainBeforeACutLeavesOneCopyServing(int typedOn, String atNode1, String atNode2) {
        fleet = fleetOf(2);
        up(1, "shop", IN_TURN);
        Database standby = up(2, "shop", IN_TURN);
        standby.runs = false;
        fleet.settle();
        node(typedOn).drain(node(1), false);
        fleet.settle();

        fleet.cutOff(node(1));
        standby.runs = true;

        assertThat(writes()).containsExactly(atNode1, atNode2);
    }

    @Test
    void aSingleDatabaseServesAloneThroughARestartOfOutriderAndHalfAMinuteAfterABoot() {
        fleet = fleetOf(2);
        Database shop = up(1, "shop", SINGLE);
        node(2).powerOff();
        node(1).startOutrider();
        assertThat(node(1).write(5432)).containsExactly(shop);

        node(1).powerOff();
        node(1).powerOn();
        assertThat(writes()).containsOnly("");
        fleet.pass(Duration.ofSeconds(30));
        assertThat(writes()).containsExactly("shop@node1", "");
        assertThat(node(1).causes())
                .extracting(Cause::title)
                .containsExactly("db is served by the copy that this node last knew as active");

        node(1).startOutrider();
        assertThat(node(1).write(5432)).containsExactly(shop);
    }

    @Test
    void twoNodesThatBootTogetherOutvoteAThirdThatIsCutOffAndTheTwoCopiesAreAnError() {
        up(1, "shop", SINGLE);
        node(1).powerOff();
        node(2).powerOff();
        up(3, "shop", SINGLE);
        node(3).forget("db");
        fleet.cutOff(node(3));
        node(1).powerOn();
        node(2).powerOn();
        assertThat(writes()).containsExactly("shop@node1", "shop@node1", "shop@node3");

        fleet.mend();
        assertThat(writes()).containsOnly("shop@node3");
        assertThat(fleet.hosts).allMatch(host -> host.reports(CauseKind.TWO_COPIES));
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void noStepOfADrainOrASwitchBackHasTwoWriters(long seed) {
        fleet = new DatabaseFleet(
                3,
                seed,
                HolderFault.NONE,
                all -> assertThat(all.hosts.stream()
                                .flatMap(host ->
                                        Stream.of(5432, Database.SITE).flatMap(door -> host.write(door).stream()))
                                .distinct())
                        .hasSizeLessThan(2));
        Database first = up(1, "shop", IN_TURN);
        first.hasSite = true;
        up(2, "shop", IN_TURN).hasSite = true;
        fleet.settle();

        fleet.drain(node(1), false);
        assertThat(writes()).containsOnly("shop@node2");
        fleet.mend();
        assertThat(writes()).containsOnly("shop@node1");
        first.runs = false;
        assertThat(writes()).containsOnly("shop@node2");
        first.runs = true;
        assertThat(writes(Database.SITE)).containsOnly("shop@node1");
    }

    @Test
    void aCopysPortStaysClosedForAsLongAsItsSite() {
        up(1, "shop", IN_TURN).hasSite = true;
        up(2, "shop", IN_TURN).hasSite = true;
        fleet.settle();

        fleet.drain(node(1), false);
        fleet.rounds(100);
        fleet.now = fleet.now.plusSeconds(2);
        fleet.rounds(100);

        assertThat(node(3).write(5432)).isEmpty();
    }

    @Test
    void aFailoverFromAStoppedCopyHasNoPause() {
        Database first = up(1, "shop", IN_TURN);
        Database second = up(2, "shop", IN_TURN);

        first.runs = false;
        fleet.rounds(100);

        assertThat(node(3).write(5432)).containsExactly(second);
    }

    @Test
    void aLoneNodeUpdatesItsDatabaseAndStartsAnotherAtOnce() {
        Database shop = up(1, "shop", SINGLE);
        node(2).powerOff();
        node(3).powerOff();

        fleet.down(shop);
        up(1, "shop", SINGLE);
        up(1, "blog", SINGLE, "5433:5432");

        assertThat(writes()).startsWith("shop@node1");
        assertThat(writes(5433)).startsWith("blog@node1");
    }

    @Test
    void aRefusedCopyStaysRefusedWhenItIsRecreatedAndItsNameIsDownUntilItIsForgotten() {
        List.of(up(1, "shop", SINGLE), up(2, "shop", SINGLE)).forEach(fleet::down);
        up(2, "shop", SINGLE);

        assertThat(writes()).containsOnly("");
        assertThat(node(3).causes())
                .anyMatch(cause -> cause.down().contains("db") && cause.next().contains("'outrider forget db'"));

        node(3).forget("db");
        assertThat(writes()).containsOnly("shop@node2");
    }

    @ParameterizedTest
    @CsvSource({"single, 0", "single, 60", "one-at-a-time, 0"})
    void aDatabaseAndItsSiteMoveThereAndBackByTheManualsSteps(String word, int minutesOfCopying) {
        Database shop = up(1, "shop", word);
        shop.hasSite = true;

        for (int target : List.of(2, 1, 2, 3, 1)) {
            Database created = create(target, word);
            fleet.down(shop);
            fleet.pass(Duration.ofMinutes(minutesOfCopying));
            created.start();
            shop = created;

            assertThat(writes()).isEqualTo(writes(Database.SITE)).containsOnly("shop@node" + target);
        }
    }

    @Test
    void aRefusedCopyStaysRefusedIfItIsCreatedAnewBeforeTheHolderIsRemoved() {
        Database shop = up(1, "shop", SINGLE);
        fleet.down(up(2, "shop", SINGLE));
        Database created = create(2, SINGLE);
        fleet.pass(Duration.ofHours(1));

        fleet.down(shop);
        fleet.settle();
        created.start();

        assertThat(writes()).containsOnly("");
    }

    @Test
    void aCopyThatWasRemovedLongAgoDoesNotHinderAMoveToItsNode() {
        Database shop = up(1, "shop", SINGLE);
        fleet.down(up(2, "shop", SINGLE));
        fleet.pass(Duration.ofMinutes(11));

        fleet.down(shop);
        up(2, "shop", SINGLE);

        assertThat(writes()).containsOnly("shop@node2");
    }

    @Test
    void copiesThatBeganDuringAPartitionAreAnErrorAtEveryNodeUntilOneIsRemoved() {
        fleet.settle();
        fleet.cutOff(node(1));
        up(1, "shop", SINGLE);
        Database other = up(2, "shop", SINGLE);
        assertThat(writes()).containsExactly("shop@node1", "shop@node2", "shop@node2");

        fleet.mend();
        assertThat(writes()).containsOnly("shop@node1");
        assertThat(fleet.hosts).allMatch(host -> host.reports(CauseKind.TWO_COPIES));

        fleet.down(other);
        fleet.settle();
        assertThat(fleet.hosts).allMatch(host -> host.causes().isEmpty());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void copiesThatBeganDuringAPartitionAreAnErrorAlsoIfARebootMendsTheLink(boolean startsLate) {
        fleet.settle();
        fleet.cutOff(node(2));
        up(1, "shop", SINGLE);
        Database other = up(2, "shop", SINGLE);

        node(2).powerOff();
        other.runs = !startsLate;
        fleet.mend();
        other.runs = true;

        assertThat(writes()).containsOnly("shop@node1");
        assertThat(fleet.hosts).allMatch(host -> host.reports(CauseKind.TWO_COPIES));
    }

    @Test
    void aReplacedCopyThatWasServedAloneIsAnErrorAlsoIfARebootMendsTheLink() {
        fleet = fleetOf(2);
        up(1, "shop", SINGLE);
        node(1).powerOff();
        up(2, "shop", SINGLE);
        node(2).forget("db");
        fleet.cutOff(node(1));
        node(1).powerOn();
        fleet.pass(Duration.ofSeconds(30));
        assertThat(writes()).containsExactly("shop@node1", "shop@node2");

        node(1).powerOff();
        fleet.mend();

        assertThat(writes()).containsOnly("shop@node2");
        assertThat(fleet.hosts).allMatch(host -> host.reports(CauseKind.TWO_COPIES));
    }

    @Test
    void aRefusedCopyThatIsRecreatedWithoutTheLabelStaysRefused() {
        List.of(up(1, "shop", SINGLE), up(2, "shop", SINGLE)).forEach(fleet::down);

        up(2, "shop", "pool");

        assertThat(writes()).containsOnly("");
    }

    @Test
    void aRefusedCopyStaysRefusedIfItsUpdateBeginsAndEndsBeforeTheHoldersDoes() {
        Database shop = up(1, "shop", SINGLE);
        fleet.down(up(2, "shop", SINGLE));
        fleet.pass(Duration.ofMinutes(5));
        fleet.down(shop);
        fleet.pass(Duration.ofHours(1));

        up(2, "shop", SINGLE);
        assertThat(writes()).containsOnly("");
        up(1, "shop", SINGLE);
        assertThat(writes()).containsOnly("shop@node1");
    }

    @Test
    void aRefusedCopyThatGetsAnotherPortBeforeTheHolderDoesIsRefusedThereToo() {
        Database shop = up(1, "shop", SINGLE);
        fleet.down(up(2, "shop", SINGLE));

        up(2, "shop", SINGLE, "5432,9187");
        assertThat(writes(9187)).containsOnly("");
        fleet.down(shop);
        up(1, "shop", SINGLE, "5432,9187");
        assertThat(writes(9187)).containsOnly("shop@node1");
    }

    @Test
    void aLoneNodeThatHasBootedUpdatesAndRenamesItsDatabaseAndItsSite() {
        fleet = fleetOf(2);
        Database shop = up(1, "shop", SINGLE);
        shop.hasSite = true;
        fleet.settle();
        fleet.hosts.forEach(DatabaseHost::powerOff);
        node(1).powerOn();
        fleet.down(shop);

        up(1, "store", SINGLE).hasSite = true;
        fleet.pass(Duration.ofSeconds(30));

        assertThat(writes()).startsWith("store@node1");
        assertThat(writes(Database.SITE)).startsWith("store@node1");
    }

    @Test
    void anotherProjectOnTheHoldersNodeGetsNoClientOfItsSite() {
        Database empty = up(1, "shop2", SINGLE, "5433:5432");
        Database shop = up(1, "shop", SINGLE);
        shop.hasSite = true;
        fleet.settle();

        empty.hasSite = true;
        assertThat(writes(Database.SITE)).containsOnly("shop@node1");
        shop.runs = false;
        assertThat(writes(Database.SITE)).containsOnly("");
        fleet.down(shop);
        assertThat(writes(Database.SITE)).containsOnly("");

        node(2).forget("shop.example.org");
        assertThat(writes(Database.SITE)).containsOnly("shop2@node1");
    }

    @Test
    void withoutARecordTheCopyWithTheLabelComesFirst() {
        up(1, "shop", "pool", "").hasSite = true;
        up(2, "shop", SINGLE).hasSite = true;

        assertThat(writes(Database.SITE)).containsOnly("shop@node2");
    }

    @ParameterizedTest
    @CsvSource({"1, false", "2, false", "2, true"})
    void theCopyOfAPoolThatGetsTheLabelTakesItsPortAndItsSiteForGood(int labelled, boolean whileItsHostIsOff) {
        List<Database> pool = List.of(up(1, "shop", "pool"), up(2, "shop", "pool"));
        pool.forEach(copy -> copy.hasSite = true);
        fleet.settle();
        if (whileItsHostIsOff) {
            node(labelled).powerOff();
        }
        pool.get(labelled - 1).copies = SINGLE;
        node(labelled).powerOn();
        assertThat(writes()).isEqualTo(writes(Database.SITE)).containsOnly("shop@node" + labelled);

        pool.forEach(copy -> copy.copies = SINGLE);
        fleet.hosts.forEach(DatabaseHost::powerOff);
        fleet.hosts.forEach(DatabaseHost::powerOn);
        assertThat(writes()).isEqualTo(writes(Database.SITE)).containsOnly("shop@node" + labelled);
    }

    @Test
    void aHolderThatLosesItsLabelKeepsItsClientsFromARefusedCopy() {
        Database shop = up(1, "shop", SINGLE);
        up(2, "shop", SINGLE);
        shop.copies = "pool";

        assertThat(writes()).containsOnly("shop@node1");
    }

    @Test
    void theTurnDoesNotPassToANodeWhoseOutriderIsOff() {
        Database first = up(1, "shop", IN_TURN);
        up(2, "shop", IN_TURN);
        node(2).outrider = Optional.empty();
        fleet.settle();

        first.runs = false;
        assertThat(writes()).containsOnly("");
        first.runs = true;
        assertThat(writes()).containsOnly("shop@node1");
    }

    @Test
    void aNodeWithoutPeersServesItsSingleDatabaseFromItsBoot() {
        fleet = fleetOf(1);
        Database shop = up(1, "shop", SINGLE);
        node(1).powerOff();

        node(1).bootWithoutOutrider();
        assertThat(node(1).write(5432)).containsExactly(shop);
        node(1).startOutrider();
        assertThat(node(1).write(5432)).containsExactly(shop);
    }

    @Test
    void theFirstCopyHasItsClientsAgainAfterANightInWhichItStartedLast() {
        Database first = up(2, "shop", IN_TURN);
        up(1, "shop", IN_TURN);
        first.runs = false;
        fleet.settle();
        fleet.hosts.forEach(DatabaseHost::powerOff);
        fleet.pass(Duration.ofHours(8));

        fleet.hosts.forEach(DatabaseHost::powerOn);
        fleet.pass(Duration.ofHours(1));
        first.runs = true;

        assertThat(writes()).containsOnly("shop@node2");
    }

    @Test
    void allPortsOfAContainerChangeTheirTurnTogether() {
        Database first = up(1, "shop", IN_TURN, "5432,9187");
        up(2, "shop", IN_TURN, "5432,9187");

        first.closed = Set.of(5432);

        assertThat(writes(9187)).containsOnly("shop@node2");
    }

    @ParameterizedTest
    @ValueSource(strings = {SINGLE, IN_TURN, "pool"})
    void aCrashedHolderKeepsItsPortUntilItIsForgotten(String word) {
        up(1, "shop", word).runs = false;
        up(2, "blog", word);
        fleet.pass(Duration.ofDays(40));

        assertThat(writes()).containsOnly("");
        assertThat(node(3).causes())
                .anyMatch(cause -> cause.title().equals("db is down"))
                .anyMatch(cause -> cause.why().contains("'outrider forget db'"));

        node(3).forget("db");
        assertThat(writes()).containsOnly("blog@node2");
    }

    @ParameterizedTest
    @ValueSource(strings = {SINGLE, IN_TURN, "pool"})
    void aRemovedHoldersPortLeadsNowhereUntilANewContainerTakesOverForGood(String word) {
        Database shop = up(1, "shop", word);
        up(2, "blog", word);
        fleet.down(shop);
        fleet.settle();
        fleet.reuseAddressOf(shop);
        assertThat(writes()).containsOnly("");
        fleet.pass(Duration.ofDays(1));
        assertThat(writes()).containsOnly("");

        up(3, "store", word);
        fleet.pass(Duration.ofDays(1));
        node(3).loseState();

        assertThat(writes()).containsOnly("store@node3");
    }

    @Test
    void aProjectThatIsRenamedBetweenTwoListsOfDockerTakesOver() {
        fleet.down(up(1, "shop", SINGLE));
        fleet.up(node(1), "store", SINGLE);

        assertThat(writes()).containsOnly("store@node1");
    }

    @Test
    void aSingleDatabaseServesThroughADrainAndItsOldCopyIsRefusedAndNamed() {
        up(1, "shop", SINGLE);
        fleet.drain(node(1), true);
        assertThat(writes()).containsOnly("shop@node1");

        node(1).powerOff();
        up(2, "shop", SINGLE);
        assertThat(writes()).containsOnly("");
        node(3).forget("db");
        fleet.settle();
        node(1).powerOn();

        assertThat(writes()).containsOnly("shop@node2");
        assertThat(node(1).causes())
                .extracting(Cause::title)
                .containsExactly("a second copy of db on node1 is denied traffic");
    }

    @Test
    void forgettingChoosesNeitherOfTwoSingleCopiesAndLeavesARunningHolderAlone() {
        up(1, "shop", SINGLE);
        Database stray = up(2, "shop", SINGLE);
        up(3, "shop", SINGLE);
        node(3).forget("db");
        assertThat(writes()).containsOnly("shop@node1");

        node(1).powerOff();
        fleet.settle();
        node(3).forget("db");
        assertThat(writes()).containsOnly("");

        fleet.down(stray);
        assertThat(writes()).containsExactly("", "shop@node3", "shop@node3");
    }

    @Test
    void aRestoredNodeKeepsItsPortUntilItsContainerIsBack() {
        Database shop = up(1, "shop", SINGLE);
        DatabaseHost restored = node(1);
        FleetRouteClaims claims = FleetRouteClaims.of(
                restored.name, Optional.empty(), restored.decided().report().containers());
        GoneNote awaited = GoneNote.notRestored(RouteClaimKey.of(claims.all().getFirst()), fleet.now);
        fleet.down(shop);
        restored.saved = new SavedRouting(
                SavedRouting.NONE.routes(),
                SavedRouting.NONE.containers(),
                SavedRouting.NONE.owners(),
                new GoneNotes(Map.of(restored.name, List.of(awaited)), List.of()),
                SavedRouting.NONE.labels(),
                StoredHolders.UNSAVED);
        restored.startOutrider();

        up(2, "blog", SINGLE);
        assertThat(writes()).containsOnly("");

        up(1, "shop", SINGLE);
        assertThat(writes()).containsOnly("shop@node1");
    }

    @Test
    void aOneOffContainerDoesNotTakeOver() {
        fleet.down(up(1, "shop", SINGLE));
        fleet.settle();

        fleet.up(node(2), "shop", SINGLE).oneOff = true;

        assertThat(writes()).containsOnly("");
    }

    /** HAProxy would lead shop's port to the servers of the service with shop's name until it is reloaded. */
    @Test
    void aServiceDoesNotTakeTheNameOfOneThatHasEnded() {
        Database shop = up(1, "shop", SINGLE);
        up(2, "blog", SINGLE, "5433:5432");

        fleet.down(shop);
        fleet.pass(Duration.ofDays(1));

        assertThat(node(3).decided().running().registry().services()).containsOnlyKeys(new ServiceName("blog-db"));
    }

    @Test
    void anUpgradedNodeThatHasHeardNoPeerDisplacesNoHolder() {
        up(1, "blog", "pool", "5433:5432");
        fleet.cutOff(node(1));
        up(2, "shop", SINGLE);
        node(1).saved = HostOutrider.withoutHolders(node(1).saved);
        node(1).startOutrider();
        up(1, "shop", SINGLE);

        fleet.mend();

        assertThat(writes()).containsOnly("shop@node2");
        assertThat(fleet.hosts).allMatch(host -> host.reports(CauseKind.TWO_COPIES));
    }

    @Test
    void stateWithoutHoldersServesTheOlderProjectBeforeAnyPeerAnswers() {
        Database shop = up(2, "shop", IN_TURN);
        up(1, "blog", IN_TURN);

        for (DatabaseHost host : fleet.hosts) {
            host.saved = HostOutrider.withoutHolders(host.saved);
            host.startOutrider();
            assertThat(host.write(5432)).containsExactly(shop);
        }

        assertThat(writes()).containsOnly("shop@node2");
    }
}
