package org.bolabaden.outrider.deployment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.bolabaden.outrider.blackbox.Debian;
import org.bolabaden.outrider.deployment.InstallerHosts.Host;
import org.bolabaden.outrider.released.ReleasedProgram;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A fleet grows by {@code outrider node add} over ssh, and shrinks by {@code node remove} and {@code uninstall}. */
@Tag("long")
class NodesComeAndGoIT {
    private static final String ADD_SECOND = "outrider node add ssh://root@10.99.0.12:2222 --private";
    private static final String ADD_THIRD = "outrider node add root@10.99.0.13 --private";
    private static final String WHAT_IS_INSTALLED = """
            docker ps -a --format '{{.Names}}'
            docker images --format '{{.Repository}}' | grep ^outrider || true
            find /etc/bolabaden /var/lib/bolabaden -name 'kept-*' -prune -o ! -type d -print 2>/dev/null || true
            find /usr/local/bin /etc/sysctl.d -name '*outrider*'
            find /etc/systemd -name 'outrider-guard*'
            nft list tables | grep outrider || true
            """;

    @Test
    void hostsJoinAndLeaveAliveOrDead(@TempDir Path directory) {
        try (InstallerHosts hosts = new InstallerHosts(directory)) {
            Host first = hosts.up(1);
            Host second = hosts.up(2);
            Host third = hosts.up(3);

            aNodeOfTheReleaseIsUpgraded(first);
            noHostJoinsUntilBothHaveSaidWhetherTheyArePublic(first);
            aHostBehindAFirewallIsRefused(first, second);
            aHostLocalAddressStopsTheCommand(first, second);
            aHostJoins(first, second);
            bothHaveTheFirewallRulesAndStatusMissesThem(first, second);
            aConflictingEditIsOverwrittenOnlyOnRequest(first, second);
            anInterruptedAddIsFinishedByTheNext(first, second, third);
            aLivingNodeIsRemovedAndUninstalled(first, second, third);
            aDeadNodeIsForgotten(first, third);

            first.sh("outrider uninstall --yes --purge");
            assertThat(first.sh(WHAT_IS_INSTALLED)).isEqualTo("/etc/bolabaden/secrets/registry/password\n");
            assertThat(first.sh("ls -A /var/lib")).doesNotContain("bolabaden");
        }
    }

    private static void aNodeOfTheReleaseIsUpgraded(Host first) {
        first.sh(first.bootstrapOf(ReleasedProgram.COMMIT).replace(" --private", ""));
        first.sh("""
                echo '192.0.2.9 nas.home' >>/etc/hosts
                sed -i 's|^    transport:|        - 198.51.100.200\\n&|' /etc/bolabaden/traefik/traefik.yml
                """);

        assertThat(first.sh("/run/checkout/helm-free-deploy/upgrade.sh"))
                .contains("stays in service", "replace docker-filter haproxy traefik", "is up to date");
        first.sh("rm -r /run/checkout /run/home/helm-free-deploy");

        assertThat(whatNamesTheNodes(first).getLast())
                .containsPattern("forwardedHeaders:\\s+trustedIPs:\\s+- \"10.99.0.11\".*\\s+- 198.51.100.200");
        assertThat(first.sh("docker inspect -f '{{.service}}' bolabaden-traefik-1"))
                .contains("/plugins-storage", "host.docker.internal=127.0.0.1", "nas.home=192.0.2.9");
    }

    private static void noHostJoinsUntilBothHaveSaidWhetherTheyArePublic(Host first) {
        assertThat(first.tries(ADD_SECOND).said()).contains("nothing was changed", "the internet reaches node1");
        first.sh("/var/lib/bolabaden/bundle/helm-free-deploy/bootstrap.sh --no-input --private");

        Debian.Ended ended = first.tries(ADD_SECOND.replace(" --private", ""));

        assertThat(ended.exit()).as(ended.said()).isEqualTo(2);
        assertThat(ended.said()).contains("nothing was changed", "Does the internet reach node2");
    }

    private static void aHostBehindAFirewallIsRefused(Host first, Host second) {
        second.sh("iptables -A INPUT -p tcp --dport 443 -j REJECT");

        Debian.Ended ended = first.tries(ADD_SECOND);

        assertThat(ended.exit()).as(ended.said()).isOne();
        assertThat(ended.said())
                .contains(
                        "node2.example.org: WARNING: the firewall closes TCP 443 ",
                        "node1.example.org does not reach node2.example.org at 10.99.0.12, port 443",
                        "nothing was changed");
        assertThat(second.sh(WHAT_IS_INSTALLED)).isEmpty();
        assertForgotten("10.99.0.12", first);
        second.sh("iptables -F INPUT");
    }

    private static void aHostLocalAddressStopsTheCommand(Host first, Host second) {
        String file = "/etc/bolabaden/traefik/dynamic/blog.yaml";
        first.sh("echo 'http: {services: {blog: {loadBalancer: {servers: [{url: http://localhost:81}]}}}}' >" + file);

        assertThat(first.tries(ADD_SECOND).said())
                .contains("blog.yaml has the host-local address localhost:81", "nothing was changed");

        assertThat(second.sh(WHAT_IS_INSTALLED)).isEmpty();
        first.sh("sed -i '1i # this node only' " + file);
    }

    private static void aHostJoins(Host first, Host second) {
        first.sh("echo fleets-secret >/etc/bolabaden/secrets/registry/password");
        first.sh("sed -i 's/^PROFILES=.*/PROFILES=\"edge observability\"/' /etc/bolabaden/node.env");

        assertThat(first.sh(ADD_SECOND))
                .containsSubsequence(
                        "bring the images",
                        "restart Traefik for that on node1.example.org:",
                        "node2.example.org is a node, one of 2")
                .as("a private node belongs into no DNS record")
                .contains("leave it private")
                .doesNotContain("its public address in DNS");

        String secrets =
                "cd /etc/bolabaden/secrets; cat peers_token registry/password; stat -c '%a %u:%g' . peers_token";
        assertThat(second.sh(secrets)).isEqualTo(first.sh(secrets));
        second.sh("test ! -e /etc/bolabaden/traefik/dynamic/blog.yaml");
        first.sh("rm /etc/bolabaden/traefik/dynamic/blog.yaml");
        assertKnown("10.99.0.12", first, second);
        assertWatched("10.99.0.12", second, first);
        assertThat(whatNamesTheNodes(second).getLast())
                .as("the edit that its first Traefik has")
                .contains("198.51.100.200");
    }

    private static void aConflictingEditIsOverwrittenOnlyOnRequest(Host first, Host second) {
        String edit = "echo 'health_checks: {interval: %s}' >>/etc/bolabaden/watcher.yaml";
        first.sh(edit.formatted("3s"));
        second.sh(edit.formatted("4s"));

        assertThat(first.tries("outrider apply").said())
                .contains("- health_checks.interval: 4s", "+ health_checks.interval: 3s", "nothing was changed");
        // The stand-in for Traefik has no API, so these nodes' faults say nothing about an edit.
        first.sh("outrider apply --overwrite watcher.yaml --anyway");

        assertThat(second.sh("cat /etc/bolabaden/watcher.yaml"))
                .contains("interval: 3s", "node: node2.example.org")
                .doesNotContain("10.99.0.11");
    }

    private static void bothHaveTheFirewallRulesAndStatusMissesThem(Host first, Host second) {
        assertThat(List.of(first.sh("nft list tables"), second.sh("nft list tables")))
                .allMatch(tables -> tables.contains("outrider_guard"));
        assertThat(second.tries("nft flush ruleset; outrider status").said())
                .contains("address-guard.nft are not loaded");
    }

    private static void assertWatched(String address, Host host, Host first) {
        assertThat(first.sh("cd /etc/bolabaden; cat prometheus/outrider-targets.yml .env"))
                .contains(address + ":9180", ",loki-gate");
        String tokens = "cd /etc/bolabaden; cat secrets/status_token alloy/logs_token";
        assertThat(host.sh(tokens)).isEqualTo(first.sh(tokens));
        assertThat(host.sh("docker inspect -f '{{.service}}' bolabaden-alloy-1"))
                .contains("http://10.99.0.11:3100/");
        assertThat(host.sh("docker ps -a --format '{{.Names}}'")).doesNotContain("loki");
    }

    private static void anInterruptedAddIsFinishedByTheNext(Host first, Host second, Host third) {
        third.sh("touch /run/docker/hold");

        String said = first.sh("""
                set -m
                %s &
                until ssh 10.99.0.13 test -e /run/docker/held; do kill -0 $!; sleep 0.5; done
                kill -INT -- -$!
                wait $! || echo "exit $?"
                """.formatted(ADD_THIRD));
        assertThat(said).contains("stopped half-way", "exit 130").doesNotContain("is a node");
        third.sh("rm /run/docker/hold");

        assertThat(first.sh(ADD_THIRD)).contains("node3.example.org is a node, one of 3");
        assertKnown("10.99.0.13", first, second, third);
        assertThat(List.of(first, second, third))
                .allSatisfy(host -> assertThat(host.sh("nft list table inet outrider_guard"))
                        .contains("10.99.0.13"));
        assertWatched("10.99.0.13", third, first);
    }

    private static void aLivingNodeIsRemovedAndUninstalled(Host first, Host second, Host third) {
        second.sh("echo 'http: {}' >/etc/bolabaden/traefik/dynamic/mine.yaml");
        String token = first.sh("cat /etc/bolabaden/secrets/peers_token");
        assertThat(first.sh("cat /etc/bolabaden/ssh-targets")).isEqualTo(second.sh("cat /etc/bolabaden/ssh-targets"));
        assertThat(second.tries("outrider uninstall --yes").said()).contains("is one of 3 nodes");

        assertThat(third.sh("outrider node remove node2")).contains("node2.example.org is removed; nodes left: 2");

        assertForgotten("10.99.0.12", first, third);
        assertThat(second.sh(WHAT_IS_INSTALLED)).isEqualTo("/etc/bolabaden/traefik/dynamic/mine.yaml\n");
        assertThat(second.sh("find /var/lib/bolabaden/kept-* -type f -exec cat {} +"))
                .contains("NODE=\"node2.example.org\"")
                .doesNotContain(token);
        assertThat(third.sh("outrider drains")).doesNotContain("node2");
    }

    private static void aDeadNodeIsForgotten(Host first, Host third) {
        third.crash();
        await().atMost(Duration.ofSeconds(60))
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> first.tries("outrider peers").exit() == 1);

        assertThat(first.sh("outrider node remove 10.99.0.13"))
                .contains("which is unreachable", "nodes left: 1", "still has the fleet's secrets");

        assertForgotten("10.99.0.13", first);
    }

    /** The registry, node.env, and the settings with which the only Traefik has started. */
    private static List<String> whatNamesTheNodes(Host host) {
        assertThat(host.sh("docker ps -a --format '{{.Names}}' | grep traefik")).isEqualTo("bolabaden-traefik-1\n");
        return List.of(
                host.sh("cat /etc/bolabaden/services.yaml"),
                host.sh("cat /etc/bolabaden/node.env"),
                host.sh("docker inspect -f '{{.Settings}}' bolabaden-traefik-1"));
    }

    private static void assertKnown(String address, Host... hosts) {
        for (Host host : hosts) {
            assertThat(whatNamesTheNodes(host))
                    .allSatisfy(text -> assertThat(text).contains("10.99.0.11", address));
        }
    }

    private static void assertForgotten(String address, Host... hosts) {
        for (Host host : hosts) {
            assertThat(whatNamesTheNodes(host))
                    .allSatisfy(text -> assertThat(text).contains("10.99.0.11").doesNotContain(address));
        }
    }
}
