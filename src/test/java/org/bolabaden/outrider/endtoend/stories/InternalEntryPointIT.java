package org.bolabaden.outrider.endtoend.stories;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.endtoend.rig.Reports.eventually;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.bolabaden.outrider.endtoend.rig.BothHops;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.Reports;
import org.bolabaden.outrider.endtoend.rig.Sites;
import org.bolabaden.outrider.endtoend.rig.Source;
import org.bolabaden.outrider.support.observe.GuardsOrWrites;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The owner has an entry point "internal" at its private address, where the other node's hop arrives. Strangers never
 * get there.
 */
@GuardsOrWrites
@Tag("long")
class InternalEntryPointIT {
    /** Gives the node two entry points at each port, one at its private and one at its public address. */
    private static void split(FleetNode node) {
        String entryPoint = "%s: {address: '%s:%d', " + BothHops.TRUSTS_NODES + "}";
        node.traefik()
                .entryPoints(
                        entryPoint.formatted("internal", node.privateAddress(), 443),
                        entryPoint.formatted("internal-plain", node.privateAddress(), 80),
                        entryPoint.formatted("websecure", node.publicAddress(), 443),
                        entryPoint.formatted("web", node.publicAddress(), 80));
    }

    @Test
    void aNodeWithAnInternalEntryPointSendsItsClientsByTheProxyHop(@TempDir Path directory) throws IOException {
        try (Fleet fleet = BothHops.fleet(directory, "")) {
            split(fleet.node(2));
            Sites.publish(fleet.node(1), "shop");
            fleet.start();

            Reports.awaitClientsAddress(fleet, fleet.node(2), Sites.url("shop"));
        }
    }

    @ParameterizedTest(name = "the owner is node {0}")
    @ValueSource(ints = {1, 2})
    void whatListensAtTheInternalEntryPointAloneStaysAtHome(int number, @TempDir Path directory) throws IOException {
        try (Fleet fleet = BothHops.fleet(directory, "")) {
            FleetNode owner = fleet.node(number);
            FleetNode other = BothHops.otherThan(fleet, owner);
            split(owner);
            Sites.publish(owner, "nas", "entryPoints: [internal], tls: {}");
            Sites.publish(owner, "printer", "entryPoints: [internal-plain]");
            Sites.publish(owner, "shop");
            owner.label("admin", """
                    http:
                      services: {admin: %s}
                      routers:
                        admin: {rule: 'Host(`shop.example.org`) && PathPrefix(`/admin`)', entryPoints: [internal], tls: {}, service: admin}
                    """.formatted(owner.service("admin")));
            fleet.start();

            eventually(() -> assertThat(Reports.whyNotServed(other, owner, "nas.example.org"))
                    .contains("internal"));
            eventually(() -> assertThat(Reports.discovered(other).path("hops")).isNotEmpty());
            Sites.awaitHeard(fleet, owner, other);

            for (String url : List.of(Sites.url("nas"), "http://printer.example.org/", Sites.url("shop") + "admin")) {
                String container = fleet.client(Source.LAN).ask(owner, url).container();
                assertThat(container).isIn("nas", "printer", "admin");
                for (FleetNode node : fleet.nodes()) {
                    assertThat(fleet.client(Source.STRANGER).ask(node, url).container())
                            .as("%s at %s", url, node)
                            .isNotEqualTo(container);
                }
            }
        }
    }
}
