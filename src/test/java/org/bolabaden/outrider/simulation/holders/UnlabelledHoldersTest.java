package org.bolabaden.outrider.simulation.holders;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.holders.FleetView;
import org.bolabaden.outrider.features.fleet.holders.HolderReport;
import org.bolabaden.outrider.features.fleet.holders.PeerHolderReports;
import org.bolabaden.outrider.features.fleet.holders.StoredHolders;
import org.bolabaden.outrider.features.fleet.reports.ConfiguredNodes;
import org.bolabaden.outrider.features.fleet.reports.LocalRoutingReport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Who takes the writes of each node's client, if no label says what the copies are. */
@Tag("slow")
class UnlabelledHoldersTest {
    private static final String NONE = "";

    private final DatabaseFleet fleet = new DatabaseFleet(3, 1, HolderFault.NONE, _ -> {});

    private DatabaseHost node(int number) {
        return fleet.hosts.get(number - 1);
    }

    private Database up(int node, String project) {
        fleet.settle();
        Database container = fleet.up(node(node), project, Database.UNLABELLED);
        container.ports = "5432";
        container.hasSite = true;
        fleet.settle();
        return container;
    }

    private void down(Database container) {
        fleet.down(container);
        fleet.pass(Duration.ofSeconds(1));
    }

    /** Returns who takes the writes of each node at the port, and at the site. */
    private List<String> writes() {
        fleet.settle();
        return Stream.of(5432, Database.SITE)
                .flatMap(port -> fleet.hosts.stream()
                        .map(host -> host.write(port).stream()
                                .map(Database::toString)
                                .sorted()
                                .collect(Collectors.joining(" and "))))
                .toList();
    }

    private void forget(int node) {
        node(node).forget("db");
        fleet.settle();
    }

    @Test
    void aSecondCopyGetsNoWriteAlsoWhileTheFirstIsStoppedAndEveryNodeNamesBothWaysOut() {
        Database first = up(1, "shop");
        up(2, "shop");

        assertThat(writes()).containsOnly("shop@node1");
        assertThat(fleet.hosts)
                .allSatisfy(host -> assertThat(host.causes())
                        .isNotEmpty()
                        .allSatisfy(cause ->
                                assertThat(cause.why()).contains("outrider.copies=pool", "'outrider forget ")));
        first.runs = false;
        assertThat(writes()).containsOnly(NONE);
    }

    /** Returns the nodes that wake their peers because of the change. */
    private List<DatabaseHost> withNewsAfter(Runnable change) {
        Map<DatabaseHost, LocalRoutingReport> before = fleet.hosts.stream()
                .collect(Collectors.toMap(host -> host, host -> host.decided().report()));
        change.run();
        return fleet.hosts.stream()
                .filter(host ->
                        host.decided().report().isNewsAfter(Objects.requireNonNull(before.get(host)), host.name))
                .toList();
    }

    @Test
    void aNewHolderIsAnnouncedByItsOwnNodeAloneAndItsEndByAll() {
        up(1, "shop");

        assertThat(withNewsAfter(() -> {
                    Database blog = fleet.up(node(2), "blog", Database.UNLABELLED);
                    blog.service = "blog";
                    blog.ports = "9187";
                    fleet.settle();
                }))
                .containsExactly(node(2));

        node(1).powerOff();
        fleet.pass(Duration.ofMinutes(1));
        LocalRoutingReport before = node(3).decided().report();
        forget(2);
        assertThat(node(3).decided().report().isNewsAfter(before, node(3).name)).isTrue();
    }

    private boolean isConfirmedAtABoot(DatabaseHost host, DatabaseHost... answering) {
        ConfiguredNodes nodes = ConfiguredNodes.of(host.files);
        Map<NodeName, Optional<HolderReport>> reports = Stream.of(answering)
                .collect(Collectors.toMap(
                        peer -> peer.name,
                        peer -> Optional.of(peer.decided().report().holders())));
        PeerHolderReports heard = new PeerHolderReports(reports, reports.keySet(), Set.of());
        return host.saved
                .holders()
                .isConfirmedIn(
                        new FleetView(nodes.self(), nodes.peers(), nodes.addresses(), heard, Map.of(), false, true));
    }

    @Test
    void aBootIsConfirmedByAPeerUntilTheHolderIsGivenUp() {
        up(1, "shop");
        node(1).powerOff();
        fleet.pass(Duration.ofMinutes(1));

        assertThat(isConfirmedAtABoot(node(1))).isFalse();
        assertThat(isConfirmedAtABoot(node(1), node(2))).isTrue();
        forget(2);
        assertThat(isConfirmedAtABoot(node(1), node(2), node(3))).isFalse();
    }

    @Test
    void onlyANewPlaceMayBeToldBeforeItIsSaved() {
        fleet.settle();
        StoredHolders none = node(1).saved.holders();
        Database first = up(1, "shop");
        StoredHolders held = node(1).saved.holders();
        down(first);

        assertThat(held).isNotEqualTo(none);
        assertThat(held.onlyAddsPlacesTo(none)).isTrue();
        assertThat(none.onlyAddsPlacesTo(held)).isFalse();
        assertThat(node(1).saved.holders().onlyAddsPlacesTo(held)).isFalse();
    }

    @Test
    void theCopiesShareOnceEachSaysPool() {
        Database first = up(1, "shop");
        Database second = up(2, "shop");

        second.copies = "pool";
        assertThat(writes()).containsOnly("shop@node1");
        first.copies = "pool";
        assertThat(writes()).contains("shop@node1", "shop@node2");
    }

    @Test
    void anUpdateAndARenameKeepTheClients() {
        down(up(1, "shop"));
        Database updated = up(1, "shop");
        assertThat(writes()).containsOnly("shop@node1");

        down(updated);
        up(1, "store");
        assertThat(writes()).containsOnly("store@node1");
    }

    @Test
    void aMoveThereAndBackNeedsNoCommand() {
        Database container = up(1, "shop");
        for (int target : List.of(2, 1)) {

            down(container);

            container = up(target, "shop");

            assertThat(writes()).containsOnly("shop@node" + target);
        }
    }

    @Test
    void theReplicasOfOneProjectShareTheClients() {
        Database first = up(1, "shop");
        Database second = fleet.up(node(1), "shop", Database.UNLABELLED);
        second.replica = 2;
        second.ports = "5432";
        second.hasSite = true;

        assertThat(writes()).containsOnly("shop@node1 and shop@node1");
        assertThat(node(2).causes()).isEmpty();
        down(first);
        assertThat(writes()).containsOnly("shop@node1");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aProjectThatRanBesideTheHolderInheritsOnlyByForget(int node) {
        Database holder = up(1, "shop");
        down(up(node, "copy"));
        Database updated = up(node, "copy");
        down(holder);
        updated.runs = false;
        fleet.settle();
        fleet.hosts.forEach(DatabaseHost::startOutrider);
        updated.runs = true;
        fleet.pass(Duration.ofHours(1));
        assertThat(writes()).containsOnly(NONE);

        node(3).forget("5432");
        node(3).forget("shop.example.org");
        assertThat(writes()).containsOnly(updated.toString());
    }

    @Test
    void aProjectWithoutTheLabelDoesNotJoinAPoolOnItsNode() {
        Database blue = up(1, "blue");
        blue.copies = "pool";
        Database green = up(1, "green");
        assertThat(node(2).write(Database.SITE)).containsExactly(blue);

        green.copies = "pool";
        fleet.settle();
        assertThat(node(2).write(Database.SITE)).containsExactlyInAnyOrder(blue, green);
    }

    @Test
    void theLastRunningCopyOfAPoolKeepsItsClientsWhenItLosesItsLabel() {
        Database first = up(1, "shop");
        first.copies = "pool";
        Database second = fleet.up(node(2), "shop", "pool");
        second.ports = "5432";
        second.hasSite = true;
        fleet.settle();
        first.runs = false;
        fleet.settle();

        second.copies = Database.UNLABELLED;

        assertThat(writes()).containsOnly("shop@node2");
    }

    @Test
    void afterAPowerCutTwoOfThreeNodesServeWithoutWaiting() {
        Database shop = up(1, "shop");
        fleet.hosts.forEach(DatabaseHost::powerOff);
        node(1).powerOn();
        assertThat(writes()).containsOnly(NONE);

        node(2).powerOn();
        fleet.settle();

        assertThat(List.of(node(1), node(2)))
                .allSatisfy(host -> assertThat(host.write(Database.SITE)).containsExactly(shop));
    }
}
