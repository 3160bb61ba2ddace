package org.bolabaden.outrider.core.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.core.config.DiscoveredServices;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.routes.EntryPointScheme;
import org.bolabaden.outrider.core.config.routes.HopConfig;
import org.bolabaden.outrider.core.config.routes.HopRouterSettings;
import org.bolabaden.outrider.core.config.routes.HopSecrets;
import org.bolabaden.outrider.core.config.routes.TraefikEntryPointNames;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.config.values.Weight;
import org.bolabaden.outrider.core.plan.ServerPlan.Admin;
import org.bolabaden.outrider.core.plan.ServerPlan.Role;
import org.bolabaden.outrider.support.names.Endpoint;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SpilloverPoolTest {
    private static final Service SHOP = DiscoveredServices.of("shop.example.org")
            .by(HopRouterSettings.HopKind.PROXY)
            .here("node1", "https://10.8.0.1")
            .at("node2", "https://10.8.0.2")
            .build();

    /** With {@code leastconn}, a server that fails at once is always idle, so only weight 0 keeps clients from it. */
    @ParameterizedTest
    @CsvSource({"6, 6", "5, 0"})
    void aCopyThatIsLeftATrickleGetsNoSpillover(int planned, int inHaproxy) {
        List<ServerPlan> servers = SHOP.backends().stream()
                .map(copy -> ServerPlans.of(
                        copy, Admin.READY, new Weight(copy.local() ? 100 : planned), Role.ACTIVE, Optional.empty(), ""))
                .toList();
        ServicePlan plan = new ServicePlan(
                SHOP,
                servers,
                Optional.empty(),
                Map.of(),
                false,
                new PoolOptions(true, true, true, false, false, false, false));
        HopConfig.Listener hop = new HopConfig.Listener(
                new Endpoint("127.0.0.1", 1),
                "key",
                Optional.empty(),
                List.of(),
                List.of(node(2)),
                List.of(),
                List.of());
        HopConfig hopConfig = new HopConfig(
                        Optional.of(hop), List.of(), List.of(), "", TraefikEntryPointNames.UNKNOWN, HopSecrets.NONE)
                .withReturnPaths(Map.of(SHOP.name(), List.of(node(1))));

        assertThat(SpilloverPool.of(plan, hopConfig).flatMap(pool -> pool.servers().stream()))
                .extracting(server -> server.share().weight().value())
                .containsExactly(100, inHaproxy);
    }

    private static HopConfig.Target node(int number) {
        URI edge = URI.create("https://10.8.0." + number);
        return new HopConfig.Target(new NodeName("node" + number), EntryPointScheme.HTTPS, edge, Endpoint.of(edge));
    }
}
