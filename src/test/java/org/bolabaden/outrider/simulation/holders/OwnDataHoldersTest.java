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
import org.bolabaden.outrider.config.registry.values.NodeName;
import org.bolabaden.outrider.fleet.holders.FleetView;
import org.bolabaden.outrider.fleet.holders.HolderReport;
import org.bolabaden.outrider.fleet.holders.PeerHolderReports;
import org.bolabaden.outrider.fleet.holders.StoredHolders;
import org.bolabaden.outrider.fleet.routing.reports.ConfiguredNodes;
import org.bolabaden.outrider.fleet.routing.reports.LocalRoutingReport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Who takes the writes of each node's client, if no label says what the copies are. */
@Tag("slow")
class OwnDataHoldersTest {
    private static final String NONE = "";

    private final DatabaseFleet fleet = new DatabaseFleet(3, 1, HolderFault.NONE, _ -> {});

    private DatabaseHost node(int number) {
        return fleet.hosts.get(number - 1);
    }

    /** Does what {@code docker compose up -d} does, which makes the volume unless it is there. */
    private Database up(int node, String project, String volume) {
        fleet.settle();
        if (!volume.isEmpty()) {
            node(node).createVolume(volume);
        }
        Database container = fleet.up(node(node), project, Database.UNLABELLED);
        container.volume = volume;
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

    private void restartOutriders() {
        fleet.hosts.forEach(DatabaseHost::startOutrider);
    }

    @Test
    void aSecondCopyGetsNoWriteAlsoWhileTheFirstIsStoppedAndEveryNodeNamesTheMount() {
        Database first = up(1, "shop", "shop_data");
        up(2, "shop", "shop_data");

        assertThat(writes()).containsOnly("shop@node1");
        assertThat(fleet.hosts)
                .allSatisfy(host -> assertThat(host.causes())
                        .isNotEmpty()
                        .allSatisfy(cause -> assertThat(cause.why())
                                .contains("the volume shop_data at /data", "outrider.copies=pool")));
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
        up(1, "shop", "shop_data");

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
        up(1, "shop", "shop_data");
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
        Database first = up(1, "shop", "shop_data");
        StoredHolders held = node(1).saved.holders();
        down(first);

        assertThat(held).isNotEqualTo(none);
        assertThat(held.onlyAddsPlacesTo(none)).isTrue();
        assertThat(none.onlyAddsPlacesTo(held)).isFalse();
        assertThat(node(1).saved.holders().onlyAddsPlacesTo(held)).isFalse();
    }

    @Test
    void theCopiesShareOnceEachSaysPool() {
        Database first = up(1, "shop", "shop_cache");
        Database second = up(2, "shop", "shop_cache");

        second.copies = "pool";
        assertThat(writes()).containsOnly("shop@node1");
        first.copies = "pool";
        assertThat(writes()).contains("shop@node1", "shop@node2");
    }

    @Test
    void anUpdateAndARenameKeepTheClients() {
        down(up(1, "shop", "shop_data"));
        Database updated = up(1, "shop", "shop_data");
        assertThat(writes()).containsOnly("shop@node1");

        down(updated);
        up(1, "store", "shop_data");
        assertThat(writes()).containsOnly("store@node1");
    }

    @Test
    void aMoveThereAndBackNeedsNoCommand() {
        Database container = up(1, "shop", "shop_data");
        for (int target : List.of(2, 1)) {
            node(target).createVolume("shop_data");
            down(container);
            node(target).copyInto("shop_data");
            container = up(target, "shop", "shop_data");

            assertThat(writes()).containsOnly("shop@node" + target);
        }
    }

    @Test
    void aVolumeThatAnEarlierMoveHasLeftBehindGetsNoWrite() {
        Database container = up(1, "shop", "shop_data");
        for (int target : List.of(2, 3)) {
            node(target).createVolume("shop_data");
            down(container);
            node(target).copyInto("shop_data");
            container = up(target, "shop", "shop_data");
        }
        down(container);

        up(2, "shop", "shop_data");

        assertThat(writes()).containsOnly(NONE);
    }

    @Test
    void aVolumeOfTheSameNameThatNoOutriderHasSeenComeGetsNoWriteOnAnotherNode() {
        down(up(1, "shop", "shop_data"));

        Database second = fleet.up(node(2), "shop", Database.UNLABELLED);
        second.volume = "shop_data";
        second.ports = "5432";
        second.hasSite = true;

        assertThat(writes()).containsOnly(NONE);
        forget(3);
        assertThat(writes()).containsOnly("shop@node2");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aVolumeThatHasWaitedForItsContainerAndThatNobodyHasFilledGetsNoWrite(int target) {
        down(up(1, "shop", "shop_data"));
        node(1).removeVolume("shop_data");
        node(target).createVolume("shop_data");
        fleet.pass(Duration.ofMinutes(1));

        up(target, "shop", "shop_data");

        assertThat(writes()).containsOnly(NONE);
        forget(3);
        assertThat(writes()).containsOnly("shop@node" + target);
    }

    @Test
    void aRenameWithACopyOfTheVolumeNeedsNoCommand() {
        down(up(1, "shop", "shop_data"));
        node(1).createVolume("store_data");
        node(1).copyInto("store_data");
        up(1, "store", "store_data");

        assertThat(writes()).containsOnly("store@node1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"made anew", "renamed", "moved without its data", "replaced in one step"})
    void anEmptyVolumeGetsNoWriteUntilTheOperatorSaysSo(String how) {
        Database first = up(1, "shop", "shop_data");
        fleet.pass(Duration.ofMinutes(1));
        Database empty = first;
        if (how.equals("replaced in one step")) {
            node(1).createVolume("shop_other");
            first.volume = "shop_other";
        } else {
            down(first);
            node(1).removeVolume("shop_data");
            empty = switch (how) {
                case "made anew" -> up(1, "shop", "shop_data");
                case "renamed" -> up(1, "store", "store_data");
                default -> up(2, "shop", "shop_data");
            };
        }
        assertThat(writes()).containsOnly(NONE);

        restartOutriders();
        down(empty);
        empty.host.containers.add(empty);
        fleet.pass(Duration.ofMinutes(11));
        assertThat(writes()).containsOnly(NONE);
        assertThat(node(3).causes())
                .anySatisfy(cause -> assertThat(cause.title() + cause.why() + cause.next())
                        .contains("lacks its data", "the volume shop_data at /data", "'outrider forget db'"));

        forget(3);
        assertThat(writes()).containsOnly(empty.toString());
        assertThat(node(3).causes()).isEmpty();
    }

    @Test
    void goingBackToTheEarlierVolumeNeedsNoCommand() {
        down(up(1, "shop", "shop_data"));
        down(up(1, "store", "store_data"));
        up(1, "shop", "shop_data");

        assertThat(writes()).containsOnly("shop@node1");
    }
}
