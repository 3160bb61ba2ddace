package org.bolabaden.outrider.features.fleet.discovery.services;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.bolabaden.outrider.core.config.routes.EntryPointDetour;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.discovery.routes.EntryPointSummary;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoutes;
import org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes;
import org.bolabaden.outrider.features.fleet.discovery.routes.TraefikCapabilities;
import org.bolabaden.outrider.features.fleet.ownership.AbsentNodes;
import org.bolabaden.outrider.features.fleet.ownership.Claims;
import org.bolabaden.outrider.features.fleet.ownership.FleetExposure;
import org.bolabaden.outrider.features.fleet.ownership.NodeExposure;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** At which node the clients of alder must enter. */
class StricterEntryPointTest {
    private static final NodeName ALDER = new NodeName("alder");
    private static final NodeName BIRCH = new NodeName("birch");
    private static final NodeName CEDAR = new NodeName("cedar");

    private final Map<NodeName, NodeRoutes> routes = new TreeMap<>();
    private final Map<NodeName, NodeExposure> exposures = new TreeMap<>();
    private AbsentNodes nodes = AbsentNodes.ALL_ALIVE;
    private boolean installed = true;

    private void has(NodeName node, String accessControl) {
        List<String> types = accessControl.isEmpty() ? List.of() : List.of(accessControl.split(" "));
        EntryPointSummary summary = new EntryPointSummary(
                installed, List.of(new EntryPointSummary.Port("443", "websecure", types, types, "", "")));
        NodeRoutes told = TestRoutes.telling(TestRoutes.at("10.8.0.1"), true, TraefikCapabilities.OfEntryPoint.UNKNOWN);
        routes.put(node, TestRoutes.with(told, List.of(), told.capabilities().map(all -> all.with(summary))));
        exposures.put(node, new NodeExposure(true, true, List.of()));
    }

    private Optional<NodeName> entrance() {
        return new StricterEntryPoint(routes, nodes, new FleetExposure(ALDER, exposures, Set.of(), false))
                .detour(Claims.registry())
                .map(EntryPointDetour::via);
    }

    @ParameterizedTest
    @CsvSource({
        "'', basicauth, true",
        "forwardauth, forwardauth forwardauth, true",
        "ipallowlist, basicauth, true",
        "basicauth, basicauth, false",
        "basicauth, '', false",
        "'', unknown, false"
    })
    void atANodeWhoseEntryPointHasWorkingAccessControlThatAlderLacks(String own, String other, boolean there) {
        has(ALDER, own);
        has(BIRCH, other);

        assertThat(entrance()).isEqualTo(there ? Optional.of(BIRCH) : Optional.empty());
    }

    @Test
    void aLivingNodeComesFirstAndADeadOneStillCounts() {
        has(ALDER, "");
        has(BIRCH, "basicauth");
        nodes = new AbsentNodes(Map.of(BIRCH, Instant.EPOCH), Map.of());
        assertThat(entrance()).contains(BIRCH);

        has(CEDAR, "basicauth");
        assertThat(entrance()).contains(CEDAR);
    }

    @Test
    void aLoginAtHomeDoesNotCloseAPublicNode() {
        has(ALDER, "");
        has(BIRCH, "basicauth");
        exposures.put(BIRCH, new NodeExposure(false, true, List.of()));

        assertThat(entrance()).isEmpty();
    }

    @Test
    void theOwnersOwnTraefiksMayDiffer() {
        installed = false;
        has(ALDER, "");
        has(BIRCH, "basicauth");

        assertThat(entrance()).isEmpty();
    }
}
