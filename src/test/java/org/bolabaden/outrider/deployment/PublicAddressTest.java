package org.bolabaden.outrider.deployment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.deployment.InstallerHosts.BOOTSTRAP;

import java.net.InetAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.bolabaden.outrider.deployment.InstallerHosts.Host;
import org.bolabaden.outrider.support.names.PublicAddressClassifier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A node at a public address is told what listens there, and its Sentinel has a password. {@code PublicAddressIT} tries each port. */
@Tag("slow")
class PublicAddressTest {
    private static final String PUBLIC = "203.0.113.5";
    private static final String START_SENTINEL = """
            cd /var/lib/bolabaden/sentinel
            sed -i "s|^dir .*|dir $PWD|" sentinel.conf
            redis-sentinel $PWD/sentinel.conf &>/run/sentinel.log &
            timeout 30 sh -c 'until redis-cli -h 203.0.113.5 -p 26379 ping; do sleep 0.1; done' &>/dev/null
            """;
    private static final String STOP_SENTINEL = """
            kill $!; wait
            """;
    private static final String ASK = """
            redis-cli -h 203.0.113.5 -p 26379 ping | head -n 1
            REDISCLI_AUTH=$(cat /etc/bolabaden/secrets/redis_password) redis-cli -h 203.0.113.5 -p 26379 ping 2>/dev/null
            """;
    private static final String PROTECTED = "NOAUTH Authentication required.\nPONG\n";

    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource({
        "true, 203.0.113.5 172.32.0.1 172.15.0.1 100.128.0.1 192.169.0.1 110.0.0.1 198.17.0.1 198.20.0.1",
        "true, 2001:db8::1 ::ffff:203.0.113.5",
        "false, 10.8.0.1 172.17.0.1 192.168.1.1 100.64.0.1 127.0.0.2 169.254.1.1 198.18.0.1 198.19.255.1",
        "false, FD7A:115c::1 fe80::1 ::1"
    })
    void theScriptsAndOutriderAgreeOnWhichAddressesArePublic(boolean expected, String addresses) {
        assertThat(publicByTheScripts(addresses)).isEqualTo(expected ? addresses : "");
        assertThat(addresses.split(" "))
                .allMatch(one -> PublicAddressClassifier.isPublic(InetAddress.ofLiteral(one)) == expected);
    }

    @Test
    void theScriptsProtectAWildcardAndAnUnassignedAddressAsPublicOnes() {
        assertThat(publicByTheScripts("0.0.0.0 :: fd::1")).isEqualTo("0.0.0.0 :: fd::1");
    }

    private static String publicByTheScripts(String addresses) {
        String script =
                ". helm-free-deploy/lib/addresses.sh; for one in $1; do ! is_public_address $one || echo $one; done";
        return String.join(
                " ",
                Bootstrapped.script(List.of("bash", "-c", script, "-", addresses), Map.of())
                        .said()
                        .lines()
                        .toList());
    }

    @Test
    void allThatListensThereIsNamed() {
        String said = Bootstrapped.run(
                        directory,
                        Bootstrapped.node(),
                        "--dry-run",
                        "--address=2001:db8::1",
                        "--nodes=node1.example.org=2001:db8::1 node2.example.org=2001:db8::2",
                        "--set=LOKI_URL=http://[2001:db8::1]:3100/loki/api/v1/push")
                .said();

        assertThat(said)
                .contains("2001:db8::1 is a public address", "9180: ", "26379: ", "3100: Loki's gate")
                .contains("node2.example.org has the public address 2001:db8::2")
                .doesNotContain("need no authentication", "has no authentication");
    }

    @Test
    void anOlderSentinelAtAPrivateAddressLogsInToThePublicOnesAndAsksForNoPassword() {
        Bootstrapped node = Bootstrapped.in(directory, Map.of("REDIS_PASSWORD", "ours"));
        node.edit(node.state().resolve("sentinel/sentinel.conf"), "requirepass \"ours\"\n", "");

        Bootstrapped.run(directory, Map.of(), "--nodes=node1.example.org=127.0.0.1 node2.example.org=" + PUBLIC);

        assertThat(node.state().resolve("sentinel/sentinel.conf"))
                .content()
                .contains("sentinel sentinel-pass \"ours\"")
                .doesNotContain("requirepass");
    }

    @Test
    void theSentinelRefusesStrangersWhetherItIsNewStoppedOrRunning() {
        String install = BOOTSTRAP + " --no-start --profiles 'edge redis' --address " + PUBLIC + " &>/run/said\n";
        String asReleased =
                "sed -i '/^requirepass/d; /sentinel-pass/d; /^user /d' /var/lib/bolabaden/sentinel/sentinel.conf\n";
        // The Sentinel runs on the host itself, so `compose exec -T sentinel COMMAND` is that command.
        String protect = """
                (
                    for part in messages settings files secrets redis; do . /run/checkout/helm-free-deploy/lib/$part.sh; done
                    settle /etc/bolabaden/node.env no
                    compose() { "${@:4}"; }
                    protect_running_sentinel >/dev/null
                )
                """;
        try (InstallerHosts hosts = new InstallerHosts(directory)) {
            Host host = hosts.up(1);
            host.sh("ip addr add " + PUBLIC + "/32 dev lo");

            assertThat(host.sh(install + START_SENTINEL + ASK + STOP_SENTINEL)).isEqualTo(PROTECTED);
            assertThat(host.sh(asReleased
                            + START_SENTINEL
                            + ASK
                            + STOP_SENTINEL
                            + install
                            + START_SENTINEL
                            + ASK
                            + STOP_SENTINEL))
                    .isEqualTo("PONG\nPONG\n" + PROTECTED);
            assertThat(host.sh(asReleased
                            + START_SENTINEL
                            + protect
                            + ASK
                            + STOP_SENTINEL
                            + START_SENTINEL
                            + ASK
                            + STOP_SENTINEL))
                    .isEqualTo(PROTECTED + PROTECTED);
            assertThat(host.sh("grep sentinel-pass /var/lib/bolabaden/sentinel/sentinel.conf"))
                    .contains(host.sh("cat /etc/bolabaden/secrets/redis_password"));
            assertThat(host.sh(install + "cat /run/said")).doesNotContain("sentinel.conf\n");
        }
    }
}
