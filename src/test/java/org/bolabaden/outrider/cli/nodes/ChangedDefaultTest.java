package org.bolabaden.outrider.cli.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.bolabaden.outrider.core.config.load.ConfigurationDirectory;
import org.bolabaden.outrider.features.fleet.docker.Container;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChangedDefaultTest {
    @TempDir
    Path directory;

    private List<String> warnings(boolean pooled, String line) throws Exception {
        Files.writeString(
                directory.resolve("watcher.yaml"),
                "{node: a, state_dir: '%s', templates: [{input: 'builtin:haproxy-tcp', output: tcp.cfg}]}"
                        .formatted(directory));
        Files.writeString(
                directory.resolve("services.yaml"),
                "tcp: {db: {port: 5000, backends: [a:7000, b:7000], %s}}".formatted(line));
        Files.writeString(directory.resolve("primaries.json"), """
            {"services": {"db": {"source": "default", "epoch": 0, "since": "2027-01-05T16:06:50Z", "by_votes": false,
              "proof": "", "listed": {"first": {"host": "a", "port": 7000}, "others": [], "pooled": %s}}}}
            """.formatted(pooled));
        ConfigurationDirectory files = new ConfigurationDirectory(directory, Map.of());
        return ChangedDefault.warnings(files.settings(), files.registry(files.settings()));
    }

    @Test
    void backendsThatAllGetSessionsAreListedUntilALineSaysWhatTheyAre() throws Exception {
        assertThat(warnings(true, ""))
                .singleElement()
                .asString()
                .contains("db ", "'balance: roundrobin'", "'primary: a'");
        assertThat(warnings(true, "balance: roundrobin")).isEmpty();
        assertThat(warnings(false, "")).isEmpty();
    }

    @Test
    void aNodeWithPeersIsAskedWhetherItIsPublicUntilItHasSaidIt() throws Exception {
        String fleet = "peers: {token_file: token}";
        String two = "a: {address: 10.8.0.1}, b: {address: 10.8.0.2}";

        assertThat(findings(fleet, two)).singleElement().satisfies(finding -> {
            assertThat(finding.change()).startsWith("a has not said").endsWith(": own.example.org.");
            assertThat(finding.fix()).contains("'public: true'", "'public: false'");
        });
        assertThat(findings(fleet + ", public: true", two)).isEmpty();
        assertThat(findings(fleet + ", public: false", two)).isEmpty();
        assertThat(findings(fleet, "a: {address: 10.8.0.1}")).isEmpty();
        assertThat(findings("", two)).as("a lone sidecar that lists machines").isEmpty();
    }

    @Test
    void aPrivateTcpServiceIsListedWhileDockerPublishesItsPortToStrangers() throws Exception {
        String lone = "a: {address: 10.8.0.1}";

        assertThat(findings("public: true", lone, databaseAt("")))
                .singleElement()
                .satisfies(finding -> assertThat(finding.change()).contains("db on a", "15432"));
        assertThat(findings("public: true", lone, databaseAt("10.8.0.1"))).isEmpty();
        assertThat(findings("public: false", lone, databaseAt(""))).isEmpty();
    }

    private static Container databaseAt(String address) {
        List<Container.Port> ports = List.of(new Container.Port(5432, 15432, address, false));
        return new Container("db", "db", "postgres", Map.of("outrider.tcp", "5432"), ports, false, Optional.empty());
    }

    private List<ChangedDefault.Finding> findings(String lines, String nodes, Container... running) throws Exception {
        Files.writeString(directory.resolve("token"), "7c0f6b1e-52d4-4a39-9e86-b3d1f04a27c5");
        Files.writeString(
                directory.resolve("watcher.yaml"), "{node: a, state_dir: '%s', %s}".formatted(directory, lines));
        Files.writeString(directory.resolve("services.yaml"), """
            nodes: {%s}
            http:
              own.example.org: {backends: ['a:80']}
              nas.home.arpa: {backends: ['a:81']}
              given.example.org: {backends: ['a:82'], public: true}
              other.example.org: {backends: ['b:80']}
            """.formatted(nodes));
        ConfigurationDirectory files = new ConfigurationDirectory(directory, Map.of());
        NodeBeforeUpgrade read =
                NodeBeforeUpgrade.read(files.settings(), files.registry(files.settings()), UnaryOperator.identity());
        return ChangedDefault.findings(
                new NodeBeforeUpgrade(
                        read.name(),
                        read.settings(),
                        read.registry(),
                        read.saved(),
                        read.formerPools(),
                        read.primaries(),
                        List.of(running),
                        read.refused()),
                Set.of());
    }
}
