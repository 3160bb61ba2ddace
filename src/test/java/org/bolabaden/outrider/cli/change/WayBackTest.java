package org.bolabaden.outrider.cli.change;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.bolabaden.outrider.blackbox.Debian;
import org.bolabaden.outrider.features.fleet.docker.ContainerRun;
import org.bolabaden.outrider.features.fleet.docker.DockerApi;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A real Docker with each of its image stores, in namespaces of its own. The shop's script gives Compose a password. */
@Tag("slow")
@Tag("long")
class WayBackTest {
    private static final String DAEMON = """
            mount -t tmpfs none /run; mount -t tmpfs none /opt; mkdir -p /etc/docker; mount -t tmpfs none /etc/docker
            exec dockerd --data-root "$PWD/data" --host "$DOCKER_HOST" --feature containerd-snapshotter=%s --iptables=false --ip6tables=false \\
                --exec-opt native.cgroupdriver=cgroupfs --cgroup-parent /$CGROUP
            """;
    private static final String PROJECT = """
            mkdir root; cp -L --parents /bin/sh /bin/sleep $(ldd /bin/sleep | grep -o '/[^ ]*') root
            printf '%s\\n' 'FROM scratch' 'COPY root /' 'VOLUME /cache' 'CMD ["/bin/sleep", "600"]' >Dockerfile
            cat >compose.yaml <<'END'
            name: shop
            x-service: &service {image: "shop:${TAG:-1}", stop_signal: KILL, restart: unless-stopped}
            services:
              web:
                <<: *service
                environment: {PASSWORD: "${PASSWORD}"}
                labels: {release: "${TAG:-1}"}
                networks: {front: {aliases: [www], ipv4_address: 10.99.7.7}, back: {mac_address: "06:00:00:00:00:07"}}
                volumes: [/uploads, "named:/named", "./root:/root:ro"]
              tunnel: {<<: *service, network_mode: "service:web"}
            networks: {front: {ipam: {config: [{subnet: 10.99.7.0/24}]}}, back: {}}
            volumes: {named: {}}
            END
            docker build -q -t shop:1 .; PASSWORD=quince docker compose up -d
            docker exec shop-web-1 /bin/sh -c 'echo 1 >/written'
            """;
    private static final String SETTINGS = """
            docker inspect shop-web-1 shop-tunnel-1 -f '{{.Image}} {{.State.Running}} {{.Config.Env}} {{.Config.Labels}} {{.HostConfig.RestartPolicy}}
            {{range .Mounts}}{{println .Name .Source .Destination .RW}}{{end}}
            {{range $name, $in := .NetworkSettings.Networks}}{{println $name $in.Aliases $in.IPAMConfig}}{{end}}' | sort
            docker inspect shop-web-1 -f '{{.NetworkSettings.Networks.shop_back.MacAddress}}'
            """;
    private static final String BUILD = "echo $RANDOM >root/bad; docker build -q -t shop:${TAG:-1} .; ";
    private static final String ALL =
            "docker ps -a --format {{.Names}}; docker images --format {{.Repository}}:{{.Tag}}";

    @TempDir
    Path directory;

    private Path programs;
    private Process daemon;
    private DockerApi docker;

    private String[] shell(String script) {
        return new String[] {
            "env",
            "-C",
            directory.toString(),
            "DOCKER_CONFIG=" + directory,
            "DOCKER_HOST=unix://" + docker.socket(),
            "CGROUP=" + directory.getFileName(),
            "bash",
            "-ec",
            "PATH=" + programs + ":$PATH:/usr/sbin\n" + script
        };
    }

    private String sh(String script) {
        return Debian.succeed(120, shell(script));
    }

    private void start(boolean containerdStore) throws IOException {
        Debian.needRoot();
        programs =
                Path.of(Debian.succeed(600, ".ci/newer-docker").lines().toList().getLast());
        docker = new DockerApi(directory.resolve("docker.sock"));
        Files.createSymbolicLink(directory.resolve("cli-plugins"), programs);
        Files.writeString(directory.resolve("daemon"), DAEMON.formatted(containerdStore));
        daemon = new ProcessBuilder(
                        shell("exec unshare --net --mount --pid --kill-child --mount-proc sh -e daemon >log 2>&1"))
                .start();
        await().atMost(Duration.ofMinutes(1))
                .ignoreExceptions()
                .until(() -> docker.containers().isEmpty());
        sh(PROJECT);
    }

    @AfterEach
    void stop() throws InterruptedException {
        if (daemon != null) {
            Debian.run(60, shell("docker rm -f $(docker ps -aq)"));
            daemon.destroyForcibly().waitFor();
            Debian.run(60, shell("find /sys/fs/cgroup -depth -type d -path \"*/$CGROUP*\" -exec rmdir {} +"));
        }
    }

    private List<ContainerRun> containers() throws IOException {
        return docker.runs(container -> container.project().equals("shop"));
    }

    private WayBack secured() throws IOException {
        WayBack way = new WayBack(docker, containers());
        way.secure();
        return way;
    }

    @ParameterizedTest(name = "the containerd store: {0}")
    @ValueSource(booleans = {false, true})
    void theContainersComeBackWithTheirImagesAndSettingsAndAGoodReleaseLeavesNothing(boolean containerdStore)
            throws IOException {
        start(containerdStore);
        String settings = sh(SETTINGS);

        for (String release : List.of(
                "export TAG=2; " + BUILD + "docker compose up -d; docker image prune -af",
                "PASSWORD=other docker compose up -d",
                BUILD + "docker compose up -d; docker image prune -f",
                BUILD + "docker compose down; docker compose up -d; docker image prune -af")) {
            List<ContainerRun> before = containers();
            WayBack way = secured();
            sh(release);
            ContainerChanges changes = new ContainerChanges(before, containers());
            List<ContainerRun> earlier = changes.toRestore(Set.of("shop-web-1"));
            way.restore(earlier, changes.inTheWayOf(earlier, List.of()));
            way.tidy(false);

            assertThat(sh(SETTINGS)).as(release).isEqualTo(settings).contains("PASSWORD=quince");
        }

        WayBack way = secured();
        sh("export TAG=3; " + BUILD + "docker compose up -d");
        way.tidy(true);
        assertThat(sh(ALL)).contains("shop:3").doesNotContain("outrider");
    }

    @Test
    void anImageThatABuildHasDroppedIsNamedBeforeAnythingChanges() throws IOException {
        start(true);
        sh(BUILD);
        WayBack way = new WayBack(docker, containers());

        assertThatThrownBy(way::secure)
                .hasMessageContainingAll("there is no way back", "its image shop:1", "leave out --rollback");
        way.tidy(false);
        assertThat(sh(ALL)).doesNotContain("outrider");
    }

    @ParameterizedTest
    @ValueSource(strings = {"secrets", "configs"})
    void soIsAFileThatComposeHasCopiedIntoAContainer(String kind) throws IOException {
        start(false);
        sh("""
                echo '{services: {web: {%1$s: [key]}}, %1$s: {key: {environment: PASSWORD}}}' >compose.override.yaml
                PASSWORD=quince docker compose up -d
                """.formatted(kind));

        assertThatThrownBy(this::secured).hasMessageMatching(".*Compose has copied (/run/secrets)?/key .*");
    }
}
