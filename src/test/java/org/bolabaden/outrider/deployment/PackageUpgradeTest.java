package org.bolabaden.outrider.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.bolabaden.outrider.blackbox.Debian;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the Debian package does to its service at an upgrade. */
@Tag("slow")
class PackageUpgradeTest {
    @ParameterizedTest
    @CsvSource({
        "active, app, stop with version 1; restart with version 2",
        "inactive, app, try-restart with version 2",
        "active, native, try-restart with version 2"
    })
    void onlyARunningJvmIsStoppedBeforeItsFilesAreReplaced(String state, String directory, String calls) {
        Debian.needRoot();
        Debian.need("dpkg", "dpkg");

        String said = Debian.succeed(
                120,
                "bash",
                "src/test/resources/deployment/package-host.sh",
                "PATH=$PATH:/usr/sbin:/usr/bin bash src/test/resources/deployment/package-scripts.sh %s %s"
                        .formatted(state, directory));

        assertThat(said.lines().filter(line -> line.contains(" with version "))).containsExactly(calls.split("; "));
    }

    @Test
    void theJvmBuildsHaveTheHeapThatTheUnitPromises() {
        String heap = Deployment.text(Deployment.of("systemd/outrider.service"))
                .replaceFirst("(?s).*heap is limited to (\\d+) MiB.*", "-Xmx$1m");

        assertThat(Deployment.text(Path.of("src/main/deb/outrider-jvm"))).contains(heap);
        assertThat(Deployment.text(Path.of("src/main/docker/Dockerfile.jvm"))).contains(heap);
    }
}
