package org.bolabaden.outrider.endtoend.docker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/**
 * A host on which the native compiler does not start, and whose Compose refuses its buildx, becomes a node with
 * {@code observability} and adds a second one. The checkout has a JVM build, which {@link SmallHosts} compiles on a
 * host. Prometheus is real. Loki, Alloy and Grafana are containers that only pass their health checks.
 */
@Order(0)
class WithoutTheNativeCompiler {
    private static final String STAND_INS = """
            docker build -q -t "$(sed -n 's/^FROM \\(.*\\) AS build$/\\1/p' src/main/docker/Dockerfile.native)" - <<'END'
            FROM docker.io/library/debian:bookworm-slim
            RUN rm /bin/sh && printf '#!/bin/bash\\necho CPU does not support x86-64-v2; exit 127\\n' >/bin/sh && chmod +x /bin/sh
            END
            docker build -q $(sed -En 's,^ *image: (.*/(loki|grafana):.*),-t \\1,p' helm-free-deploy/compose.yaml) - <<'END'
            FROM docker.io/library/debian:bookworm-slim
            RUN ln -s true /usr/bin/loki && ln -s true /usr/bin/curl
            STOPSIGNAL SIGKILL
            ENTRYPOINT ["sh", "-c", "sleep infinity", "idle"]
            END
            docker build -q $(sed -En 's,^ *image: (.*/alloy:.*),-t \\1,p' helm-free-deploy/compose.yaml) - <<'END'
            FROM stand-in/haproxy
            RUN printf '%s\\n' 'frontend ready' 'mode http' 'bind 127.0.0.1:12345' 'http-request return status 200' >/tmp/ready.cfg
            ENTRYPOINT ["sh", "-c", "exec haproxy -n 10 -f /tmp/ready.cfg", "ready"]
            END
            mkdir /run/old-buildx
            install /dev/stdin /run/old-buildx/docker <<END
            #!/bin/sh
            case \\$* in
                'buildx version') echo github.com/docker/buildx v0.12.1 ;;
                compose*' build '*) exit 1 ;;
                *) exec $(command -v docker) "\\$@" ;;
            esac
            END
            """;
    /** The installer tries the native build only with that much memory, and this compiler takes none. */
    private static final String MUCH_MEMORY = """
            sed 's/^MemAvailable:.*/MemAvailable: 8000000 kB/' /proc/meminfo >/run/meminfo
            mount --bind /run/meminfo /proc/meminfo
            """;

    /** A push without and with the token, and a query. Then Alloy's filter is asked for a log, and for a container's files. */
    private static final String ASK_THE_GATES = """
            ask() { curl -s -o /dev/null -w '%{http_code} ' "$@"; }
            loki=http://10.8.0.1:3100/loki/api/v1 token=$(cat /etc/bolabaden/alloy/logs_token)
            ask -d '{}' $loki/push
            ask -d '{}' -H "Authorization: Bearer $token" $loki/push
            ask -H "Authorization: Bearer $token" $loki/labels
            for call in 'logs?stdout=1' export; do
                ask --unix-socket /var/lib/bolabaden/alloy/docker.sock "http://docker/containers/bolabaden-outrider-1/$call"
            done
            """;

    /** Prints each port of the node's own programs that answers a container, with the status. */
    private static final String ASK_FROM_A_CONTAINER = """
            docker run --rm -i nginx:1.31 bash <<'END' 2>/dev/null
            for address in 10.8.0.1 172.17.0.1; do
                for port in 3000 3100 8082 8404 9090 9180 12345; do
                    (exec 3<>/dev/tcp/$address/$port && printf 'GET /metrics HTTP/1.0\\r\\n\\r\\n' >&3 && read -r _ status _ <&3 && echo $port $status)
                done
            done
            true
            END
            """;

    @Test
    void theNodeServesWithTheJvmBuildAndWatchesTheNextOne() throws IOException {
        try (DockerHosts hosts = new DockerHosts()) {
            Reader reader = new Reader(Checkout.on(hosts).directory(), hosts);
            DockerHost first = hosts.up(1);
            hosts.internet().publish(List.of(first));
            Path jvmBuild = Path.of(System.getProperty("outrider.build.directory", "target"), "quarkus-app");
            reader.type(
                    first,
                    STAND_INS + MUCH_MEMORY + "rm -r target/*; cp -r '%s' target".formatted(jvmBuild.toAbsolutePath()));

            assertThat(
                            reader.type(
                                    first,
                                    "PATH=/run/old-buildx:$PATH sudo helm-free-deploy/bootstrap.sh --domain example.org"
                                            + " --email admin@example.org --public --build auto --profiles 'edge observability' 2>&1"))
                    .containsSubsequence(
                            "taking the native build",
                            "x86-64-v2",
                            "taking the JVM build",
                            "docker build makes",
                            "where to look");
            first.sh(
                    "docker run -d -l traefik.enable=true -l 'traefik.http.routers.wiki.rule=Host(`wiki.example.org`)' --expose 80 nginx:1.31");
            awaitWords(() -> hosts.get(first, "wiki.example.org"), "200 served by");

            DockerHost second = hosts.up(2);
            assertThat(reader.type(first, "sudo outrider node add root@10.8.0.2 --public 2>&1"))
                    .contains("with the profiles edge logs", "grafana/alloy", "is a node, one of 2")
                    .doesNotContain("do not reach Loki");

            awaitWords(
                    () -> first.run("curl -s 127.0.0.1:9090/api/v1/query -d query=outrider_build_info")
                            .said(),
                    "\"instance\":\"node2.example.org\"");
            for (DockerHost host : List.of(first, second)) {
                assertThat(host.sh("docker exec bolabaden-alloy-1 printenv NODE LOKI_URL")
                                .lines())
                        .containsExactly(host.name(), "http://10.8.0.1:3100/loki/api/v1/push");
            }
            assertThat(second.sh(ASK_THE_GATES))
                    .as("the stand-in for Loki has no port, so a push that passes gets 503")
                    .isEqualTo("401 503 403 200 403 ");
            assertThat(first.sh(ASK_FROM_A_CONTAINER)).isEqualTo("3100 401\n9180 401\n");
            assertThat(second.sh("docker ps --format '{{.Names}}'")).doesNotContain("loki", "grafana", "prometheus");
        }
    }

    private static void awaitWords(Callable<String> response, String words) {
        await().atMost(Duration.ofMinutes(4))
                .pollInterval(Duration.ofSeconds(2))
                .untilAsserted(() -> assertThat(response.call()).contains(words));
    }
}
