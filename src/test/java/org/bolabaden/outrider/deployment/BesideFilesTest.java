package org.bolabaden.outrider.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.bolabaden.outrider.features.fleet.traefik.model.FileConfigParser;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfigTree;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What bootstrap.sh makes for the profile beside, of what {@code outrider check-traefik} has told it. */
@Tag("slow")
class BesideFilesTest {
    private static final String FACTS = """
            CONTAINER=proxy
            NETWORK=host
            DIRECTORY=/etc/bolabaden/beside/routes
            EDGE=https://10.8.0.1:8443
            HTTPS_ENTRYPOINT=https
            CERT_RESOLVER=le
            MOUNT=/srv/my "$tack" & co/tls.yml:tls.yml
            GROUP=1234
            """;

    @TempDir
    Path directory;

    private static TraefikConfigTree read(Path file) throws IOException {
        return FileConfigParser.yaml(Files.readString(file));
    }

    @Test
    void theIncludedFileRunsTheBundlesProgramsAndMeetsNothingOfTheUsers() throws IOException {
        Path etc = Bootstrapped.at(directory).etc();
        Files.writeString(Files.createDirectories(etc.resolve("beside")).resolve("traefik.env"), FACTS);

        Bootstrapped.Ended ended = Bootstrapped.run(
                directory,
                Map.of(),
                "--beside",
                "--domain=example.org",
                "--name=n1",
                "--address=10.8.0.1",
                "--set=DOCKER_ADDRESS=172.17.0.1");

        ended.assertExit(0);
        TraefikConfigTree file = read(etc.resolve("beside/compose.yaml"));
        TraefikConfigTree bundle =
                read(Path.of("helm-free-deploy/compose.yaml")).at("services");
        assertThat(file.beyond("x-outrider")).containsExactly("services");
        for (String name : List.of("outrider", "haproxy", "docker-filter")) {
            TraefikConfigTree service = file.at("services", name.equals("outrider") ? name : "outrider-" + name);
            assertThat(service.at("labels", "traefik.enable").text()).isEqualTo("false");
            for (String key : List.of("image", "command", "network_mode", "read_only", "cap_drop", "ulimits")) {
                assertThat(service.at(key).node())
                        .as(name + " " + key)
                        .isEqualTo(bundle.at(name, key).node());
            }
        }
        TraefikConfigTree outrider = file.at("services", "outrider");
        assertThat(outrider.at("user").text()).isEqualTo("65532:1234");
        assertThat(outrider.at("volumes").items().getLast().at("source").text())
                .isEqualTo("/srv/my \"$$tack\" & co/tls.yml");

        TraefikConfigTree watcher = read(etc.resolve("watcher.yaml"));
        assertThat(watcher.at("traefik").node())
                .hasToString("{\"https_entrypoint\":\"https\",\"cert_resolver\":\"le\"}");
        assertThat(watcher.at("discovery", "edge").text()).isEqualTo("https://10.8.0.1:8443");
        assertThat(watcher.at("haproxy", "tcp_bind").node()).hasToString("[\"10.8.0.1\",\"172.17.0.1\"]");
        assertThat(watcher.keys()).doesNotContain("certificates");
        assertThat(Bootstrapped.run(directory, Map.of()).said()).contains("there is nothing to do");
        assertThat(Bootstrapped.run(directory, Map.of(), "--profiles=edge").said())
                .contains("sudo outrider uninstall");
    }

    @Test
    void aNodeWithTheBundlesTraefikIsNotTurnedIntoOneBeside() {
        Bootstrapped.first(directory, Map.of());
        Map<String, String> before = Bootstrapped.tree(directory);

        assertThat(Bootstrapped.run(directory, Map.of(), "--beside").said()).contains("sudo outrider uninstall");
        assertThat(Bootstrapped.tree(directory)).isEqualTo(before);
    }
}
