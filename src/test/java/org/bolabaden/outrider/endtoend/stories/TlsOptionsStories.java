package org.bolabaden.outrider.endtoend.stories;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.endtoend.stories.OwnTraefiksIT.alder;
import static org.bolabaden.outrider.endtoend.stories.OwnTraefiksIT.birch;
import static org.bolabaden.outrider.endtoend.stories.OwnTraefiksIT.fleet;

import java.util.List;
import org.bolabaden.outrider.endtoend.rig.ClientRequest;
import org.bolabaden.outrider.endtoend.rig.ClientResponse;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.PassthroughSites;
import org.bolabaden.outrider.endtoend.rig.Reports;
import org.bolabaden.outrider.endtoend.rig.Sites;
import org.bolabaden.outrider.endtoend.rig.Source;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** No router of Outrider's takes a host's demand for client certificates away. Both nodes have a wildcard router for card.example.org. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
abstract class TlsOptionsStories {
    private static final String CARDS = "tls: {options: visitors}";

    @BeforeAll
    static void start() {
        for (FleetNode node : fleet.nodes()) {
            node.label("visitors", PassthroughSites.tlsOptions(fleet));
            route(node, "wild", "HostRegexp(`^card.*[.]example[.]org$`)", "priority: 3");
            Sites.publish(node, "twin");
        }
        alder.label("modern", "tls: {options: {modern: {minVersion: VersionTLS13}}}");
        alder.serveContainers(8081);
        fleet.services("http: {written.example.org: {backends: ['alder:8081']}}");
        route(alder, "panel", "Host(`" + alder.name() + "`)", CARDS);
        Sites.publish(alder, "card", CARDS);
        Sites.publish(alder, "own");
        Sites.publish(alder, "strict", "tls: {options: modern}");
        Sites.publish(birch, "far");
        Sites.awaitHeard(fleet, birch, alder);
        Sites.awaitHeard(fleet, alder, birch);
    }

    private static void route(FleetNode node, String name, String rule, String keys) {
        node.label(
                name,
                "http: {routers: {%1$s: {rule: '%2$s', service: %1$s, %3$s}}, services: {%1$s: %4$s}}"
                        .formatted(name, rule, keys, node.service(name)));
    }

    private static ClientResponse ask(FleetNode node, ClientRequest request) {
        return PassthroughSites.ask(fleet, Source.STRANGER, node, request);
    }

    private static void awaitDemand(FleetNode node, String url) {
        Reports.eventually(() -> {
            assertThat(ask(node, ClientRequest.of(url)).status())
                    .as("%s without a certificate", url)
                    .isZero();
            assertThat(ask(node, ClientRequest.of(url).withCertificate()).status())
                    .as("%s with one", url)
                    .isEqualTo(200);
        });
    }

    @Test
    @Order(1)
    void theCatchAllLeavesTheNodesOwnNameItsOptions() {
        assertThat(ask(alder, ClientRequest.of(Sites.url("unknown"))).status()).isEqualTo(418);

        awaitDemand(alder, "https://" + alder.name() + "/");
    }

    @Test
    @Order(2)
    void aBrokenRouterLeavesItsHostToNoWildcard() {
        awaitDemand(birch, Sites.url("card"));

        Sites.publish(alder, "card", CARDS + ", middlewares: [missing]");
        Sites.awaitHeard(fleet, alder, birch);

        for (FleetNode node : fleet.nodes()) {
            assertThat(ask(node, ClientRequest.of(Sites.url("card"))).status())
                    .as("at %s", node)
                    .isZero();
        }
    }

    @Test
    @Order(3)
    void optionsThatANodeLacksOrThatDifferBetweenNodesAreCauses() {
        Reports.awaitCause(birch, "strict.example.org", "trouble tls_options");

        Sites.publish(alder, "split", "tls: {options: modern}");
        route(birch, "split-api", "Host(`split.example.org`) && PathPrefix(`/api`)", "tls: {}");

        Reports.awaitCause(alder, "split.example.org", "trouble tls_options");
    }

    @Test
    @Order(4)
    void optionsThatAreAddedWhileOutriderIsStoppedHold() {
        List<String> sites = List.of("own", "twin", "far", "strict", "written", "written.alder");
        sites.forEach(site -> fleet.client(Source.STRANGER).awaitStatus(200, alder, Sites.url(site)));
        alder.outrider().stop();

        sites.forEach(site -> route(alder, site.replace('.', '-'), "Host(`" + site + ".example.org`)", CARDS));

        sites.forEach(site -> awaitDemand(alder, Sites.url(site)));
    }
}
