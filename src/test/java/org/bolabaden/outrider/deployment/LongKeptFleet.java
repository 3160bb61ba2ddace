package org.bolabaden.outrider.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.bolabaden.outrider.blackbox.Debian;
import org.bolabaden.outrider.deployment.InstallerHosts.Host;
import org.bolabaden.outrider.released.ReleasedProgram;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands that change a whole fleet over ssh, typed on another node than the first. */
class LongKeptFleet {
    @Test
    void itIsUpgradedMovedAndRestored(@TempDir Path directory) {
        try (InstallerHosts hosts = new InstallerHosts(directory)) {
            Host first = hosts.up(1);
            Host second = hosts.up(2);
            first.sh(first.bootstrapOf(ReleasedProgram.COMMIT) + "; outrider node add root@10.99.0.12 --private");

            aNodeOfAnOlderReleaseStopsTheUpgradeOfAll(first, second);
            anotherNodeUpgradesAllThoughOneHasAnOnlyCopy(first, second);
            aNodeWhoseAddressIsGoneGetsANewOne(first, second);
            theFirstHostIsRestored(first, second, hosts.up(3));
        }
    }

    private static void aNodeOfAnOlderReleaseStopsTheUpgradeOfAll(Host first, Host second) {
        String setVersion =
                "sed -i 's/image: outrider-edge:.*/image: outrider-edge:%s/' /var/lib/bolabaden/bundle/*/compose.yaml";
        first.sh(setVersion.formatted("0.7.0"));

        for (Debian.Ended ended : List.of(
                second.tries("/run/checkout/helm-free-deploy/upgrade.sh --fleet"),
                first.tries("/run/checkout/helm-free-deploy/upgrade.sh"))) {
            assertThat(ended.exit()).as(ended.said()).isEqualTo(2);
            assertThat(ended.said()).contains("nothing was changed: node1.example.org", "upgrade to 0.8.0 first");
        }
        first.sh(setVersion.formatted("0.8.0"));
    }

    private static void anotherNodeUpgradesAllThoughOneHasAnOnlyCopy(Host first, Host second) {
        first.sh("""
                echo 'tcp: {ssh: {port: 2200, backends: ["node1.example.org:22"]}}' >>/etc/bolabaden/services.yaml
                echo 'services: {haproxy: {labels: {ours: "yes"}}}' >/etc/bolabaden/compose.override.yaml
                /run/home/helm-free-deploy/bootstrap.sh
                """);

        String said = second.sh("""
                docker import build-2 example.org/outrider-edge:2
                /run/checkout/helm-free-deploy/upgrade.sh --fleet --image example.org/outrider-edge:2
                """);

        assertThat(said)
                .containsSubsequence(
                        "node2.example.org is up to date",
                        "no other backend is healthy for ssh",
                        "node1.example.org stays in service",
                        "all nodes have");
        assertThat(first.sh("""
                rm -r /run/home/helm-free-deploy
                outrider node sync >/dev/null
                cat /etc/bolabaden/{node.env,compose.override.yaml}; ls /var/lib/bolabaden
                """)).contains("outrider-edge:2", "ours").doesNotContain("incoming");
    }

    private static void aNodeWhoseAddressIsGoneGetsANewOne(Host first, Host second) {
        second.sh("ip address flush eth0; ip address add 10.99.0.22/24 dev eth0; outrider node address 10.99.0.22");

        assertAgree("10.99.0.22", "10.99.0.12", first, second);
    }

    private static void theFirstHostIsRestored(Host first, Host second, Host spare) {
        first.sh(InstallerHosts.PUBLISH);
        second.sh(InstallerHosts.PUBLISH.replace("11", "12"));
        second.sh("ssh 10.99.0.11 outrider backup - >/run/node1.tar.gz");
        String restore = "outrider restore /run/node1.tar.gz ssh://root@10.99.0.13:2222";
        assertThat(second.tries(restore).said()).contains("node1.example.org still answers at 10.99.0.11");
        first.crash();
        InstallerHosts.eventually(
                () -> assertThat(second.tries("outrider peers").exit()).isOne());
        second.sh("echo '# Written after the backup' >>/etc/bolabaden/services.yaml");
        second.sh("sed -i 's/level: INFO/level: WARN/' /etc/bolabaden/traefik/traefik.yml");

        assertThat(second.tries(restore).said()).contains("nothing was changed", "--public-address");
        second.sh("echo 'otlp: {endpoint: http://localhost:9}' >>/etc/bolabaden/watcher.yaml");
        assertThat(second.tries(restore + " --public-address 198.51.100.14").said())
                .contains("watcher.yaml has the host-local address localhost:9", "nothing was changed")
                .doesNotContain("dns.server");
        second.sh("sed -i /^otlp:/d /etc/bolabaden/watcher.yaml");
        assertThat(second.sh(restore + " --public-address 198.51.100.14"))
                .contains("node1.example.org is restored at 10.99.0.13", "Before the restore it said:");

        assertAgree("10.99.0.13", "10.99.0.11", second, spare);
        assertThat(spare.sh("docker inspect -f '{{.Settings}}' bolabaden-traefik-1"))
                .contains("level: WARN");
        assertThat(spare.sh("cat /etc/bolabaden/{services.yaml,compose.override.yaml}"))
                .contains("# Written after the backup", "ours");
        assertThat(spare.sh("docker restart bolabaden-outrider-1; cat /etc/bolabaden/watcher.yaml"))
                .contains("198.51.100.14")
                .doesNotContain("198.51.100.11", "2001:db8::11");
        assertAgree("10.99.0.13", "10.99.0.11", second, spare);
    }

    private static void assertAgree(String address, String former, Host... hosts) {
        for (Host host : hosts) {
            InstallerHosts.eventually(() -> host.sh("outrider peers"));
            assertThat(host.sh("""
                    cd /etc/bolabaden; cat node.env watcher.yaml services.yaml ssh-targets
                    docker inspect -f '{{.Settings}}' bolabaden-traefik-1
                    """)).contains(address).doesNotContain(former);
        }
    }
}
