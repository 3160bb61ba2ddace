package org.bolabaden.outrider.features.fleet.discovery.hops;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.features.fleet.discovery.hops.HopChoicesFleet.node;
import static org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes.NOW;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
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

/** When node1 counts a move as under way. Its hops to node2 at 10.8.0.2 and to node3 at 10.8.0.3 were proven. */
class NodeMovesRestTest {
    private static final NodeName BEECH = new NodeName("beech");

    @TempDir
    Path directory;

    private NodeMoves moves = NodeMoves.NONE;
    private Instant now = NOW;

    @BeforeEach
    void bothWaysAreProven() throws Exception {
        step(Map.of(node(2), "10.8.0.2", node(3), "10.8.0.3"), Set.of(node(2), node(3)));
    }

    /** The peers are at these addresses, by services.yaml and by their own routes, and the hops to some are proven. */
    private void step(Map<NodeName, String> peers, Set<NodeName> proven) throws Exception {
        StringBuilder services = new StringBuilder("version: 1\nnodes:\n  node1: {address: 10.8.0.1}\n");
        Map<NodeName, NodeRoutes> reported = new TreeMap<>();
        Map<NodeEntryPoint, HopProbeResult> proofs = new HashMap<>();
        peers.forEach((node, address) -> {
            services.append("  " + node + ": {address: " + address + "}\n");
            reported.put(node, TestRoutes.at(address, TestRoutes.route("shop.example.org")));
            if (proven.contains(node)) {
                proofs.put(
                        new NodeEntryPoint(node, EntryPointScheme.HTTPS),
                        new HopProbeResult(new Endpoint(address, 443), true, true, true));
            }
        });
        Files.writeString(directory.resolve("watcher.yaml"), "node: node1\ndiscovery: {}\n");
        Files.writeString(directory.resolve("services.yaml"), services);
        ConfigurationDirectory read = new ConfigurationDirectory(directory, Map.of());
        moves = moves.after(
                new Configuration(read.settings(), read.registry(read.settings()), now),
                reported,
                new HopProbeSnapshot("key", Map.of(), proofs, "", proofs.keySet(), Map.of()),
                now);
    }

    @Test
    void aChangeOfAddressIsUnderWayUntilTheNewAddressIsProven() throws Exception {
        Map<NodeName, String> moved = Map.of(node(2), "10.8.0.9");
        assertThat(moves.isAtRest()).isTrue();

        step(moved, Set.of());
        assertThat(moves.isAtRest()).isFalse();

        step(moved, Set.of(node(2)));
        assertThat(moves.isAtRest()).isTrue();
    }

    @Test
    void aRenameIsUnderWayForAMinuteAfterTheNewNameIsProven() throws Exception {
        Map<NodeName, String> renamed = Map.of(BEECH, "10.8.0.2");
        step(renamed, Set.of(BEECH));

        now = NOW.plusSeconds(59);
        step(renamed, Set.of(BEECH));
        assertThat(moves.isAtRest()).isFalse();
        assertThat(moves.routesByNode()).containsOnlyKeys(node(2), BEECH);

        now = NOW.plusSeconds(61);
        step(renamed, Set.of(BEECH));
        assertThat(moves.isAtRest()).isTrue();
    }

    @Test
    void aKnownNodeThatGetsARemovedNodesAddressIsNotThatNodeRenamed() throws Exception {
        step(Map.of(node(3), "10.8.0.2"), Set.of());

        assertThat(moves.renamed()).isEmpty();
        assertThat(moves.routesByNode()).containsOnlyKeys(node(3));
    }
}
