package org.bolabaden.outrider.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.bolabaden.outrider.deployment.InstallerHosts.Host;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A fleet of 0.7.0 has an open status, an open Loki, Sentinels without a password and no firewall rules, as if it had
 * begun with 0.4.0. One upgrade closes all of that.
 */
@Tag("long")
class OpenFleetUpgradeIT {
    private static final String UPGRADE =
            "/run/checkout/helm-free-deploy/upgrade.sh --fleet --anyway --image example.org/outrider-edge:2";

    /** The third host uses each port. The stand-in for Loki has no port, so socat listens for it. */
    private static final String OWN_CLIENTS = """
            ssh 10.99.0.12 'setsid socat TCP-LISTEN:3100,bind=10.99.0.12 EXEC:cat &>/dev/null </dev/null &'
            until { exec 3<>/dev/tcp/10.99.0.12/3100; } 2>/dev/null; do sleep 0.1; done
            exec 4<>/dev/tcp/10.99.0.11/26379
            while curl -s -o /dev/null -H 'Connection: close' http://10.99.0.12:9180/metrics; do sleep 5; done &>/dev/null &
            trap 'kill $!' EXIT
            """;

    @Test
    void theUpgradeNamesTheOwnersClientsAndThenClosesEverything(@TempDir Path directory) {
        try (InstallerHosts hosts = new InstallerHosts(directory)) {
            Host first = hosts.up(1);
            Host second = hosts.up(2);
            installOpenly(first, second);
            first.sh("docker import build-2 example.org/outrider-edge:2");

            assertThat(hosts.up(3)
                            .tries(OWN_CLIENTS + "ssh 10.99.0.11 " + UPGRADE)
                            .said())
                    .containsSubsequence("The Sentinel of node1.example.org", ": 10.99.0.13.\n")
                    .containsSubsequence("Loki on node2.example.org", ": 10.99.0.13.\n")
                    .containsSubsequence("metrics of node2.example.org", ": 10.99.0.13.\n")
                    .contains("nothing was changed", "--clients-ready")
                    .doesNotContain("The Sentinel of node2", "metrics of node1", ": 10.99.0.11", ": 10.99.0.12");
            String token = first.sh("cat /etc/bolabaden/secrets/status_token").strip();
            assertThat(status(first, "")).isEqualTo("200");

            assertThat(first.sh(UPGRADE + " --clients-ready --private node1 --public node2"))
                    .contains("all nodes have");
            assertThat(first.sh("grep ^public: /etc/bolabaden/watcher.yaml")).isEqualTo("public: false\n");
            assertThat(second.sh("grep ^public: /etc/bolabaden/watcher.yaml")).isEqualTo("public: true\n");

            for (Host host : List.of(first, second)) {
                assertThat(status(host, "") + " " + status(host, "-u :" + token))
                        .isEqualTo("401 200");
                assertThat(host.sh("redis-cli -h $(sed -n 's/^NODE_ADDRESS=//p' /etc/bolabaden/.env) -p 26379 ping"))
                        .contains("NOAUTH");
                assertThat(host.sh("nft list tables")).contains("outrider_guard");
            }
            assertThat(second.sh("cat /run/prepared")).contains(token, "authorization: {", "bearer_token_file");
            assertThat(second.sh("docker ps -a --format '{{.Names}}'")).contains("loki-gate", "alloy-filter");
        }
    }

    /** The first node lacks the rules by its age, and the second has inherited that lack in its node.env. */
    private static void installOpenly(Host first, Host second) {
        second.sh("docker import build-1 example.org/outrider-edge:1");
        for (Host host : List.of(first, second)) {
            host.sh("""
                    export PEERS_TOKEN=the-token-of-both-nodes REDIS_PASSWORD=the-password-of-redis
                    %s --no-start --set ADDRESS_GUARD=no --profiles 'edge redis %s' --nodes 'node1.example.org=10.99.0.11 node2.example.org=10.99.0.12' \\
                        --set LOKI_URL=http://10.99.0.12:3100/loki/api/v1/push
                    sed -i '/^requirepass/d; /sentinel-pass/d; $a sentinel myid %s' /var/lib/bolabaden/sentinel/sentinel.conf
                    /var/lib/bolabaden/bundle/helm-free-deploy/bootstrap.sh --no-input
                    """.formatted(
                            host.bootstrapOf("0c4a58c"),
                            host == first ? "logs" : "observability",
                            (host == first ? "1" : "2").repeat(40)));
        }
        first.sh("sed -i /^ADDRESS_GUARD=/d /etc/bolabaden/node.env");
        // Notes what the second node's Prometheus and Alloy have at the moment at which the first node asks for the
        // token.
        second.sh("""
                setsid bash -c 'until curl -si http://10.99.0.11:9180/metrics | grep -q "^HTTP/1.1 401"; do sleep 1; done
                    cd /etc/bolabaden; cat prometheus/{status_token,scrape-file-sd.yml} alloy/outrider.alloy | grep -v "#" >/run/prepared' &>/dev/null </dev/null &
                """);
    }

    private static String status(Host host, String option) {
        return host.sh("curl -s -o /dev/null -w '%{http_code}' " + option
                + " http://$(sed -n 's/^NODE_ADDRESS=//p' /etc/bolabaden/.env):9180/metrics");
    }
}
