package org.bolabaden.outrider.features.fleet.discovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes.at;
import static org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes.route;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.bolabaden.outrider.core.config.load.ConfigurationDirectory;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoutesJson;
import org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes;
import org.bolabaden.outrider.features.fleet.discovery.services.DiscoveredServicesMergeResult;
import org.bolabaden.outrider.features.fleet.discovery.services.SharedServicesFixture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A route that another node shares with something unknown is refused and named, and that node's other routes are
 * served.
 */
class UnknownRouteKeyTest {
    @TempDir
    Path directory;

    /** What node1 makes of node2's routes for the blog and the shop, with that key planted in the blog's route. */
    private DiscoveredServicesMergeResult heard(String place, String key) throws Exception {
        ObjectNode reported =
                NodeRoutesJson.write(at("10.8.0.2", route("blog.example.org"), route("shop.example.org")));
        ((ObjectNode) reported.at(place)).put(key, "staff");
        Files.writeString(directory.resolve("watcher.yaml"), "{node: node1, discovery: {}}");
        Files.writeString(
                directory.resolve("services.yaml"),
                "{version: 1, nodes: {node1: {address: 10.8.0.1}, node2: {address: 10.8.0.2}}}");
        ConfigurationDirectory configDirectory = new ConfigurationDirectory(directory, Map.of());
        NodeSettings settings = configDirectory.settings();
        DiscoveredServicesMergeResult.Input input = SharedServicesFixture.byHeaders(
                Map.of(TestRoutes.OTHER, NodeRoutesJson.read(reported).orElseThrow()), Map.of());
        return SharedServicesFixture.shared(settings, configDirectory.registry(settings), input, TestRoutes.NOW);
    }

    @ParameterizedTest
    @CsvSource({"/routes/0, planted", "/routes/0/legs/https, planted", "/routes/0/legs/https, needs"})
    void aPlantedKeyOrNeedClosesItsRoute(String place, String key) throws Exception {
        DiscoveredServicesMergeResult shared = heard(place, key);

        assertThat(shared.registry().services()).containsOnlyKeys(new ServiceName("shop.example.org"));
        assertThat(shared.registry().hopConfig().closed())
                .extracting(one -> one.host().text())
                .containsOnly("blog.example.org");
        assertThat(shared.unserved()).singleElement().asString().contains(key + "); upgrade this node");
    }

    @Test
    void aLaterReleaseMayAddNotes() throws Exception {
        assertThat(heard("/routes/0", "notes").registry().services()).hasSize(2);
    }
}
