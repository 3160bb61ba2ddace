package org.bolabaden.outrider.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.bolabaden.outrider.blackbox.Debian;
import org.bolabaden.outrider.deployment.InstallerHosts.Host;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A node that is alone outlives its checkout, its address and its host. {@code LongKeptFleet} does the same to a fleet.
 */
@Tag("long")
class KeptNodeIT {
    private static final String BUNDLE = "/var/lib/bolabaden/bundle/helm-free-deploy";
    private static final String FILES =
            "cd /etc/bolabaden; cat node.env watcher.yaml services.yaml haproxy/conf.d/outrider.cfg";

    @Test
    void itGetsANewAddressAndIsRestoredAtAThird(@TempDir Path directory) {
        try (InstallerHosts hosts = new InstallerHosts(directory)) {
            Host host = hosts.up(1);
            host.sh("""
                    echo '1790000000 b0b0b0b0' >/run/checkout/helm-free-deploy/revision
                    chown -R 1000 /run/checkout
                    %s
                    mv /run/checkout /run/older
                    echo 'tcp: {db: {port: 5432, backends: ["10.99.0.11:15432"]}}' >>/etc/bolabaden/services.yaml
                    sed -i 's/^discovery:/"discovery" :/' /etc/bolabaden/watcher.yaml
                    """.formatted(InstallerHosts.BOOTSTRAP));
            assertThat(host.sh("find " + BUNDLE + " ! -user root")).isEmpty();

            olderScriptsNameTheDowngrade(host);
            itGetsANewAddress(host);
            itIsRestoredAtAnotherAddress(host);
        }
    }

    private static void olderScriptsNameTheDowngrade(Host host) {
        Debian.Ended ended = host.tries("""
                echo '1780000000 a0a0a0a0' >/run/older/helm-free-deploy/revision
                outrider upgrade /run/older
                """);

        assertThat(ended.exit()).as(ended.said()).isEqualTo(2);
        assertThat(ended.said()).contains("(b0b0b0b of 2026-09-21", "(a0a0a0a of 2026-05-28", "is a downgrade");
    }

    private static void itGetsANewAddress(Host host) {
        assertThat(host.tries("outrider node address 10.99.0.21").said())
                .contains("this host does not have 10.99.0.21");

        host.sh("ip address flush eth0; ip address add 10.99.0.21/24 dev eth0; outrider node address 10.99.0.21");

        assertOnlyAt(host, "10.99.0.21");
        assertThat(host.sh("grep -c discovery.\\*docker: /etc/bolabaden/watcher.yaml"))
                .as("a key in another spelling is not added again")
                .isEqualTo("1\n");
    }

    private static void itIsRestoredAtAnotherAddress(Host host) {
        String secrets = "cat /etc/bolabaden/secrets/{api,peers}_token";
        String before = host.sh(secrets);
        host.sh(InstallerHosts.PUBLISH);
        host.sh("""
                outrider backup /run/node.tar.gz
                [ "$(stat -c %%a /run/node.tar.gz)" = 600 ]
                cp -r %s /run/scripts
                head -c 2000 /run/node.tar.gz >/run/half.tar.gz
                """.formatted(BUNDLE));
        assertThat(host.tries("/run/scripts/restore.sh /run/node.tar.gz").said())
                .contains("is a node already");
        assertThat(host.tries("/run/scripts/restore.sh /run/half.tar.gz").said())
                .contains("is cut short");

        host.sh("""
                outrider uninstall --yes --purge
                ip address flush eth0; ip address add 10.99.0.31/24 dev eth0
                """);
        String restore = "/run/scripts/restore.sh /run/node.tar.gz ";
        assertThat(host.tries(restore).said()).contains("nothing was changed", "--public-address");
        assertThat(host.sh(restore + "--public-address 198.51.100.14")).contains("2001:db8::11 is no longer published");
        assertThat(host.sh(FILES)).contains("static: [198.51.100.14]");

        assertOnlyAt(host, "10.99.0.31");
        assertThat(host.sh(secrets)).isEqualTo(before);
        assertThat(host.sh("find /var/lib/bolabaden/outrider/restored* ! -uid 65532"))
                .as("files of the restore that Outrider may not read or replace")
                .isEmpty();
    }

    private static void assertOnlyAt(Host host, String address) {
        InstallerHosts.eventually(() -> {
            assertThat(host.sh("ss -Hltn src " + address)).contains(":9180", ":5432");
            assertThat(host.sh(FILES).replace(address, "")).doesNotContain("10.99.0.");
        });
    }
}
