package org.bolabaden.outrider.deployment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.deployment.InstallerHosts.BOOTSTRAP;
import static org.bolabaden.outrider.deployment.InstallerHosts.eventually;

import java.nio.file.Path;
import org.bolabaden.outrider.deployment.InstallerHosts.Host;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A fleet switches Redis on after a node's last backup, and then loses that node. Its hosts have the coreutils of
 * uutils.
 */
@Tag("long")
class RestoredWithRedisIT {
    private static final String REDIS_ON =
            "/var/lib/bolabaden/bundle/helm-free-deploy/bootstrap.sh --no-input --profiles 'edge redis'";

    @Test
    void theRestoredNodeJoinsAsAReplica(@TempDir Path directory) {
        try (InstallerHosts hosts = new InstallerHosts(directory)) {
            Host first = hosts.up(1).withUutils("trixie");
            Host second = hosts.up(2).withUutils("trixie");
            Host spare = hosts.up(3).withUutils("sid");
            first.sh(
                    BOOTSTRAP
                            + "; outrider node add root@10.99.0.12 --private; ssh 10.99.0.12 outrider backup - >/run/node2.tar.gz");
            first.sh(REDIS_ON);
            second.sh(REDIS_ON);
            eventually(() ->
                    assertThat(ask(first, "10.99.0.11 -p 6380 set cart full")).isEqualTo("OK\n"));
            eventually(() -> assertThat(sentinelOf(first, "10.99.0.11")).contains("num-other-sentinels 1"));
            // With an edit to bring along, the backup is sent twice.
            first.sh("sed -i 's/level: INFO/level: WARN/' /etc/bolabaden/traefik/traefik.yml");
            second.crash();
            eventually(() -> assertThat(first.tries("outrider peers").exit()).isOne());

            assertThat(first.sh("outrider restore /run/node2.tar.gz root@10.99.0.13"))
                    .contains("with the profiles edge redis", "node2.example.org is restored at 10.99.0.13");

            eventually(
                    () -> assertThat(ask(spare, "10.99.0.13 -p 6380 get cart")).isEqualTo("full\n"));
            eventually(() -> assertThat(sentinelOf(first, "10.99.0.11"))
                    .contains("ip 10.99.0.11 ", "num-slaves 1 ", "num-other-sentinels 1 "));
            assertThat(sentinelOf(spare, "10.99.0.13")).contains("ip 10.99.0.11 ", "quorum 2 ");
        }
    }

    @Test
    void aNodeThatGetsNoRedisLeavesItsDataInTheBackup(@TempDir Path directory) {
        try (InstallerHosts hosts = new InstallerHosts(directory)) {
            Host host = hosts.up(1).withUutils("trixie");

            assertThat(host.sh(BOOTSTRAP + " --no-start --profiles 'edge redis'\n" + """
                    outrider backup /run/node.tar.gz
                    outrider uninstall --yes --purge
                    /run/checkout/helm-free-deploy/restore.sh /run/node.tar.gz --no-start --set PROFILES=edge
                    test ! -e /var/lib/bolabaden/sentinel/sentinel.conf
                    """))
                    .contains("Redis' data stays in the backup");
        }
    }

    private static String sentinelOf(Host host, String address) {
        return ask(host, address + " -p 26379 sentinel master redis-main | xargs");
    }

    private static String ask(Host host, String words) {
        return host.sh("REDISCLI_AUTH=$(cat /etc/bolabaden/secrets/redis_password) redis-cli -h " + words);
    }
}
