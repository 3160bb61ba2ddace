package org.bolabaden.outrider.endtoend.docker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.bolabaden.outrider.blackbox.Debian;
import org.bolabaden.outrider.deployment.ManualSection;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * From a fresh checkout and an empty Docker host to a site that answers over TLS, by what the manual says and no more;
 * what is done with such a host afterwards; and how it grows to three.
 */
@ExtendWith(SharedNodes.class)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Order(1)
class UpFromTheManual {
    @Test
    @Order(1)
    void oneHostServesASite(Nodes nodes) throws Exception {
        assertThat(nodes.site(nodes.first())).startsWith("200 served by ");
        assertThat(nodes.saidAtFirst().getFirst())
                .containsSubsequence("will do this", "build Outrider's image", ". start ", "where to look");
        // The page itself, and no redirect.
        assertThat(nodes.saidAtFirst().getLast()).contains("served by ");
        assertThat(nodes.reader().type(nodes.first(), "sudo outrider version"))
                .containsIgnoringCase(Nodes.JVM ? "jvm" : "native");
    }

    @Test
    @Order(2)
    void aPluginThatIsMissingIsNamedWithAPackageThatCanBeHad(Nodes nodes) throws Exception {
        for (String there : List.of("compose", "buildx")) {
            Debian.Ended ended =
                    nodes.reader().tries(nodes.first(), """
                    mkdir -p /run/only-%1$s/cli-plugins
                    ln -s "$(docker info -f '{{range .ClientInfo.Plugins}}{{if eq .Name "%1$s"}}{{.Path}}{{end}}{{end}}')" /run/only-%1$s/cli-plugins/
                    DOCKER_CONFIG=/run/only-%1$s unshare -m sh -c '
                        for plugins in /usr/lib*/docker/cli-plugins; do [ ! -d $plugins ] || mount -t tmpfs none $plugins; done
                        exec helm-free-deploy/bootstrap.sh --build %2$s'
                    """.formatted(there, Nodes.JVM ? "native" : "jvm"));

            assertThat(ended.exit()).as(ended.said()).isOne();
            assertThat(ended.said())
                    .contains(
                            "Docker has no " + (there.equals("compose") ? "buildx" : "compose"), "nothing was changed")
                    .containsPattern("apt install docker-|Docker's own packages");
            Matcher named = Pattern.compile("apt install (docker-\\S+)").matcher(ended.said());
            while (named.find()) {
                nodes.first().sh("apt-cache show " + named.group(1));
            }
        }
    }

    @Test
    @Order(3)
    void whatWasToldToReloadIsStartedAgainAfterACrash(Nodes nodes) throws Exception {
        DockerHost host = nodes.first();
        String bootstrap = "sudo helm-free-deploy/bootstrap.sh";
        host.sh("sed -i 's/^PROFILES=.*/PROFILES=\"edge observability\"/' /etc/bolabaden/node.env");
        try {
            assertThat(nodes.reader().type(host, bootstrap + " --dry-run"))
                    .containsPattern("pull the images.* grafana/loki");
            // The hosts have no images of these.
            host.sh("""
                    echo services: >/etc/bolabaden/compose.override.yaml
                    printf '  %s: {profiles: !override [never]}\\n' loki alloy alloy-filter grafana >>/etc/bolabaden/compose.override.yaml
                    """);
            nodes.reader().type(host, bootstrap);
            host.sh("echo '#' | tee -a /etc/bolabaden/haproxy/base.cfg /etc/bolabaden/prometheus/outrider.rules.yml");

            assertThat(nodes.reader().type(host, bootstrap))
                    .containsPattern("reload (haproxy prometheus|prometheus haproxy)")
                    .doesNotContain("nothing to do", "nothing was changed");

            for (String what : List.of("haproxy", "prometheus")) {
                String pid = "docker inspect -f '{{.State.Pid}}' bolabaden-" + what + "-1";
                String before = host.sh(pid);
                host.sh("kill -9 " + before);
                await(what)
                        .atMost(Duration.ofMinutes(1))
                        .until(() -> !List.of(before, "0\n").contains(host.sh(pid)));
            }
        } finally {
            host.sh("""
                    sed -i 's/^PROFILES=.*/PROFILES="edge"/' /etc/bolabaden/node.env
                    rm -f /etc/bolabaden/compose.override.yaml
                    docker rm -f bolabaden-prometheus-1
                    """);
            nodes.reader().type(host, bootstrap);
        }
    }

    @Test
    @Order(2)
    void whatIsTypedEveryDayWorks(Nodes nodes) throws Exception {
        DockerHost host = nodes.first();

        assertThat(nodes.reader().type(host, "cd /var/lib/bolabaden/bundle/helm-free-deploy; sudo docker compose ps"))
                .contains("traefik");
        assertThat(nodes.reader().type(host, "cd /; sudo outrider status --all"))
                .contains("www.example.org");
        // Whatever listens here by now, its own and the service's container, is no reason to refuse.
        assertThat(nodes.reader().type(host, "sudo helm-free-deploy/bootstrap.sh"))
                .contains("there is nothing to do");
    }

    @Test
    @Order(2)
    void theRegistryComesByGitOverSsh(Nodes nodes) throws Exception {
        DockerHost host = nodes.first();
        host.sh("""
                mkdir -p /run/sshd /run/forge && cd /run/forge
                git init -q -b main
                sed 's/^  www.example.org:/&\\n    aliases: [pushed.example.org]/' /etc/bolabaden/services.yaml >services.yaml
                sed -i 's/^source:/#&/' /etc/bolabaden/watcher.yaml
                git add . && git -c user.name=test -c user.email=test@example.org commit -qm services
                ssh-keygen -qt ed25519 -N "" -f host_key
                ssh-keygen -qt ed25519 -N "" -f /etc/bolabaden/deploy_key
                chown 65532 /etc/bolabaden/deploy_key
                /usr/sbin/sshd -f /dev/null -h /run/forge/host_key -p 2222 -o PidFile=/run/forge/sshd.pid -o AuthorizedKeysFile=/etc/bolabaden/deploy_key.pub -o StrictModes=no
                echo '{method: git, repo: "ssh://root@10.8.0.1:2222/run/forge", key_file: deploy_key}' >/etc/bolabaden/distribution.yaml
                """);
        try {
            await().atMost(Duration.ofMinutes(1))
                    .untilAsserted(() ->
                            assertThat(host.api("/api/v1/services").toString()).contains("pushed.example.org"));
        } finally {
            host.sh("""
                    echo 'method: peers' >/etc/bolabaden/distribution.yaml
                    sed -i 's/^#source:/source:/' /etc/bolabaden/watcher.yaml
                    kill $(cat /run/forge/sshd.pid)
                    """);
        }
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() ->
                        assertThat(host.api("/api/v1/services").toString()).doesNotContain("pushed.example.org"));
    }

    @Test
    @Order(2)
    void theDebianPackageWritesTheFileThatHaproxysPackageLeft(Nodes nodes) throws Exception {
        assumeFalse(Nodes.JVM, "the package has the native executable");
        String given = ManualSection.WITHOUT_DOCKER.steps().stream()
                .flatMap(String::lines)
                .filter(line -> line.startsWith("sudo chown"))
                .collect(Collectors.joining("\n"))
                .replace("sudo ", "");

        String written = nodes.first().sh("""
                docker run --rm -i --user root --entrypoint bash -v %s:/built:ro stand-in/haproxy -e <<'END'
                mkdir /etc/haproxy && printf 'global\\n  maxconn 77\\n' >/etc/haproxy/haproxy.cfg
                dpkg -i /built/outrider_*.deb
                %s
                echo 'templates: [{input: "builtin:haproxy-tcp", output: /etc/haproxy/haproxy.cfg, reload: [/bin/true]}]' >/etc/bolabaden/watcher.yaml
                echo '{version: 1, tcp: {db: {port: 15432, backends: ["127.0.0.1:5432"]}}}' >/etc/bolabaden/services.yaml
                runuser -u outrider -- outrider render
                cat /etc/haproxy/haproxy.cfg
                END
                """.formatted(Debian.executable().getParent(), given));

        assertThat(written).contains("maxconn 77", "backend db");
    }

    @Test
    @Order(3)
    void whatAnInterruptedRunBeganIsFinishedByTheNext(Nodes nodes) throws Exception {
        DockerHost host = nodes.first();
        // Written, but no container has been told; and a second Traefik beside the first.
        host.sh("echo '# Our own line' >>/etc/bolabaden/traefik/traefik.yml");
        nodes.reader().type(host, "sudo helm-free-deploy/bootstrap.sh --no-start");
        nodes.reader()
                .type(
                        host,
                        "cd /var/lib/bolabaden/bundle/helm-free-deploy; docker compose up -d --no-recreate --scale traefik=2 traefik 2>&1");

        assertThat(nodes.reader().type(host, "sudo helm-free-deploy/bootstrap.sh 2>&1"))
                .contains("restart traefik");

        assertThat(host.sh("docker ps --filter label=com.docker.compose.project=bolabaden --format '{{.Names}}'"))
                .hasLineCount(4);
        assertThat(nodes.site(host)).startsWith("200 ");
        assertThat(nodes.reader().type(host, "sudo helm-free-deploy/bootstrap.sh"))
                .contains("there is nothing to do");
    }

    @Test
    @Order(3)
    void aContainerThatIsUnhealthyForAWhileIsWaitedFor(Nodes nodes) throws Exception {
        DockerHost host = nodes.first();
        String bootstrap = "sudo helm-free-deploy/bootstrap.sh 2>&1";
        host.sh("""
                echo 'services: {outrider: {healthcheck: {test: [CMD, test, "!", -e, /etc/bolabaden/late], interval: 1s, retries: 1, start_period: 0s}}}' \\
                    >/etc/bolabaden/compose.override.yaml
                touch /etc/bolabaden/late
                """);
        try {
            assertThat(nodes.reader().type(host, """
                    set -o pipefail
                    %s | while read -r line; do
                        echo "$line"
                        case $line in *'waiting for the next health check'*) rm -f /etc/bolabaden/late ;; esac
                    done
                    """.formatted(bootstrap)))
                    .contains("health check of outrider", "where to look");
        } finally {
            host.sh("rm -f /etc/bolabaden/late /etc/bolabaden/compose.override.yaml");
            nodes.reader().type(host, bootstrap);
        }
    }

    @Test
    @Order(4)
    void aHostAloneAsksOnlyBeforeAnUpgradeThatStopsItsTraefik(Nodes nodes) throws Exception {
        DockerHost host = nodes.first();

        assertThat(nodes.reader().type(host, "sudo helm-free-deploy/upgrade.sh 2>&1"))
                .contains("stays in service", "is up to date");

        // As older versions have it: it lets no other Traefik to its ports.
        host.sh(
                "sed -i /reusePort/d /etc/bolabaden/traefik/traefik.yml /var/lib/bolabaden/made/traefik.yml; docker restart bolabaden-traefik-1");
        Debian.Ended asked = nodes.reader().tries(host, "sudo helm-free-deploy/upgrade.sh 2>&1");
        assertThat(asked.said()).contains("the upgrade stops traefik for some seconds", "--anyway");
        assertThat(asked.exit()).isEqualTo(2);
        assertThat(nodes.reader().type(host, "sudo helm-free-deploy/upgrade.sh --anyway 2>&1"))
                .contains("restart traefik", "is up to date");
        assertThat(nodes.site(host)).startsWith("200 ");
    }

    @Test
    @Order(5)
    void whatIsStoppedByCtrlCIsFinishedByTheNextRun(Nodes nodes) throws Exception {
        DockerHost host = nodes.first();
        String traefiks = "docker ps -a --filter label=com.docker.compose.service=traefik --format '{{.Names}}'";
        // Before the new Traefik is ready, and while the old one stops.
        for (String moment : List.of("[ $(" + traefiks + " | wc -l) = 2 ]", "pgrep -f '^docker stop'")) {
            // Traefik reads it at its start alone.
            host.sh("echo '# Our own line' >>/etc/bolabaden/traefik/traefik.yml");

            assertThat(nodes.reader().interrupts(host, "sudo helm-free-deploy/upgrade.sh --anyway", moment))
                    .contains("run this again")
                    .doesNotContain("Error", "is up to date");
            assertThat(nodes.site(host)).startsWith("200 ");

            assertThat(nodes.reader().type(host, "sudo helm-free-deploy/upgrade.sh --anyway 2>&1"))
                    .contains("is up to date");
            assertThat(host.sh(traefiks)).isEqualTo("bolabaden-traefik-1\n");
            assertThat(nodes.site(host)).startsWith("200 ");
        }
    }

    @Test
    @Order(6)
    void allComesBackAfterAReboot(Nodes nodes) throws Exception {
        DockerHost host = nodes.first();
        // Docker takes the signal for a stop by hand.
        host.sh("cd /var/lib/bolabaden/bundle/helm-free-deploy && docker compose kill -s USR2 haproxy");

        host.crash();
        host.boot();

        await().atMost(Duration.ofMinutes(2)).until(() -> nodes.site(host).startsWith("200 "));
        assertThat(host.isRunning("bolabaden-haproxy-1")).isTrue();
    }

    @Test
    @Order(7)
    void containersServeWhenThePrivateAddressComesUpAfterDocker(Nodes nodes) throws Exception {
        DockerHost host = nodes.first();

        host.sh("ip addr del %s/24 dev wg0".formatted(host.address()));
        host.restartDocker();
        host.sh("ip addr add %s/24 dev wg0".formatted(host.address()));
        host.connect();

        await().atMost(Duration.ofMinutes(2)).until(() -> nodes.site(host).startsWith("200 "));
    }

    @Test
    @Order(8)
    void itGrowsToThreeWithARedisOnEach(Nodes nodes) throws Exception {
        assertThat(nodes.three()).hasSize(3);
        nodes.awaitWell();

        for (DockerHost host : nodes.three()) {
            assertThat(host.sh("docker ps --filter label=com.docker.compose.project=bolabaden --format '{{.Status}}'"))
                    .hasLineCount(6)
                    .doesNotContain("unhealthy", "starting");
            assertThat(nodes.redis(host, "PING")).contains("PONG");
        }
    }

    @Test
    @Order(9)
    void aSentinelWithAPasswordIsHealthy(Nodes nodes) throws Exception {
        DockerHost host = nodes.node(3);
        String sentinel = "docker exec bolabaden-sentinel-1 redis-cli -h " + host.address() + " -p 26379 ";
        assertThat(host.run(sentinel + "PING").said()).contains("NOAUTH");
        host.sh("""
                    check=$(docker inspect -f '{{index .Config.Healthcheck.Test 1}}' bolabaden-sentinel-1)
                    docker exec bolabaden-sentinel-1 sh -c "$check"
                    """);
    }
}
