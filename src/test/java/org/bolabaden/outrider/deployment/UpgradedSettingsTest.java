package org.bolabaden.outrider.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.bolabaden.outrider.blackbox.Debian;
import org.bolabaden.outrider.features.fleet.traefik.TraefikProcess;
import org.bolabaden.outrider.features.fleet.traefik.model.FileConfigParser;
import org.bolabaden.outrider.released.ReleasedProgram;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A node of the last release is upgraded and gets discovery. It keeps what its owner has changed in traefik.yml. */
@Tag("slow")
@Tag("long")
class UpgradedSettingsTest {
    private static final String TRUSTED = "/entryPoints/%s/forwardedHeaders/trustedIPs";
    private static final String ADDRESS = "    address: \":443\"\n";
    private static final String TRANSPORT = "    transport:\n";
    private static final String METRICS = "  # Health, metrics and API";
    private static final String CDN =
            "    forwardedHeaders:\n      trustedIPs: [198.51.100.0/24, \"2001:db8::/32\"]  # the CDN\n";

    @TempDir
    static Path released;

    @TempDir
    Path root;

    private Bootstrapped node;
    private Path file;

    @BeforeAll
    static void aNodeOfTheRelease() {
        Debian.succeed(120, "sh", "-ec", """
                git -c core.autocrlf=false archive $1 helm-free-deploy | tar -x -C $0
                $0/helm-free-deploy/bootstrap.sh --no-input --root $0/node --domain example.org --email admin@example.org \\
                    --name node1 --address 10.8.0.1 --nodes 'node1=10.8.0.1 node2=10.8.0.2' --set DISCOVERY=no
                """, released.toString(), ReleasedProgram.COMMIT);
    }

    @BeforeEach
    void aCopyOfIt() {
        Debian.succeed(30, "cp", "-aT", released.resolve("node").toString(), root.toString());
        node = Bootstrapped.at(root);
        file = node.etc().resolve("traefik/traefik.yml");
        node.edit(node.etc().resolve("node.env"), "DISCOVERY=\"no\"", "DISCOVERY=\"yes\"");
    }

    /** Runs the step of upgrade.sh that writes the files. {@code NodesComeAndGoIT} runs all of that script. */
    private JsonNode upgraded(String... options) {
        Bootstrapped.Ended ended = Bootstrapped.run(root, Map.of(), options);
        ended.assertExit(0);
        // This reader refuses a key that stands twice.
        Deployment.yaml(file);
        return FileConfigParser.yaml(Deployment.text(file)).node();
    }

    private static List<String> trusted(JsonNode settings, String entryPoint) {
        return settings.at(TRUSTED.formatted(entryPoint))
                .valueStream()
                .map(JsonNode::asText)
                .toList();
    }

    static Stream<List<String>> theOwnersListOfACdn() {
        return Stream.of(
                List.of(ADDRESS, CDN),
                List.of(TRANSPORT, CDN),
                List.of(
                        METRICS,
                        "    forwardedHeaders:\n      trustedIPs:\n      # IPv4\n      - 198.51.100.0/24\n      - 2001:db8::/32\n"),
                List.of(
                        TRANSPORT,
                        "    forwardedHeaders: {insecure: false, trustedIPs: [198.51.100.0/24, '2001:db8::/32']}\n"),
                List.of(
                        METRICS,
                        "    forwardedHeaders:\n      trustedIPs: &cdn [\n        198.51.100.0/24,  # IPv4\n        2001:db8::/32\n      ]\n"));
    }

    @ParameterizedTest
    @MethodSource("theOwnersListOfACdn")
    void theNodesJoinTheOwnersListAndLeaveItAgain(List<String> placeAndLines) {
        node.edit(file, placeAndLines.getFirst(), placeAndLines.getLast() + placeAndLines.getFirst());

        assertThat(trusted(upgraded(), "websecure"))
                .containsExactly("10.8.0.1", "10.8.0.2", "198.51.100.0/24", "2001:db8::/32");
        assertThat(trusted(upgraded("--nodes", "node1=10.8.0.1"), "websecure"))
                .containsExactly("10.8.0.1", "198.51.100.0/24", "2001:db8::/32");
    }

    @Test
    void traefikTakesTheNewSettingsWithAllOfTheOwnersChanges() throws IOException {
        node.edit(
                file,
                METRICS,
                "  mail:\n    address: \":2525\"\n" + METRICS,
                TRANSPORT,
                CDN + TRANSPORT,
                "api: {dashboard: false}",
                "api: {dashboard: true}",
                "log: {level: INFO",
                "experimental:\n  plugins:\n    stamp: {moduleName: example.org/stamp, version: v1.0.0}\nlog: {level: DEBUG");

        JsonNode settings = upgraded();

        assertThat(trusted(settings, "web")).containsExactly("10.8.0.1", "10.8.0.2");
        assertThat(trusted(settings, "websecure")).contains("10.8.0.2", "198.51.100.0/24");
        assertThat(settings.at("/entryPoints/mail")).hasToString("{\"address\":\":2525\",\"reusePort\":\"true\"}");
        assertThat(settings.at("/entryPoints/websecure/proxyProtocol").toString())
                .contains("10.8.0.2");
        assertThat(settings.at("/api/dashboard").asBoolean()).isTrue();
        assertThat(settings.toString()).contains("example.org/stamp", "DEBUG");
        assertThat(Bootstrapped.run(root, Map.of()).said()).contains("there is nothing to do");
        assertThat(whatTraefikSays()).contains("Static configuration loaded", "198.51.100.0/24");
    }

    /**
     * Traefik runs without a network, until it has read its settings. The tests' Traefik is older than
     * aliasHeadersStrategy.
     */
    private String whatTraefikSays() throws IOException {
        Path copy = Files.writeString(
                root.resolve("traefik.yml"),
                Deployment.text(file)
                        .replaceAll("aliasHeadersStrategy: delete(, )?", "")
                        .replace("http: {}", ""));
        return Debian.run(60, "bash", "-c", """
                        cd "${1%/*}"
                        exec 3< <(exec unshare --map-root-user --net "$0" --configfile="$1" 2>&1)
                        sed '/Static configuration loaded/q' <&3
                        kill -9 $!
                        """, TraefikProcess.program().toString(), copy.toString())
                .said();
    }

    @Test
    void aListThatTheNodesCannotJoinIsNamedAndNothingIsWritten() {
        node.edit(file, ADDRESS, ADDRESS + "    forwardedHeaders:\n      trustedIPs: *cdn\n");
        node.edit(file, "\nentryPoints:", "\nx-cdn: &cdn [198.51.100.0/24]\nentryPoints:");
        Map<String, String> before = Bootstrapped.tree(root);

        Bootstrapped.Ended ended = Bootstrapped.run(root, Map.of());

        assertThat(ended.exit()).isEqualTo(2);
        assertThat(ended.said()).contains("your forwardedHeaders in " + file, "without aliases");
        assertThat(Bootstrapped.tree(root)).isEqualTo(before);
    }
}
