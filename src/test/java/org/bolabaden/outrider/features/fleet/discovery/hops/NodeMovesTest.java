package org.bolabaden.outrider.features.fleet.discovery.hops;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes.NOW;
import static org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes.OTHER;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.bolabaden.outrider.core.config.Configuration;
import org.bolabaden.outrider.core.config.load.ConfigurationDirectory;
import org.bolabaden.outrider.core.config.routes.EntryPointScheme;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.HopProbeResult;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.HopProbeSnapshot;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.NodeEntryPoint;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoutes;
import org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes;
import org.bolabaden.outrider.support.names.Endpoint;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** node1's hop to node2, which was proven at 10.8.0.2, while node2 changes. */
class NodeMovesTest {
    private static final NodeName RENAMED = new NodeName("beech");

    @TempDir
    Path directory;

    private NodeMoves moves = NodeMoves.NONE;
    private Instant now = NOW;

    @BeforeEach
    void theWayIsProven() throws Exception {
        servedFrom("node2: {address: 10.8.0.2}", says(OTHER, "10.8.0.2"), proven(OTHER, "10.8.0.2"));
    }

    private static Map<NodeName, NodeRoutes> says(NodeName node, String edge) {
        return Map.of(node, TestRoutes.at(edge, TestRoutes.route("shop.example.org")));
    }

    private static HopProbeSnapshot proven(NodeName node, String address) {
        NodeEntryPoint entryPoint = new NodeEntryPoint(node, EntryPointScheme.HTTPS);
        HopProbeResult result = new HopProbeResult(new Endpoint(address, 443), true, true, true);
        return new HopProbeSnapshot("key", Map.of(), Map.of(entryPoint, result), "", Set.of(entryPoint), Map.of());
    }

    /** After that step: the nodes that get the shop's requests, each with its address. */
    private String servedFrom(String entry, Map<NodeName, NodeRoutes> reported, HopProbeSnapshot hops)
            throws Exception {
        Files.writeString(directory.resolve("watcher.yaml"), "node: node1\ndiscovery: {}\n");
        Files.writeString(
                directory.resolve("services.yaml"), "version: 1\nnodes: {node1: {address: 10.8.0.1}, " + entry + "}\n");
        ConfigurationDirectory read = new ConfigurationDirectory(directory, Map.of());
        Configuration configured = new Configuration(read.settings(), read.registry(read.settings()), now);
        moves = moves.after(configured, reported, hops, now);
        Map<NodeName, String> serving = new TreeMap<>();
        HopChoices.of(configured.settings(), configured.registry(), moves.routesByNode(), moves.hops())
                .routesByNode()
                .forEach((node, word) -> word.routes()
                        .forEach(route -> serving.put(node, word.edge().getHost())));
        return serving.toString();
    }

    @Test
    void theFormerAddressIsUsedUntilBothAgreeOnTheNewOneAndItIsProven() throws Exception {
        String old = "node2: {address: 10.8.0.2}";
        String moved = "node2: {address: 10.8.0.9}";

        assertThat(servedFrom(old, says(OTHER, "10.8.0.9"), HopProbeSnapshot.NOTHING))
                .isEqualTo("{node2=10.8.0.2}");
        assertThat(servedFrom(moved, says(OTHER, "10.8.0.9"), HopProbeSnapshot.NOTHING))
                .isEqualTo("{node2=10.8.0.2}");
        assertThat(servedFrom(moved, says(OTHER, "10.8.0.9"), proven(OTHER, "10.8.0.9")))
                .isEqualTo("{node2=10.8.0.9}");
    }

    @Test
    void theFormerAddressIsGivenUpAfterTenMinutes() throws Exception {
        String moved = "node2: {address: 10.8.0.9}";
        assertThat(servedFrom(moved, says(OTHER, "10.8.0.2"), HopProbeSnapshot.NOTHING))
                .isEqualTo("{node2=10.8.0.2}");

        now = now.plus(Duration.ofMinutes(11));

        assertThat(servedFrom(moved, says(OTHER, "10.8.0.2"), HopProbeSnapshot.NOTHING))
                .isEqualTo("{}");
        assertThat(servedFrom(moved, says(OTHER, "10.8.0.2"), HopProbeSnapshot.NOTHING))
                .isEqualTo("{}");
    }

    @Test
    void theFormerNameServesUntilTheNewOneIsProvenAndIsForgottenAMinuteLater() throws Exception {
        String renamed = "beech: {address: 10.8.0.2}";
        Map<NodeName, NodeRoutes> heard = says(RENAMED, "10.8.0.2");

        assertThat(servedFrom(renamed, Map.of(), HopProbeSnapshot.NOTHING)).isEqualTo("{node2=10.8.0.2}");
        assertThat(servedFrom(renamed, heard, HopProbeSnapshot.NOTHING)).isEqualTo("{node2=10.8.0.2}");
        assertThat(servedFrom(renamed, heard, proven(RENAMED, "10.8.0.2"))).isEqualTo("{beech=10.8.0.2}");
        assertThat(moves.routesByNode()).containsOnlyKeys(OTHER, RENAMED);

        now = now.plus(Duration.ofMinutes(2));
        servedFrom(renamed, heard, proven(RENAMED, "10.8.0.2"));

        assertThat(moves.routesByNode()).containsOnlyKeys(RENAMED);
    }

    @Test
    void aNodeThatIsRemovedIsNotHeld() throws Exception {
        assertThat(servedFrom("node3: {address: 10.8.0.3}", Map.of(), HopProbeSnapshot.NOTHING))
                .isEqualTo("{}");
    }
}
