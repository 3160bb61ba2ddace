package org.bolabaden.outrider.endtoend.stories;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.endtoend.rig.Reports.eventually;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.NodeOutrider;
import org.bolabaden.outrider.endtoend.rig.Reports;
import org.bolabaden.outrider.endtoend.rig.Sites;
import org.bolabaden.outrider.endtoend.rig.Source;
import org.bolabaden.outrider.endtoend.rig.SteadyClients;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * birch gets another address and then another name, while clients ask both nodes for its open site and its protected
 * one.
 */
@Tag("long")
class MovedNodeIT {
    private static final String NEW_ADDRESS = "10.99.0.13";
    private static final String PROTECTED = """
            http:
              routers: {office: {rule: 'Host(`office.example.org`)', service: office, middlewares: [office], tls: {}}}
              middlewares: {office: {ipAllowList: {sourceRange: [%s/32]}}}
              services: {office: %s}
            """;

    @Test
    void aNodeThatGetsAnotherAddressAndAnotherNameLosesNoRequest(@TempDir Path directory) throws IOException {
        try (Fleet fleet = new Fleet(directory, 2).withProxyHop()) {
            FleetNode alder = fleet.node(1);
            FleetNode birch = fleet.node(2);
            Sites.publish(alder, "wiki");
            Sites.publish(birch, "blog");
            birch.label("office", PROTECTED.formatted(Source.STRANGER.address(), birch.service("office")));
            fleet.start();
            List.of("blog", "office").forEach(site -> Reports.awaitClientsAddress(fleet, alder, Sites.url(site)));
            Reports.awaitClientsAddress(fleet, birch, Sites.url("wiki"));
            String since = route(alder, "since");
            try (SteadyClients clients = new SteadyClients(fleet)) {
                fleet.nodes()
                        .forEach(node -> clients.at(node, Sites.url("blog"), Sites.url("office"), Sites.url("wiki")));

                changeAddress(fleet, clients);
                rename(fleet, clients);

                assertThat(clients.failures()).isEmpty();
            }
            assertThat(route(alder, "since")).isEqualTo(since);
        }
    }

    private static void changeAddress(Fleet fleet, SteadyClients clients) {
        FleetNode alder = fleet.node(1);
        FleetNode birch = fleet.node(2);
        fleet.network().ip(birch.name(), "addr add " + NEW_ADDRESS + "/24 dev eth0");
        fleet.services(nodes("birch"), "");
        eventually(
                () -> assertThat(alder.outrider().get("/api/v1/peers").body()).contains(NEW_ADDRESS));
        clients.awaitRounds(20);

        birch.outrider()
                .set("api", "{listen: '%s:%d'}".formatted(NEW_ADDRESS, NodeOutrider.API_PORT))
                .restart();

        eventually(
                () -> assertThat(Files.readString(alder.haproxy().rendered())).contains(NEW_ADDRESS + ":443"));
        clients.awaitRounds(20);
    }

    private static void rename(Fleet fleet, SteadyClients clients) {
        FleetNode alder = fleet.node(1);
        fleet.services(nodes("beech"), "");
        eventually(
                () -> assertThat(alder.outrider().get("/api/v1/peers").body()).contains("beech"));
        clients.awaitRounds(20);

        fleet.node(2).outrider().set("node", "beech").restart();

        eventually(() -> assertThat(route(alder, "nodes")).isEqualTo("[\"beech\"]"));
        eventually(() -> assertThat(alder.outrider().rendered()).content().doesNotContain("birch"));
        clients.awaitRounds(20);
    }

    private static String nodes(String second) {
        return "alder: {address: 10.99.0.11}, %s: {address: %s}".formatted(second, NEW_ADDRESS);
    }

    /** That field of the blog's route, as JSON. */
    private static String route(FleetNode node, String field) {
        return Reports.discovered(node)
                .at("/routes")
                .valueStream()
                .filter(route -> route.path("service").asText().equals("blog.example.org"))
                .map(route -> route.path(field).toString())
                .findFirst()
                .orElse("");
    }
}
