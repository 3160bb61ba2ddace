package org.bolabaden.outrider.endtoend.stories;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.endtoend.rig.Reports.eventually;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.bolabaden.outrider.endtoend.rig.ClientResponse;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.Reports;
import org.bolabaden.outrider.endtoend.rig.Sites;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A key in a rule may pass a login. Whatever becomes of the router, neither its node nor another shows the key. */
@Tag("long")
class RuleValuesIT {
    private static final String KEY = "otter";
    private static final String ROUTERS = """
            http:
              middlewares: {office: {ipAllowList: {sourceRange: [10.99.0.48/28]}}}
              routers:
                shared: {rule: 'Host(`shop.example.org`) && Header(`X-Key`, `otter`)', tls: {}, service: shop}
                own: {rule: 'Host(`logs.alder.example.org`) && Query(`key`, `otter`)', tls: {}, service: shop}
                guarded: {rule: 'Host(`nas.example.org`) && ClientIP(`10.0.0.0/8`) && HeaderRegexp(`X-Key`, `^otter`)', tls: {}, service: shop}
                wide: {rule: 'QueryRegexp(`key`, `otter`)', tls: {}, service: shop}
                old: {rule: 'Host(`old.alder.example.org`) && Headers(`X-Key`, `otter`) && Query(`key=otter`)', ruleSyntax: v2, service: shop}
                unclosed: {rule: 'Host(`typo.example.org`) && Header(`X-Key`, `otter)', tls: {}, service: shop}
                pattern: {rule: 'Host(`typo.example.org`) && HeaderRegexp(`X-Key`, `(otter`)', tls: {}, service: shop}
                parent: {rule: 'Host(`tree.example.org`)', tls: {}}
                child: {rule: 'Header(`X-Key`, `otter`)', parentRefs: [parent], service: shop}
            tcp:
              routers: {stream: {rule: 'HostSNI(`db.example.org`) && Header(`X-Key`, `otter`)', tls: {}, service: db}}
              services: {db: {loadBalancer: {servers: [{address: '127.0.0.1:9'}]}}}
            """;

    @Test
    void noCommandRouteOrLogShowsIt(@TempDir Path directory) throws IOException {
        try (Fleet fleet = new Fleet(directory, 2)) {
            FleetNode alder = fleet.node(1);
            FleetNode birch = fleet.node(2);
            Sites.publish(alder, "shop");
            alder.label("keys", ROUTERS);
            fleet.start();
            Sites.awaitHeard(fleet, alder, birch);
            eventually(
                    () -> assertThat(Reports.discovered(alder).path("at_home").toString())
                            .contains("own@file", "wide@file", "old@file", "stream@file"));
            assertThat(birch.outrider().rendered()).content().contains(KEY);

            fleet.nodes().forEach(RuleValuesIT::assertNoRouteShowsIt);
            assertThat(alder.outrider().run("discovered").text())
                    .contains("Query(`key`, `***`)")
                    .doesNotContain(KEY);
            assertThat(alder.outrider().run("lint").text()).doesNotContain(KEY);
            assertThat(alder.outrider()
                            .run("explain", "logs.alder.example.org/?key=1")
                            .text())
                    .doesNotContain(KEY);
            birch.outrider().stop();
            Files.delete(birch.outrider().rendered());
            assertThat(birch.outrider().run("render", "--diff").text())
                    .contains("X-Key")
                    .doesNotContain(KEY);
        }
    }

    private static void assertNoRouteShowsIt(FleetNode node) {
        Stream.concat(
                        Stream.of(
                                        "status",
                                        "discovered",
                                        "services",
                                        "overview",
                                        "plan",
                                        "registry",
                                        "events",
                                        "incidents",
                                        "peers")
                                .map(route -> "/api/v1/" + route),
                        Stream.of("/", "/metrics"))
                .forEach(route -> {
                    ClientResponse response = node.outrider().get(route);
                    assertThat(response.status()).as(route).isEqualTo(200);
                    assertThat(response.body()).as("%s of %s", route, node).doesNotContain(KEY);
                });
        assertThat(node.outrider().log()).doesNotContain(KEY);
    }
}
