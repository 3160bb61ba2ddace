package org.bolabaden.outrider.endtoend.stories;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.bolabaden.outrider.acceptance.PublicDns;
import org.bolabaden.outrider.deployment.ManualSection;
import org.bolabaden.outrider.endtoend.rig.Commands;
import org.bolabaden.outrider.endtoend.rig.FleetWithCa;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the manual's script against Pebble and BIND, with Debian's lego or the one in the directory that
 * {@code -Doutrider.lego} names.
 */
class LongLego {
    @TempDir
    Path directory;

    @Test
    void legosWildcardReachesAllNodesAndIsRenewed() throws IOException {
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
        try (FleetWithCa site = new FleetWithCa(directory, 3)) {
            runScript(site, "");
            site.fleet.nodes().forEach(node -> node.outrider().set("certificates", "{}"));
            site.fleet.node(1).outrider().set("certificates", "{import_dir: %s/import}".formatted(directory));
            site.fleet.start();
            site.fleet.nodes().forEach(site::awaitTrusted);
            String first = site.awaitAllShowAnother("");

            runScript(site, "");
            assertThat(site.ca.issued()).as("no renewal is due").isOne();
            runScript(site, "$(lego run --help | grep -o -m 1 -e --renew-force || echo --days 9999) --no-random-sleep");

            site.awaitAllShowAnother(first);
            site.fleet.nodes().forEach(site::awaitTrusted);
            String key = Files.readAllLines(directory.resolve("import/certificates/example.org.key"))
                    .get(1);
            assertThat(site.fleet.node(3).outrider().run("certificates").text() + site.logs())
                    .contains("*.example.org", "imported by alder")
                    .doesNotContain(key);
        }
    }

    private void runScript(FleetWithCa site, String options) throws IOException {
        String secret = Files.readString(site.dns.key()).replaceFirst("(?s).*secret \"([^\"]+).*", "$1");
        String script = ManualSection.LEGO
                .steps()
                .getFirst()
                .replace("10.8.0.53", PublicDns.ADDRESS)
                .replace("your-secret", secret)
                .replace("/etc/bolabaden", directory.toString())
                .replace("--accept-tos", "--accept-tos --server " + FleetWithCa.DIRECTORY);
        String command =
                "mount --bind %s/resolv.conf /etc/resolv.conf; PATH=%s:$PATH; LEGO_CA_CERTIFICATES=%s RFC2136_SEQUENCE_INTERVAL=1 sh -e %s %s; echo finished"
                        .formatted(
                                directory,
                                System.getProperty("outrider.lego", "/usr/bin"),
                                site.ca.own(),
                                Files.writeString(directory.resolve("lego.sh"), script),
                                options);

        assertThat(Commands.on(
                                site.fleet,
                                site.fleet.node(1).name(),
                                List.of("unshare", "--mount", "sh", "-ec", command))
                        .text())
                .contains("finished")
                .doesNotContain(secret);
    }
}
