package org.bolabaden.outrider.endtoend.writes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.bolabaden.outrider.endtoend.writes.HoldersIT.EACH_KIND;
import static org.bolabaden.outrider.endtoend.writes.WrittenFleet.awaitCause;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.bolabaden.outrider.blackbox.Artefact;
import org.bolabaden.outrider.endtoend.rig.ClientRequest;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.InstalledNode;
import org.bolabaden.outrider.endtoend.rig.OpenSessions;
import org.bolabaden.outrider.endtoend.rig.Operator;
import org.bolabaden.outrider.endtoend.rig.Reports;
import org.bolabaden.outrider.endtoend.rig.Sites;
import org.bolabaden.outrider.endtoend.rig.Source;
import org.bolabaden.outrider.released.ReleasedProgram;
import org.bolabaden.outrider.support.observe.GuardsOrWrites;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which copy takes the writes while programs of two installed nodes are old, stopped or hung. */
@GuardsOrWrites
@Tag("long")
class HoldersInTroubleIT {
    private WrittenFleet sites;
    private FleetNode alder;
    private FleetNode birch;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        sites = new WrittenFleet(WrittenFleet.install(directory, 2));
        alder = sites.fleet.node(1);
        birch = sites.fleet.node(2);
        sites.fleet.start();
        sites.awaitHeard();
    }

    @AfterEach
    void stop() {
        if (sites != null) {
            sites.fleet.close();
        }
    }

    @Test
    void aNodeOfTheLastReleaseAgreesOnHoldersAndTurnsBeforeAndAfterItsUpgrade() {
        alder.outrider().program(ReleasedProgram.command()).restart();
        Copy ledger = sites.up(sites.project("one-at-a-time", EACH_KIND), birch);
        List<Copy> holders = List.of(
                ledger,
                sites.up(sites.project("single", EACH_KIND), birch),
                sites.up(sites.project("", EACH_KIND), alder));
        sites.awaitServedBy(holders);
        holders.forEach(holder -> sites.up(holder.project(), holder.node().equals(alder) ? birch : alder));
        sites.awaitHeard();
        sites.awaitServedBy(holders);

        alder.outrider().program(Artefact.command()).restart();
        sites.awaitHeard();

        sites.awaitServedBy(holders);
        holders.forEach(sites::assertWritesWentTo);
    }

    @Test
    void afterABootTheHoldersNodeAsksForHalfAMinuteAndThenGoesByItsOwnRecord() {
        Project vault = sites.project("single", EACH_KIND);
        Copy holder = sites.up(vault, alder);
        sites.awaitServedBy(holder);
        ClientRequest atPort = Door.TCP_LABEL.writes(vault).toList().getFirst();
        sites.fleet.nodes().forEach(node -> node.outrider().stop());
        for (FleetNode node : sites.fleet.nodes()) {
            node.reboot();
            node.traefik().start();
            node.haproxy().start();
            assertThat(sites.fleet.client(Source.LAN).ask(node, atPort).status())
                    .isZero();
        }

        alder.outrider().start();
        awaitCause(alder, "turn", vault.name());

        // Birch has no Outrider, so its HAProxy ends the wait by itself.
        sites.fleet.client(Source.LAN).awaitStatus(200, birch, atPort);
        awaitCause(alder, "own_record", vault.name());
        sites.awaitServedBy(holder, List.of(alder));
        birch.outrider().start();
        sites.awaitServedBy(holder);
    }

    @Test
    void withoutOutriderAnUpdateIsServedAndRefusedCopiesStayRefused() {
        List<Copy> holders = sites.serve(alder, Door.ROUTER, Door.OWN_NAME, Door.MTLS, Door.TCP_ROUTER);
        Copy updated = sites.serve(alder, Door.ROUTER).getFirst();
        Project copied = holders.getFirst().project();
        Copy folder = sites.up(copied, alder, copied + "-test");
        holders.stream()
                .map(holder -> sites.up(holder.project(), birch))
                .toList()
                .forEach(sites::awaitRefused);
        updated.down();
        sites.awaitHeard();

        sites.fleet.nodes().forEach(node -> node.outrider().stop());
        updated.up();
        folder.update();
        for (FleetNode node : sites.fleet.nodes()) {
            node.installed().program("docker-filter").restart();
            node.traefik().kill();
            node.traefik().start();
        }
        sites.awaitHeard(FleetNode::equals);
        sites.awaitServedBy(updated, List.of(alder));
        sites.awaitServedBy(holders);
        sites.fleet.nodes().forEach(node -> node.outrider().start());
        sites.awaitHeard();

        sites.awaitServedBy(updated);
        holders.forEach(sites::assertWritesWentTo);
    }

    @Test
    void aHungOutriderDoesNotKeepTraefikFromNewContainers() {
        Copy holder = sites.serve(alder, Door.ROUTER).getFirst();
        sites.awaitRefused(sites.up(holder.project(), alder, holder.project() + "-test"));
        Copy other = sites.serve(alder, Door.ROUTER).getFirst();
        Operator operator = new Operator(sites.fleet, alder);

        operator.shell("kill -STOP " + alder.outrider().pid());
        try {
            sites.awaitHeard(FleetNode::equals);
            sites.up(other.project(), alder, other.project() + "-test");
            sites.awaitContainers(other.project(), 2);
        } finally {
            operator.shell("kill -CONT " + alder.outrider().pid());
        }

        sites.awaitServedBy(List.of(holder, other));
        sites.assertWritesWentTo(holder);
    }

    @Test
    void aReplacedHostThatReturnsServesNoOldCopy() {
        List<Copy> holders = sites.serve(alder, Door.OWN_NAME, Door.MTLS, Door.TCP_ROUTER);
        List<Copy> heirs = holders.stream()
                .map(holder -> sites.up(holder.project(), birch))
                .toList();
        heirs.forEach(sites::awaitRefused);
        Trouble off = new Trouble(Trouble.Type.POWER_OFF, alder);

        off.begin(sites.fleet, holders);
        heirs.forEach(heir -> sites.forget(heir.project(), birch));
        heirs.forEach(heir -> sites.awaitServedBy(heir, List.of(birch)));
        off.end(sites.fleet, holders);

        sites.awaitServedBy(heirs);
        holders.forEach(holder -> sites.assertWritesWentTo(holder, heirs.get(holders.indexOf(holder))));
    }

    @Test
    void theSameRouterWithAnotherRuleIsARival() {
        Copy holder = sites.serve(alder, Door.ROUTER).getFirst();
        Project project = holder.project();

        birch.docker()
                .run(
                        "rival",
                        "com.docker.compose.project=" + project,
                        "outrider.copies=single",
                        "traefik.http.routers.%s.rule=Host(`%s`) && !PathPrefix(`/admin`)"
                                .formatted(project, project.service()));

        awaitCause(alder, "second_copy", project.service());
        sites.awaitHeard();
        sites.awaitServedBy(holder, List.of(alder));
        assertThat(sites.fleet
                        .client(Source.LAN)
                        .ask(birch, Sites.url(project.name()))
                        .container())
                .isNotEqualTo("rival");
        birch.docker().remove("rival");
        sites.awaitServedBy(holder);
    }

    @Test
    void withoutHaproxyTheNodesGoOnServingAndSayThatSessionsMayLast() {
        Project ledger = sites.project("one-at-a-time", Door.ROUTER, Door.TCP_ROUTER);
        sites.awaitServedBy(sites.up(ledger, birch));
        sites.up(ledger, alder);

        for (FleetNode node : sites.fleet.nodes()) {
            node.outrider().withoutHaproxy().restart();
            node.haproxy().kill();
        }

        ledger.doors().forEach(door -> awaitCause(alder, "lasting_sessions", door.host(ledger)));
        Reports.eventually(() -> assertThatCode(
                        () -> new OpenSessions(sites.fleet, ledger.name(), ledger + "-passed").close())
                .doesNotThrowAnyException());
    }

    @Test
    void aDiscoveryThatIsSwitchedOnByAReloadKeepsASecondCopyOut() throws IOException {
        Path watcher = alder.installed().path(InstalledNode.ETC + "/watcher.yaml");
        String whole = Files.readString(watcher);
        Files.writeString(watcher, whole.replaceAll("(?m)^discovery:.*$", ""));
        alder.outrider().restart();
        Reports.eventually(
                () -> assertThat(alder.outrider().get("/health/ready").status()).isEqualTo(200));
        Files.writeString(watcher, whole);

        Copy holder = sites.serve(alder, Door.ROUTER).getFirst();
        sites.awaitRefused(sites.up(holder.project(), alder, holder.project() + "-test"));

        sites.awaitServedBy(holder);
        sites.assertWritesWentTo(holder);
    }
}
