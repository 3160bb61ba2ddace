package org.bolabaden.outrider.endtoend.stories;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.bolabaden.outrider.blackbox.Pki;
import org.bolabaden.outrider.endtoend.rig.ContestedFleet;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.released.Released;
import org.bolabaden.outrider.support.observe.GuardsOrWrites;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A {@link ContestedFleet} boots with today's build on the state of a release, and each name and port has the holder
 * that it had.
 *
 * <p>Only the state can tell who was first: all containers are there from the start, the proxies have no files of the
 * release, and the rivals' node boots before the holders'. The tests ask as clients do, so they hold however the state
 * is read.
 */
@ParameterizedClass
@MethodSource("releases")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@GuardsOrWrites
class ReleasedHoldersIT {
    @TempDir
    static Path directories;

    @Parameter
    Path release;

    private static Fleet fleet;
    private static ContestedFleet nodes;

    static List<Path> releases() {
        return Released.spanningWith("holders");
    }

    @BeforeParameterizedClassInvocation
    static void boot(Path release) throws IOException {
        fleet = Fleet.installed(directories.resolve(release.getFileName()), 4);
        fleet.nodes().forEach(node -> giveState(node, release.resolve("holders/" + node)));
        fleet.nodes().forEach(FleetNode::reboot);
        nodes = new ContestedFleet(fleet);
        nodes.runHolders();
        nodes.runRivals();
        nodes.stopSomeHolders();

        start(List.of(nodes.alder));
        nodes.awaitAnswers(nodes.alder, Map.of("5433", "alder", "shop", "alder"));
        start(List.of(nodes.birch, nodes.cedar));
        nodes.awaitHeard("upgraded");
    }

    /** Git keeps no owners, so the files get the owner of the directory that the installer has made. */
    private static void giveState(FleetNode node, Path record) {
        ContestedFleet.RECORDED.forEach((part, path) -> {
            Pki.Programs.Ended copied = Pki.Programs.run(
                    node.installed().path(path),
                    "sh",
                    "-c",
                    "cp -r \"$0\"/. . && chown -R --reference=. .",
                    record.resolve(part).toAbsolutePath().toString());
            assertThat(copied.exit()).as(copied.text()).isZero();
        });
    }

    private static void start(List<FleetNode> booting) {
        booting.forEach(node -> node.traefik().start());
        booting.forEach(node -> node.outrider().start());
        booting.forEach(node -> node.haproxy().start());
    }

    @AfterParameterizedClassInvocation
    static void stop() {
        if (fleet != null) {
            fleet.close();
        }
    }

    @Test
    void aContestedNameStaysWithTheOlderContainer() {
        nodes.assertOlderContainersHaveTheNames();
    }

    @Test
    void aContestedPortAndItsServiceNameStayWithTheOlderProject() {
        nodes.assertOlderContainersHaveThePorts();
    }

    @Test
    void ofTwoCopiesThatTakeTurnsTheOlderOneServesAtEveryNode() {
        nodes.assertOlderCopiesHaveTheTurn();
    }

    @Test
    void aStoppedHolderKeepsItsPortAndItsProtectedName() {
        nodes.assertStoppedHoldersKeepTheirRivalsOut();
    }

    @Test
    void aStoppedSiteIsStillDownAndAForgottenOneIsStillForgotten() {
        nodes.assertDiaryIsDownAndArchiveIsForgotten();
    }

    @Test
    void everyStoredFileIsReadable() {
        nodes.members().forEach(node -> assertThat(node.outrider().log()).doesNotContain("state_unreadable"));
    }

    @Test
    @Order(Integer.MAX_VALUE - 1)
    void theSecondCopyStandsInWhenTheFirstStops() {
        nodes.stop(nodes.birch, "bank-ledger-1");

        nodes.members().forEach(node -> nodes.awaitAnswers(node, Map.of("7000", "alder", "ledger", "alder")));
    }

    @Test
    @Order(Integer.MAX_VALUE)
    void aRemovedNodeKnowsOfItsRemovalWhileNoPeerAnswers() {
        nodes.members().forEach(node -> node.outrider().kill());

        nodes.douglas.outrider().start();

        nodes.assertDouglasKnowsOfItsRemoval();
    }
}
