package org.bolabaden.outrider.deployment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.deployment.InstallerHosts.BOOTSTRAP;

import java.nio.file.Path;
import org.bolabaden.outrider.deployment.InstallerHosts.Host;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A node's Sentinel asks for a password if those of its fleet do. The Sentinels are real, and run on the installer's
 * files.
 */
@Tag("slow")
@Tag("long")
class JoiningSentinelTest {
    private static final String FILE = "/var/lib/bolabaden/sentinel/sentinel.conf";
    private static final String PING = "redis-cli -h $(sed -n 's/^bind //p' " + FILE + ") -p 26379 ping";

    private InstallerHosts hosts;
    private Host first;
    private Host second;

    @BeforeEach
    void twoHosts(@TempDir Path directory) {
        hosts = new InstallerHosts(directory);
        first = hosts.up(1);
        second = hosts.up(2);
    }

    @AfterEach
    void down() {
        if (hosts != null) {
            hosts.close();
        }
    }

    private static String install(Host host, String bootstrap) {
        return host.sh("REDIS_PASSWORD='a\\n$c' " + bootstrap + " --no-start --profiles redis"
                + " --nodes 'node1.example.org=10.99.0.11 node2.example.org=10.99.0.12' 2>&1");
    }

    private static void stop(Host host) {
        host.sh("""
                if [ -e /run/sentinel.pid ]; then kill -9 $(cat /run/sentinel.pid); rm /run/sentinel.pid; fi
                while %s &>/dev/null; do sleep 0.1; done
                """.formatted(PING));
    }

    /** Starts the Sentinel, or starts it again, and returns its response to a client without a password. */
    private static String start(Host host) {
        stop(host);
        return host.sh("""
                sed -i 's|^dir .*|dir /run|' %1$s
                redis-sentinel %1$s &>/run/sentinel.log &
                echo $! >/run/sentinel.pid
                until %2$s 2>/dev/null; do kill -0 $!; sleep 0.1; done
                """.formatted(FILE, PING));
    }

    @Test
    void aNewFleetAndTheNodeThatJoinsItAskForThePassword() {
        install(first, BOOTSTRAP);
        assertThat(start(first)).contains("NOAUTH");

        install(second, BOOTSTRAP);
        assertThat(start(second)).contains("NOAUTH");
    }

    @Test
    void aNodeThatHearsNoOtherSentinelFitsIntoBothKindsOfFleetAndSaysSo() {
        assertThat(install(second, BOOTSTRAP)).contains("gets no password yet", "bootstrap.sh");

        assertThat(start(second)).contains("PONG");
        assertThat(second.sh("cat " + FILE)).contains("sentinel sentinel-pass ");
    }

    @Test
    void anOpenFleetAsksForThePasswordOnceAllSentinelsAnswerAndAnOlderBackupThenFollows() {
        install(first, BOOTSTRAP);
        first.sh("sed -i '/^requirepass/d; /sentinel-pass/d' " + FILE);
        start(first);
        assertThat(afterTheInstallersLastStep(first)).contains("one of them does not answer");
        assertThat(start(first)).contains("PONG");

        install(second, BOOTSTRAP);
        assertThat(start(second)).contains("PONG");
        second.sh("cp " + FILE + " /run/backup");

        afterTheInstallersLastStep(first);
        assertThat(start(first)).contains("NOAUTH");
        assertThat(start(second)).contains("NOAUTH");

        stop(second);
        second.sh("cp /run/backup " + FILE);
        assertThat(start(second)).contains("PONG");
        assertThat(afterTheInstallersLastStep(second)).contains("NOAUTH");
    }

    /** The Sentinel runs on the host itself, so {@code compose exec -T sentinel COMMAND} is that command. */
    private static String afterTheInstallersLastStep(Host host) {
        return host.sh("""
                set -uo pipefail
                HERE=/run/checkout/helm-free-deploy
                for part in messages settings files secrets node redis; do . /run/checkout/helm-free-deploy/lib/$part.sh; done
                settle /etc/bolabaden/node.env no
                compose() { "${@:4}"; }
                must 'the step fails' tell_running_redis 2>&1
                """ + PING);
    }
}
