package org.bolabaden.outrider.features.fleet.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.bolabaden.outrider.core.config.load.ConfigurationDirectory;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What services.yaml and labels say of one host name. */
class RegistryLabelDriftTest {
    @TempDir
    Path directory;

    @Test
    void aServiceOfTheFileHasTheNodesWhoseLabelsHaveOneOfItsNames() throws Exception {
        Files.writeString(directory.resolve("services.yaml"), """
                version: 1
                http: {shop.example.org: {aliases: [www.example.org], backends: ["node1:80", "node2:80"]}}
                tcp: {redis: {port: 6379, backends: ["node1:16379"]}}
                """);
        ConfigurationDirectory configDirectory = new ConfigurationDirectory(directory, Map.of());

        assertThat(RegistryLabelDrift.of(
                        configDirectory.registry(configDirectory.settings()),
                        Map.of(
                                new NodeName("node2"),
                                TestRoutes.at("10.8.0.2", TestRoutes.route("www.example.org")),
                                new NodeName("node3"),
                                TestRoutes.at("10.8.0.3", TestRoutes.route("other.example.org")),
                                new NodeName("node4"),
                                TestRoutes.at(
                                        "10.8.0.4",
                                        TestRoutes.route("shop.example.org").gone(TestRoutes.NOW)))))
                .containsExactly(new RegistryLabelDrift(
                        "shop.example.org",
                        new TreeSet<>(List.of(new NodeName("node1"), new NodeName("node2"))),
                        new TreeSet<>(List.of(new NodeName("node2")))));
    }
}
