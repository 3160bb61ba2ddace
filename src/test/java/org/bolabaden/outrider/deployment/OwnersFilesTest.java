package org.bolabaden.outrider.deployment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.deployment.InstallerHosts.BOOTSTRAP;

import java.nio.file.Path;
import org.bolabaden.outrider.blackbox.Debian;
import org.bolabaden.outrider.deployment.InstallerHosts.Host;
import org.bolabaden.outrider.released.ReleasedProgram;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** bootstrap.sh takes over nothing that it did not make, and uninstall.sh deletes nothing of that. */
@Tag("slow")
class OwnersFilesTest {
    private static final String SHARED = "export BOLABADEN_ETC=/var/lib/settings BOLABADEN_STATE=/var/lib/data\n";
    private static final String INSTALL = BOOTSTRAP + " --no-start";
    private static final String UNINSTALL = "/run/checkout/helm-free-deploy/uninstall.sh --yes ";
    private static final String OWN = """
            own() { for file; do mkdir -p ${file%/*}; echo mine >$file; chown 1000:1000 $file; done; }
            """;
    private static final String LIST = """
            find /var/lib /usr/local/bin /etc/sysctl.d /etc/bolabaden -mindepth 1 -name 'kept-*' -prune -o -printf '%p %m %U\\n' 2>&1 | sort
            """;

    private InstallerHosts hosts;
    private Host host;

    @BeforeEach
    void anEmptyHost(@TempDir Path directory) {
        hosts = new InstallerHosts(directory);
        host = hosts.up(1);
    }

    @AfterEach
    void down() {
        if (hosts != null) {
            hosts.close();
        }
    }

    @Test
    void anEntryThatWouldBeTakenOverIsRefused() {
        for (String file :
                "data/traefik/acme.json data/outrider/pom.xml settings/haproxy/haproxy.cfg settings/.env settings/secrets/db"
                        .split(" ")) {
            String before = host.sh(OWN + "rm -rf /var/lib/data /var/lib/settings; own /var/lib/" + file + "\n" + LIST);

            Debian.Ended ended = host.tries(SHARED + INSTALL);

            assertThat(ended.exit()).as(ended.said()).isEqualTo(2);
            assertThat(ended.said())
                    .hasLineCount(1)
                    .contains("/var/lib/" + file.replaceFirst("(.*/.*)/.*", "$1"), "did not make");
            assertThat(host.sh(LIST)).isEqualTo(before);
        }
    }

    @ParameterizedTest
    @CsvSource({"--purge, ''", "'', snapshot"})
    void theHostIsAsBeforeAfterAnUninstall(String option, String kept) {
        String before = host.sh(OWN + """
                own /var/lib/data/{photos/one.jpg,bundle/app.js,kept-letters/one.txt} /var/lib/settings/{notes.txt,services.yaml}
                own /usr/local/bin/outrider /etc/sysctl.d/60-outrider.conf
                chown 1000:1000 /var/lib/data /var/lib/settings; chmod 770 /var/lib/data; chmod 775 /var/lib/settings
                docker import mine outrider:mine; docker import ours outrider-edge:0.2.0
                """ + LIST);
        host.sh(SHARED + INSTALL + " --profiles 'edge redis'\n" + """
                install -D -o 999 <(echo snapshot) /var/lib/data/redis/dump.rdb
                install -d -o 65532 /var/lib/data/outrider/peers; install -o 65532 /dev/null /var/lib/data/outrider/peers/state
                """);

        host.sh(SHARED + UNINSTALL + option);

        assertThat(host.sh(LIST)).isEqualTo(before);
        assertThat(host.sh("cat /usr/local/bin/outrider /etc/sysctl.d/60-outrider.conf /var/lib/data/kept-letters/*"))
                .isEqualTo("mine\n".repeat(3));
        assertThat(host.tries("cat /var/lib/data/kept-2*/redis/* 2>/dev/null")
                        .said()
                        .strip())
                .isEqualTo(kept);
        assertThat(host.sh("docker images --format '{{.Repository}}:{{.Tag}}' | grep ^outrider"))
                .isEqualTo("outrider:mine\n");
    }

    @Test
    @Tag("long")
    void directoriesThatWereMadeGoWhateverTheirNames() {
        host.sh(SHARED + INSTALL + " --profiles 'edge redis observability'");

        host.sh("outrider uninstall --yes --purge");

        assertThat(host.sh("ls -A /var/lib")).isEmpty();
    }

    @Test
    void filesThatTheOwnerAddedStayAndAreNamed() {
        String added =
                "/etc/bolabaden/secrets/ca.key /etc/bolabaden/traefik/dynamic/mine.yaml /var/lib/bolabaden/redis/backup.rdb";
        host.sh(INSTALL + "\n" + OWN + "own " + added);

        assertThat(host.sh("outrider uninstall --yes --purge"))
                .contains("ca.key", "mine.yaml", "/var/lib/bolabaden/redis,");

        assertThat(host.sh("find /etc/bolabaden /var/lib/bolabaden ! -type d | sort | xargs"))
                .isEqualToIgnoringNewLines(added);
        host.sh(INSTALL);
    }

    @Test
    @Tag("long")
    void whatAnEarlierReleaseTookOverSurvivesItsUpgradeAndUninstall() {
        String own = "/var/lib/data/grafana/grafana.db /var/lib/data/outrider/pom.xml /var/lib/data/traefik/acme.json"
                + " /var/lib/settings/haproxy/haproxy.cfg";
        host.sh(SHARED + OWN + "own " + own + "; chown 472 /var/lib/data/grafana/grafana.db\n"
                + host.bootstrapOf("0946195") + " --no-start");
        host.sh(SHARED + host.bootstrapOf("0c4a58c") + " --no-start");
        host.sh(SHARED + host.bootstrapOf(ReleasedProgram.COMMIT) + " --no-start");

        host.sh(SHARED + INSTALL);
        host.sh("outrider uninstall --yes --purge");

        assertThat(host.sh("find /var/lib ! -type d | sort | xargs")).isEqualToIgnoringNewLines(own);
    }

    @Test
    @Tag("long")
    void theOwnersComposeProjectOfTheBundlesNameIsLeftAlone() {
        host.sh(INSTALL + "\n" + """
                docker run --label com.docker.compose.project=bolabaden --label com.docker.compose.service=redis \\
                    --label com.docker.compose.project.working_dir=/srv/stack redis:8
                """);

        Debian.Ended again = host.tries(BOOTSTRAP);
        host.sh("outrider uninstall --yes");

        assertThat(again.exit()).isOne();
        assertThat(again.said()).contains("a Compose project of yours is called bolabaden", "nothing was changed");
        assertThat(host.sh("docker ps -a --format '{{.Names}} {{.State}}'")).isEqualTo("bolabaden-redis-1 running\n");
    }

    @Test
    @Tag("long")
    void besideTheOwnersTraefikOnlyOutridersFilesLeaveItsDirectory() {
        String list = "find /var/lib/routes -printf '%p %m %U\\n' | sort";
        String before = host.sh(OWN + "own /var/lib/routes/{sites,outrider-dashboard}.yaml\n" + list);
        host.sh("""
                docker tag example.org/outrider-edge:1 $(grep -o 'outrider-edge:.*' /run/checkout/helm-free-deploy/compose.yaml)
                mkdir -p /etc/bolabaden/beside
                printf '%s\\n' CONTAINER=proxy NETWORK=host DIRECTORY=/var/lib/routes GROUP=0 >/etc/bolabaden/beside/traefik.env
                """ + INSTALL + " --beside --container proxy");
        assertThat(host.sh(list)).contains("/outrider.yaml 640 65532");

        host.sh("outrider uninstall --yes --purge");

        assertThat(host.sh(list)).isEqualTo(before);
    }
}
