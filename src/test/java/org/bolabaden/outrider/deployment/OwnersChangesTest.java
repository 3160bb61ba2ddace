package org.bolabaden.outrider.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.bolabaden.outrider.blackbox.Debian;
import org.bolabaden.outrider.released.ReleasedProgram;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** bootstrap.sh keeps what a node's owner has written, and gives an existing node nothing new unless it is asked to. */
@Tag("slow")
@Tag("long")
class OwnersChangesTest {
    /** The one line that an upgrade adds to watcher.yaml unasked. */
    private static final String TWO = "node1.example.org=10.8.0.1 node2.example.org=10.8.0.2";

    @TempDir
    Path directory;

    private static JsonNode traefik(Bootstrapped node) {
        return new ObjectMapper().valueToTree(Deployment.yaml(node.etc().resolve("traefik/traefik.yml")));
    }

    private Bootstrapped.Ended again(String... options) {
        Bootstrapped.Ended ended = Bootstrapped.run(directory, Map.of(), options);
        ended.assertExit(0);
        return ended;
    }

    @Test
    void additionsSurviveWhileNodesComeAndGoOnTheNextLine() {
        Bootstrapped node = Bootstrapped.first(directory, Map.of());
        node.edit(
                node.etc().resolve("traefik/traefik.yml"),
                "kept by bootstrap.sh\n    transport:",
                "kept by bootstrap.sh\n        - 198.51.100.7\n    transport:",
                "level: INFO",
                "level: DEBUG");
        node.edit(node.etc().resolve("haproxy/base.cfg"), "maxconn 8000", "maxconn 9000");
        String trusted = "/entryPoints/websecure/forwardedHeaders/trustedIPs";

        again("--nodes", TWO, "--set", "TRAEFIK_READ_TIMEOUT=1h");
        assertThat(traefik(node).at(trusted)).hasToString("[\"10.8.0.1\",\"10.8.0.2\",\"198.51.100.7\"]");
        assertThat(traefik(node).toString()).contains("DEBUG", "\"readTimeout\":\"1h\"");

        again("--nodes", "node1.example.org=10.8.0.1");
        assertThat(traefik(node).at(trusted)).hasToString("[\"10.8.0.1\",\"198.51.100.7\"]");
        assertThat(node.etc().resolve("haproxy/base.cfg")).content().contains("maxconn 9000");
        assertThat(again().said()).contains("there is nothing to do");
    }

    @Test
    void aChangeOfALineThatTheOwnerHasChangedIsRefusedAndNothingIsWritten() {
        Bootstrapped node = Bootstrapped.first(directory, Map.of());
        node.edit(node.etc().resolve("traefik/traefik.yml"), "idleTimeout: 180s", "idleTimeout: 1h");
        Map<String, String> before = Bootstrapped.tree(directory);

        Bootstrapped.Ended ended = Bootstrapped.run(directory, Map.of(), "--set", "TRAEFIK_READ_TIMEOUT=2h");

        assertThat(ended.exit()).isEqualTo(2);
        assertThat(ended.said()).contains("idleTimeout: 1h", "readTimeout: 2h", "nothing was changed");
        assertThat(Bootstrapped.tree(directory)).isEqualTo(before);
    }

    /** The node that the bootstrap.sh of that commit makes. */
    private Bootstrapped released(String commit, Path scripts) {
        Bootstrapped.Ended made = Bootstrapped.script(
                List.of(
                        "bash",
                        "-c",
                        "git -c core.autocrlf=false archive $1 helm-free-deploy | tar -C $2 -x && $2/helm-free-deploy/bootstrap.sh --no-input --root $3",
                        "-",
                        commit,
                        scripts.toString(),
                        directory.toString()),
                Map.of(
                        "NODE", "node1.example.org",
                        "NODE_ADDRESS", "10.8.0.1",
                        "NODES", TWO,
                        "DOMAIN", "example.org",
                        "ACME_EMAIL", "admin@example.org",
                        "CF_DNS_API_TOKEN", "secret"));
        made.assertExit(0);
        return Bootstrapped.at(directory);
    }

    /** A node that began before discovery and the registry of peers, and has been upgraded to the last release. */
    private Bootstrapped begunWithTheSecondRelease(Path scripts) {
        released("151b60d", scripts);
        released("0c4a58c", scripts);
        return released(ReleasedProgram.COMMIT, scripts);
    }

    @ParameterizedTest
    @ValueSource(strings = {"a2d4c0e", "0c4a58c"})
    void aNodeOfAnOlderReleaseIsRefusedAndNothingIsWritten(String commit, @TempDir Path scripts) {
        released(commit, scripts);
        Map<String, String> before = Bootstrapped.tree(directory);

        Bootstrapped.Ended ended = Bootstrapped.run(directory, Map.of());

        assertThat(ended.exit()).isEqualTo(2);
        assertThat(ended.said()).hasLineCount(1).contains("upgrade to 0.8.0 first");
        assertThat(Bootstrapped.tree(directory)).isEqualTo(before);
    }

    @Test
    void aNodeThatHasLostItsDataIsSetUpAgainWithTheOwnersChanges() {
        Bootstrapped node = Bootstrapped.first(directory, Map.of());
        node.edit(node.etc().resolve("traefik/traefik.yml"), "level: INFO", "level: DEBUG");
        Debian.succeed(30, "rm", "-r", node.state().toString());

        again();

        assertThat(traefik(node).at("/log/level").asText()).isEqualTo("DEBUG");
    }

    @Test
    void aNodeOfAReleaseKeepsItsFilesAndGetsNoDiscovery(@TempDir Path scripts) {
        Bootstrapped node = begunWithTheSecondRelease(scripts);
        node.edit(node.etc().resolve("traefik/traefik.yml"), "level: INFO", "level: DEBUG");
        node.edit(node.etc().resolve("haproxy/base.cfg"), "maxconn 8000", "maxconn 9000");
        List<Path> own = List.of(
                node.etc().resolve("node.env"),
                node.etc().resolve("watcher.yaml"),
                node.etc().resolve("services.yaml"));
        List<String> before = own.stream().map(Deployment::text).toList();

        again();

        assertThat(own).noneMatch(Files::isSymbolicLink).map(Deployment::text).isEqualTo(before);
        assertThat(node.etc().resolve("distribution.yaml")).doesNotExist();
        assertThat(node.etc().resolve("haproxy/base.cfg"))
                .content()
                .contains("maxconn 9000")
                .doesNotContain("hard-stop-after");
        assertThat(traefik(node).toString())
                .contains("DEBUG", "aliasHeadersStrategy", "reusePort", "cloudflare")
                .doesNotContain("docker", "proxyProtocol");
    }

    @ParameterizedTest
    @ValueSource(strings = {"  hard-stop-after 30m", "  hard-stop-after 24h", ""})
    void aRestoreTakesTheInstallersClockForOldWorkersAwayAndLeavesTheOwners(String line, @TempDir Path scripts) {
        Bootstrapped node = released("633e50a", scripts);
        Path base = node.etc().resolve("haproxy/base.cfg");
        node.edit(base, "  hard-stop-after 30m", line, "maxconn 8000", "maxconn 9000");

        assertThat(Bootstrapped.run(directory, Bootstrapped.RESTORING).exit()).isZero();

        assertThat(Deployment.text(base).lines().filter(one -> one.contains("hard-stop-after")))
                .isEqualTo(line.contains("24h") ? List.of(line) : List.of());
    }

    @Test
    void aNodeOfAReleaseGetsDiscoveryAndTheRegistryOfPeersWhenAsked(@TempDir Path scripts) throws IOException {
        Bootstrapped node = begunWithTheSecondRelease(scripts);
        node.edit(
                node.etc().resolve("services.yaml"), "version: 1\n", "version: 1\ninclude: [\"services.d/*.yaml\"]\n");
        Files.writeString(
                Files.createDirectory(node.etc().resolve("services.d")).resolve("a.yaml"), "http: {}\n");
        String registry = Deployment.text(node.etc().resolve("services.yaml"));
        String watcher = Deployment.text(node.etc().resolve("watcher.yaml"));

        again("--set", "DISCOVERY=yes", "--set", "REGISTRY=peers");

        assertThat(node.etc().resolve("registry/services.yaml")).hasContent(registry);
        assertThat(node.etc().resolve("services.d/a.yaml").toRealPath())
                .isEqualTo(node.etc().resolve("registry/services.d/a.yaml").toRealPath());
        assertThat(node.etc().resolve("services.yaml")).isSymbolicLink();
        assertThat(Deployment.text(node.etc().resolve("watcher.yaml")))
                .startsWith(watcher)
                .contains("\ndiscovery: ", "\nsource: registry/services.yaml");
        assertThat(traefik(node).at("/providers/docker/exposedByDefault").asBoolean(true))
                .isFalse();
        assertThat(again().said()).contains("there is nothing to do");
    }

    @Test
    void aRegistryThatIncludesOtherFilesIsNotCopiedWithoutThem(@TempDir Path scripts) throws IOException {
        Bootstrapped node = begunWithTheSecondRelease(scripts);
        node.edit(node.etc().resolve("services.yaml"), "version: 1\n", "version: 1\ninclude: [\"sites/*.yaml\"]\n");

        Bootstrapped.Ended ended = Bootstrapped.run(directory, Map.of(), "--set", "REGISTRY=peers");

        ended.assertExit(2);
        assertThat(ended.said()).contains("services.yaml includes sites/*.yaml");
        assertThat(node.etc().resolve("registry/services.yaml")).doesNotExist();
    }

    @Test
    void anOptionThatWatcherYamlDoesNotFollowIsNamed() {
        Bootstrapped.first(directory, Map.of());

        assertThat(again("--email", "other@example.org", "--set", "DOCKER_ADDRESS=172.17.0.1")
                        .said())
                .contains(
                        "watcher.yaml is not updated by the installer, and lacks other@example.org",
                        "lacks 172.17.0.1");
    }

    @Test
    void aNewHostThatHasARegistryAlreadyKeepsItWhereItIs() throws IOException {
        Files.writeString(
                Files.createDirectories(directory.resolve("etc/bolabaden")).resolve("services.yaml"), "version: 1\n");

        Bootstrapped node = Bootstrapped.first(directory, Map.of());

        assertThat(Files.isSymbolicLink(node.etc().resolve("services.yaml"))).isFalse();
        assertThat(node.etc().resolve("watcher.yaml")).content().doesNotContain("\nsource:");
    }

    @Test
    void aFileInPlaceOfTheRegistrysLinkIsNamedAndKept() throws IOException {
        Path link = Bootstrapped.first(directory, Map.of()).etc().resolve("services.yaml");
        Files.delete(link);
        Files.writeString(link, "version: 1\n");

        assertThat(again().said()).contains(link + " is not read");
        assertThat(link).hasContent("version: 1\n");
    }
}
