package org.bolabaden.outrider.blackbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.awaitility.core.ThrowingRunnable;
import org.bolabaden.outrider.core.haproxy.HaproxyVersion;
import org.bolabaden.outrider.deployment.ManualSection;
import org.bolabaden.outrider.features.fleet.traefik.TraefikProcess;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The manual's example of three nodes with one services.yaml, on hosts with Debian's /etc/hosts. */
@Tag("long")
class OneServicesYamlIT {
    private static final ManualSection SECTION = ManualSection.ONE_SERVICES_YAML;

    @TempDir
    Path directory;

    @Test
    void theFilesLackNothingAndShareADrainFindThePrimaryAndCountRequests() throws IOException {
        try (NodesInNamespaces nodes = new NodesInNamespaces(directory, 3)) {
            List<SeedNode> all = new ArrayList<>();
            for (int number = 1; number <= 3; number++) {
                all.add(install(nodes, number));
            }
            SeedNode first = all.getFirst();
            SeedNode third = all.getLast();
            assertThat(first.outrider("lint").err().lines()).noneMatch(line -> line.contains(" is not set"));
            for (int number = 1; number <= 3; number++) {
                start(all.get(number - 1), nodes.home(number), number);
            }

            for (SeedNode node : all) {
                eventually(() -> assertThat(node.page("dozzle.example.org")).isEqualTo("dozzle on node3"));
            }
            for (int number = 1; number <= 3; number++) {
                String proxy = NodesInNamespaces.address(number);
                eventually(() -> assertThat(first.output("timeout", "5", "redis-cli", "-h", proxy, "set", "a", "1"))
                        .isEqualTo("OK"));
            }
            assertThat(first.page("example.org")).isEqualTo("site on node1");
            Artefact.Ended drain = third.outrider("drain", "example.org/node1.example.org:8080");
            assertThat(drain.err()).isEmpty();
            eventually(() -> assertThat(first.page("example.org")).isEqualTo("site on node2"));
            String metrics = "http://" + NodesInNamespaces.address(1) + ":9180/metrics";
            eventually(() -> assertThat(third.output("curl", "-sS", "-m", "5", metrics))
                    .containsPattern("outrider_service_requests_total.service=.example.org.*} [1-9]"));
        }
    }

    private static SeedNode install(NodesInNamespaces nodes, int number) throws IOException {
        SeedNode node = new SeedNode(nodes, number, NodesInNamespaces.address(number) + ":9180");
        Path hosts = node.host().etc("hosts");
        Files.writeString(hosts, Files.readString(hosts).replace("bolabaden.org", "example.org"));
        node.useDebiansHostsFile();
        List<String> files = SECTION.blocks("yaml");
        node.sidecar()
                .services(files.getFirst().replace("10.8.0.", "10.99.0.1"))
                .write(
                        "watcher.yaml",
                        files.getLast()
                                .replace("node1", node.toString())
                                .replace("10.8.0.1", NodesInNamespaces.address(number))
                                .replace("/run/haproxy", nodes.home(number).toString()));
        Files.writeString(
                node.host().etc("traefik/traefik.yml"),
                SECTION.blocks("yaml traefik").getFirst());
        for (String token : List.of("api_token", "peers_token")) {
            Files.setPosixFilePermissions(
                    Files.writeString(node.sidecar().directory().resolve(token), token.repeat(6)),
                    PosixFilePermissions.fromString("rw-r-----"));
        }
        return node;
    }

    private static void start(SeedNode node, Path home, int number) throws IOException {
        List<String> files = redisFiles(number);
        String directory = "dir " + home + "\n";
        if (number == 3) {
            node.startSite("dozzle", 9999);
        } else {
            node.startSite("site", 8080);
            Path file = Files.writeString(home.resolve("redis.conf"), directory + files.getFirst());
            node.start("redis", "redis-server", file.toString());
        }
        Path sentinel = Files.writeString(home.resolve("sentinel.conf"), directory + files.getLast());
        node.start("sentinel", "redis-server", sentinel.toString(), "--sentinel");
        node.start("traefik", TraefikProcess.program().toString(), "--configFile=/etc/traefik/traefik.yml");
        node.sidecar().launch();
        eventually(() -> assertThat(node.host().etc("haproxy/haproxy.cfg")).exists());
        node.start(
                "haproxy",
                HaproxyVersion.V2_6.program().toString(),
                "-W",
                "-db",
                "-S",
                home.resolve("master.sock") + ",mode,660",
                "-f",
                "/etc/haproxy/haproxy.cfg");
    }

    /** Returns the manual's redis.conf and sentinel.conf, changed as it says for two servers without a password. */
    private static List<String> redisFiles(int number) {
        String leftOut = "PASSWORD|min-replicas-to-write" + (number == 1 ? "|^replicaof" : "");
        String both = ManualSection.REDIS_SETTINGS
                .blocks("text")
                .getFirst()
                .replaceAll("(?m)^.*(" + leftOut + ").*\n", "")
                .replace("10.8.0.2", NodesInNamespaces.address(number))
                .replace("10.8.0.1", NodesInNamespaces.address(1));
        return Stream.of(both.split("\n\n"))
                .map(file -> "protected-mode no\n" + file + "\n")
                .toList();
    }

    private static void eventually(ThrowingRunnable assertion) {
        await().atMost(Sidecar.TIMEOUT).untilAsserted(assertion);
    }
}
