package org.bolabaden.outrider.endtoend.stories;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.endtoend.rig.Reports.eventually;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.bolabaden.outrider.acceptance.PebbleCa;
import org.bolabaden.outrider.acceptance.PublicDns;
import org.bolabaden.outrider.blackbox.Pki;
import org.bolabaden.outrider.endtoend.rig.ContestedFleet;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.InstalledNode;
import org.bolabaden.outrider.endtoend.rig.Installer;
import org.bolabaden.outrider.endtoend.rig.YamlFile;
import org.bolabaden.outrider.released.Released;
import org.bolabaden.outrider.released.ReleasedProgram;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs a release on a {@link ContestedFleet}, and records each node's state and a backup of alder. It is run by hand,
 * once for each release, in a checkout that has the release's installer.
 */
class HoldersRecorder {
    /** The certificate in the backup must outlast the tests that restore it. */
    private static final Duration VALIDITY = Duration.ofDays(25 * 365);

    private final Path record = Released.release(ReleasedProgram.COMMIT).toAbsolutePath();

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    @Test
    void record() throws IOException {
        run("git", "diff", "--exit-code", "--stat", ReleasedProgram.COMMIT, "--", "helm-free-deploy");
        try (Fleet fleet = new Fleet(directory, 4)) {
            install(fleet);
            ContestedFleet nodes = new ContestedFleet(fleet);
            nodes.runHolders();
            fleet.start();
            nodes.awaitHeard("first");
            removeDouglas(nodes);
            compete(nodes);
            backUp(nodes.alder);
            fleet.nodes().parallelStream().forEach(node -> node.outrider().stop());
            for (FleetNode node : fleet.nodes()) {
                for (Map.Entry<String, String> part : ContestedFleet.RECORDED.entrySet()) {
                    Released.copyOf(
                            node.installed().path(part.getValue()),
                            record.resolve("holders/" + node + "/" + part.getKey()));
                }
                // Copies of the proxies' files would serve the old holders whatever a later build decides.
                run(
                        "rm",
                        "-r",
                        record.resolve("holders/" + node + "/state/outputs").toString());
            }
        }
    }

    /** The owner has a certificate for example.org, and the nodes order those for example.net. */
    private void install(Fleet fleet) throws IOException {
        fleet.network().host("internet", 53);
        new PublicDns(fleet.network(), "internet", directory, Map.of("example.net", "www IN A 10.99.0.11"));
        PebbleCa pebble = new PebbleCa(fleet.network(), "internet", directory, VALIDITY);
        Path roots = Files.writeString(
                directory.resolve("roots.pem"),
                Files.readString(pebble.roots()) + Files.readString(fleet.pki().ca()));
        fleet.nodes().forEach(node -> node.write("etc/resolv.conf", "nameserver " + PublicDns.ADDRESS + "\n"));
        fleet.install(new Installer().ordering(roots)).certify(fleet.certificate());
        fleet.nodes().forEach(node -> node.outrider().program(ReleasedProgram.command()));
    }

    private static void removeDouglas(ContestedFleet nodes) {
        eventually(
                () -> assertThat(nodes.douglas.outrider().json("/api/v1/peers").findValuesAsText("state"))
                        .containsOnly("up"));
        nodes.alder.installed().registry().change(registry -> {
            registry.withObjectProperty("nodes").remove("douglas");
            registry.setAll(YamlFile.parse("""
                    http: {www.example.net: {check: {type: tcp}, backends: ['alder:9000']}}
                    tcp: {mail: {port: 2525, backends: ['alder:9000']}}
                    """));
        });
        nodes.assertDouglasKnowsOfItsRemoval();
    }

    /** Ends with all that {@link ReleasedHoldersIT} demands, so that the release is known to have done it. */
    private static void compete(ContestedFleet nodes) {
        nodes.awaitAnswers(nodes.cedar, Map.of("panel", "status 401", "7700", "birch", "vault", "birch"));
        nodes.runRivals();
        nodes.awaitHeard("second");
        nodes.stopSomeHolders();
        nodes.awaitAnswers(nodes.cedar, Map.of("archive", "status 503"));
        eventually(() -> assertThat(nodes.cedar
                        .outrider()
                        .run("forget", "archive.example.org")
                        .exit())
                .isZero());

        nodes.assertDiaryIsDownAndArchiveIsForgotten();
        nodes.assertOlderContainersHaveTheNames();
        nodes.assertOlderContainersHaveThePorts();
        nodes.assertOlderCopiesHaveTheTurn();
        nodes.assertStoppedHoldersKeepTheirRivalsOut();
    }

    /** The script sees the node's directories at their usual paths, because it writes these paths into the backup. */
    private void backUp(FleetNode node) throws IOException {
        eventually(() -> assertThat(node.installed().path(InstalledNode.STATE + "/outrider/certificates/held"))
                .isDirectoryContaining("glob:**www.example.net*"));
        Path backup = Files.createDirectories(record.resolve("backup"));
        run(
                "unshare",
                "--mount",
                "sh",
                "-ec",
                """
                git -c core.autocrlf=false archive "$2" helm-free-deploy | tar -x -C "$0"
                cp -a /etc/alternatives "$0/etc"
                mount --bind "$0/var/lib" /var/lib
                mount --bind "$0/etc" /etc
                "$0/helm-free-deploy/backup.sh" "$1/node.tar.gz"
                """,
                node.directory().toString(),
                backup.toString(),
                ReleasedProgram.COMMIT);
        for (String route : new String[] {"certificates", "registry"}) {
            Files.writeString(
                    backup.resolve(route + ".json"),
                    node.outrider().get("/api/v1/" + route).body());
        }
    }

    private static void run(String program, String... arguments) {
        Pki.Programs.Ended ended = Pki.Programs.run(Path.of("."), program, arguments);
        assertThat(ended.exit()).as(ended.text()).isZero();
    }
}
