package org.bolabaden.outrider.features.distribution.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.bolabaden.outrider.cli.edit.NodeEntriesYamlEditor;
import org.bolabaden.outrider.cli.edit.RegistryEdit;
import org.bolabaden.outrider.core.config.yaml.ConfigurationException;
import org.bolabaden.outrider.features.distribution.replication.ListedFleet.Planted;
import org.bolabaden.outrider.features.fleet.peers.PeerAdmission;
import org.bolabaden.outrider.features.fleet.peers.PeerRequestSender;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What becomes of single edits of the node list, in a fleet with {@code method: peers}. */
class NodeListEditsTest {
    private static final String SHOP =
            "http:\n  shop.example.org: {backends: ['node1:80']}\n  blog.example.org: {backends: ['node1:81']}\n";
    private static final String WIKI = "  wiki.example.org: {backends: ['node1:82']}\n";

    @TempDir(factory = InMemory.class)
    Path directory;

    private ListedFleet fleet;

    private void fleetOf(int count, Planted... faults) throws IOException, InterruptedException {
        fleet = new ListedFleet(directory, count, faults);
    }

    private void save(int node, String text) throws IOException, InterruptedException {
        fleet.node(node).save(text);
        fleet.settle();
    }

    private void erase(int on, int node) throws IOException, ConfigurationException, InterruptedException {
        RegistryEdit edit = new RegistryEdit(fleet.node(on).files);
        edit.change(
                (_, text) -> new NodeEntriesYamlEditor("node" + node, Optional.of("10.8.0." + node)).erasedFrom(text));
        edit.write();
        fleet.node(on).reload(false);
        fleet.settle();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "3 | 1 | (?s)  node2.* | '' | it lacks 2 of 3 nodes (node2, node3)",
                "2 | 1 | (?s)  node2.* | '' | it lacks 1 of 2 nodes (node2)",
                "3 | 3 | (?s)  node3.* | '' | it lacks this node, node3",
                "3 | 1 | 0.2} | 0.22} | it gives node2 the address 10.8.0.22, but that node has 10.8.0.2 instead",
                "3 | 1 | 0.1} | 0.11} | it gives node1 the address 10.8.0.11, but that node has 10.8.0.1 instead",
                "3 | 1 | address: 10.8.0.2 | '' | it removes the address 10.8.0.2 from node2"
            })
    void anAccidentIsHeldAndReachesNoOtherNode(int nodes, int on, String pattern, String replacement, String why)
            throws Exception {
        fleetOf(nodes);
        save(on, fleet.whole.replaceFirst(pattern, replacement));
        assertThat(fleet.node(on).held()).contains(why);

        fleet.node(on).start();
        fleet.settle();

        assertThat(fleet.node(on).held()).contains(why);
        fleet.assertWhole();
    }

    @Test
    void aHeldAddressTakesEffectOnceTheNodeCallsFromIt() throws Exception {
        fleetOf(3);
        save(1, fleet.whole.replace("0.2}", "0.22}"));

        fleet.node(2).address = "10.8.0.22";
        fleet.node(2).start();
        fleet.settle();

        fleet.assertWhole();
    }

    @Test
    void aNodeThatHasMovedIsNamedAndBringsItsNewAddressToTheOthers() throws Exception {
        fleetOf(3);
        fleet.node(2).address = "10.8.0.22";
        fleet.node(2).start();
        fleet.settle();
        assertThat(fleet.node(1).causes()).containsExactly("node2 is not at its address in services.yaml");

        save(2, fleet.whole.replace("0.2}", "0.22}"));

        fleet.assertWhole();
    }

    @Test
    void aNodeThatCalledFromASecondAddressHasNotMovedWhenItDies() throws Exception {
        fleetOf(3);
        fleet.node(2).callsFrom = Optional.of("192.168.0.2");
        fleet.settle();

        fleet.node(2).kill();

        for (int round = 0; round < 10; round++) {
            fleet.rounds(1);
            assertThat(fleet.node(1).causes()).isEmpty();
        }
    }

    @Test
    void aNodeThatWasMadeToDropItselfCanCorrectThat() throws Exception {
        fleetOf(3);
        fleet.node(2).save(fleet.without(2, 3));
        fleet.node(2).reload(true);
        fleet.settle();
        assertThat(fleet.node(1).list()).containsOnlyKeys("node1");

        save(2, fleet.whole);

        fleet.assertWhole();
    }

    @Test
    void aNodeThatIsRemovedWhileItRunsHasMinutesToBeUninstalled() throws Exception {
        fleetOf(2);
        erase(1, 2);
        fleet.settle();

        assertThat(fleet.node(1).causes()).isEmpty();
        assertThat(fleet.node(1).eventNames()).doesNotContain("removed_node_calls");

        fleet.rounds(150);

        assertThat(fleet.node(1).causes()).containsExactly("the removed node node2 still runs");
        assertThat(fleet.node(1).eventNames()).containsOnlyOnce("removed_node_calls");
    }

    @Test
    void aRemovedNodeLearnsItGetsNothingAndIsBackOnceItIsListedAgain() throws Exception {
        fleetOf(2);
        ListedNode removed = fleet.node(2);
        removed.kill();
        erase(1, 2);
        assertThat(fleet.node(1).membership().closedAddresses()).containsExactly("10.8.0.2");
        fleet.node(1).start();
        fleet.heal();
        fleet.settle();

        assertThat(removed.causes()).containsExactly("this node was removed from the fleet");
        assertThat(removed.text()).isEqualTo(fleet.whole);
        assertThat(fleet.node(1).causes()).containsExactly("the removed node node2 still runs");
        assertThat(fleet.node(1).eventNames()).containsOnlyOnce("removed_node_calls");
        assertThat(fleet.node(1).membership().closedAddresses()).isEmpty();
        removed.start();
        assertThat(removed.membership().isRemoved())
                .as("before it has asked a peer")
                .isTrue();

        save(1, fleet.whole + "# node2 is back\n");

        fleet.assertWhole();
        assertThat(removed.eventNames()).containsSubsequence("node_removed", "node_readmitted");
    }

    @ParameterizedTest
    @CsvSource({"false", "true"})
    void noEditOnARemovedNodeBringsItBack(boolean believed) throws Exception {
        fleetOf(3, believed ? new Planted[] {Planted.REMOVED_NODES_ARE_BELIEVED} : new Planted[0]);
        save(1, fleet.without(3));

        for (int edit = 0; edit < 3; edit++) {
            save(3, fleet.whole + "# edit " + edit + "\n");
        }

        assertThat(fleet.node(1).lists(fleet.node(3))).isEqualTo(believed);
    }

    @Test
    void aCallerWithoutANameIsKnownByItsAddressAndAnUnlistedNodeGetsNoRegistry() throws Exception {
        fleetOf(3);
        erase(1, 3);

        assertThat(fleet.node(2).membership().admit(PeerRequestSender.read(null, "10.8.0.3")))
                .isEqualTo(PeerAdmission.REMOVED);
        assertThat(fleet.node(2).membership().admit(PeerRequestSender.read(null, "192.0.2.1")))
                .isEqualTo(PeerAdmission.UNLISTED);
        assertThat(fleet.node(2).membership().admit(PeerRequestSender.read("node9 9180 - serving", "10.8.0.9")))
                .isEqualTo(PeerAdmission.UNLISTED);
    }

    @Test
    void theOldMachineOfANodeThatWasRestoredElsewhereIsOut() throws Exception {
        fleetOf(3);
        fleet.node(2).address = "10.8.0.22";
        fleet.node(2).start();
        save(2, fleet.whole.replace("0.2}", "0.22}"));

        assertThat(fleet.node(1).membership().admit(PeerRequestSender.read("node2 9180 - serving", "10.8.0.2")))
                .isEqualTo(PeerAdmission.REMOVED);
        assertThat(fleet.node(1).membership().admit(PeerRequestSender.read("node2 9180 - serving", "10.8.0.22")))
                .isEqualTo(PeerAdmission.LISTED);
    }

    @Test
    void theAddressOfARemovedNodeThatNeverReturnsOpensAfterThirtyDays() throws Exception {
        fleetOf(3);
        fleet.node(3).kill();
        erase(1, 3);

        fleet.pass(Duration.ofDays(29));
        assertThat(fleet.node(2).membership().closedAddresses()).containsExactly("10.8.0.3");
        fleet.pass(Duration.ofDays(1));
        assertThat(fleet.node(2).membership().closedAddresses()).isEmpty();
    }

    @Test
    void anOldFileThatLacksAServiceIsHeld() throws Exception {
        fleetOf(2);
        save(1, fleet.whole + SHOP);
        save(1, fleet.whole + SHOP + WIKI);
        fleet.pass(Duration.ofHours(1));

        save(2, fleet.whole + SHOP);

        assertThat(fleet.node(2).held())
                .contains("these files match an earlier version, and they lack the service wiki.example.org");
        assertThat(fleet.nodes).allMatch(node -> node.inForce().services().size() == 3);
    }

    @Test
    void anEditThatIsUndoneAtOnceIsUndoneEverywhereWithAWarning() throws Exception {
        fleetOf(2);
        save(1, fleet.whole + SHOP);
        save(1, fleet.whole + SHOP + WIKI);

        save(2, fleet.whole + SHOP);

        assertThat(fleet.nodes)
                .allMatch(node -> node.inForce().services().size() == 2
                        && node.eventNames().contains("registry_reverted"));
    }

    @Test
    void anOldFileDoesNotBringBackANodeThatACommandHasRemoved() throws Exception {
        fleetOf(3);
        erase(1, 3);

        save(2, fleet.whole);

        assertThat(fleet.node(2).held().orElseThrow())
                .contains("would undo what an 'outrider node' command has changed");
        assertThat(fleet.node(3).membership().isRemoved()).isTrue();
    }

    @Test
    void aNodeThatIsRestoredWithOldFilesAndNoStateCatchesUp() throws Exception {
        fleetOf(3);
        save(1, fleet.whole + SHOP);

        fleet.node(3).loseState();
        fleet.node(3).save(fleet.without(2));
        fleet.heal();
        fleet.settle();

        assertThat(fleet.node(3).text()).isEqualTo(fleet.whole + SHOP);
        fleet.assertWhole();
    }

    @Test
    void theRightListBeatsMoreEditsThatHaveDroppedALivingNodeMeanwhile() throws Exception {
        fleetOf(3);
        fleet.isolate(fleet.node(2));
        save(2, fleet.without(3));
        save(2, fleet.without(3) + "# more\n");
        save(1, fleet.whole + "# right\n");

        fleet.heal();
        fleet.settle();

        fleet.assertWhole();
    }

    @Test
    void aRemovalByCommandOutlastsMoreEditsOnANodeThatWasCutOff() throws Exception {
        fleetOf(3);
        fleet.isolate(fleet.node(2));
        save(2, fleet.whole + "# one\n");
        save(2, fleet.whole + "# two\n");
        erase(1, 3);

        fleet.heal();
        fleet.settle();

        assertThat(fleet.node(2).list()).containsOnlyKeys("node1", "node2");
        assertThat(fleet.node(3).membership().isRemoved()).isTrue();
    }
}
