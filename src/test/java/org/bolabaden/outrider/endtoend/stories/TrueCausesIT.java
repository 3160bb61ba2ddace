package org.bolabaden.outrider.endtoend.stories;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.bolabaden.outrider.acceptance.PublicDns;
import org.bolabaden.outrider.endtoend.rig.Commands;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.FleetWithCa;
import org.bolabaden.outrider.endtoend.rig.Reports;
import org.bolabaden.outrider.endtoend.rig.Sites;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A first user's errors in watcher.yaml. Each time {@code status} names the error, and not what follows from it. */
@Tag("long")
class TrueCausesIT {
    @TempDir
    Path directory;

    @Test
    void anOutputDirectoryThatIsNotMountedIsNotBlamedOnTraefiksApi() throws IOException {
        try (Fleet fleet = new Fleet(directory, 1)) {
            FleetNode alder = fleet.node(1);
            Path missing = directory.resolve("not/mounted");
            alder.outrider()
                    .set("templates", "[{input: 'builtin:traefik-http', output: %s/outrider.yaml}]".formatted(missing));
            fleet.start();

            assertThat(Reports.awaitOutput(
                            alder,
                            "status",
                            "outrider.yaml cannot be written",
                            "new containers are not found",
                            "outrider-api.yaml cannot be written"))
                    .contains("→ See that " + missing + " exists")
                    .doesNotContain("Switch Traefik's API on", "→ Set discovery.traefik");
        }
    }

    @Test
    void aCaThatIsNotTrustedIsOneCauseAndNotBlamedOnDocker() throws IOException {
        try (Fleet fleet = new Fleet(directory, 2)) {
            FleetNode alder = fleet.node(1);
            FleetNode birch = fleet.node(2);
            birch.outrider().set("discovery", "{}");
            Sites.publish(alder, "blog", "tls: {}");
            Sites.publish(alder, "wiki", "tls: {}");
            fleet.start();

            assertThat(
                            Reports.awaitOutput(
                                    birch,
                                    "status",
                                    "2 sites are down: blog.example.org and wiki.example.org, because the certificate of alder is not trusted here"))
                    .contains("discovery.ca_file")
                    .doesNotContain("docker ps", "Look at its backends");
        }
    }

    @Test
    void aNameWithoutARecordIsFoundAlthoughTheSearchListLeadsToAWildcard() throws IOException {
        try (FleetWithCa world = new FleetWithCa(directory, 1)) {
            FleetNode alder = world.fleet.node(1);
            Files.writeString(directory.resolve("resolv.conf"), "search example.org\n", StandardOpenOption.APPEND);
            world.serveShop("gone.example.org");
            world.letOrder(alder);
            String update = "server %s\nupdate add *.org.example.org 1 A %s\nsend\n"
                    .formatted(PublicDns.ADDRESS, alder.publicAddress());
            List<String> nsupdate = List.of(
                    "nsupdate",
                    "-k",
                    world.dns.key().toString(),
                    alder.write("update", update).toString());
            assertThat(Commands.on(world.fleet, "internet", nsupdate).exit()).isZero();
            world.fleet.start();

            Reports.awaitOutput(alder, "status", "gone.example.org", "no address in DNS");
        }
    }
}
