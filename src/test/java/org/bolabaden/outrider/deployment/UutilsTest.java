package org.bolabaden.outrider.deployment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.deployment.InstallerHosts.BOOTSTRAP;

import java.nio.file.Path;
import java.util.stream.Collectors;
import org.bolabaden.outrider.deployment.InstallerHosts.Host;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The scripts and the manual's commands on a host whose coreutils are those of uutils. {@code RestoredWithRedisIT}
 * restores a node there.
 */
@Tag("slow")
class UutilsTest {
    @ParameterizedTest
    @ValueSource(strings = {"trixie", "sid"})
    void aNodeIsInstalledGetsTheManualsFilesAndIsUninstalled(String suite, @TempDir Path directory) {
        try (InstallerHosts hosts = new InstallerHosts(directory)) {
            Host host = hosts.up(1).withUutils(suite);
            host.sh(BOOTSTRAP + " --no-start --profiles 'edge redis observability'");

            assertThat(host.sh("cd /run/home; dir=/run/lego; touch outrider.key eab.key\n"
                            + installCommandsOfTheManual() + """

                    cd /etc/bolabaden; stat -c '%a %u:%g' secrets/{dns,eab}_key import $dir
                    """))
                    .isEqualTo("640 0:65532\n640 0:65532\n750 0:65532\n750 65532:65532\n");

            assertThat(host.sh("""
                    cd /var/lib/bolabaden
                    for name in grafana loki redis; do touch $name/data; chown --reference=$name $name/data; done
                    outrider uninstall --yes >/dev/null
                    stat -c '%a %u:%g' kept-*/{grafana,loki,redis}; ls kept-*/*/data | wc -l
                    test ! -e /usr/local/bin/outrider
                    """)).isEqualTo("750 472:472\n750 10001:10001\n750 999:999\n3\n");
        }
    }

    private static String installCommandsOfTheManual() {
        return Deployment.text(Path.of("docs/certificates.md"))
                .lines()
                .map(line -> line.replace("node1$ ", "").replace("sudo ", ""))
                .filter(line -> line.matches("(install|chgrp|chown) .*") && !line.contains("sites.key"))
                .collect(Collectors.joining("\n"));
    }
}
