package org.bolabaden.outrider.endtoend.stories;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.endtoend.rig.Reports.eventually;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.bolabaden.outrider.acceptance.PublicDns;
import org.bolabaden.outrider.blackbox.Artefact;
import org.bolabaden.outrider.endtoend.rig.AuthServer;
import org.bolabaden.outrider.endtoend.rig.ClientResponse;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.FleetWithCa;
import org.bolabaden.outrider.endtoend.rig.Reports;
import org.bolabaden.outrider.endtoend.rig.Sites;
import org.bolabaden.outrider.endtoend.rig.Source;
import org.bolabaden.outrider.endtoend.rig.SteadyClients;
import org.bolabaden.outrider.released.ReleasedProgram;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** What {@link WildcardHostsIT} leaves out, since each needs a fleet of its own. */
class LongWildcardHosts {
    private static final String RELEASE = "633e50a";
    private static final String ENTRY = "http: {'*.apps.example.org': {}}\n";
    private static final String PREVIEW = Sites.url("pr-7.apps");
    private static final String[] NAMED = {
        Sites.url("books"), Sites.url("films"), Sites.url("shop.apps"), Sites.url("blog.apps")
    };

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    private Fleet fleet;

    @Test
    void statusAsksForDnsAndWithItThePatternGetsOneCertificate() throws IOException {
        try (FleetWithCa site = new FleetWithCa(directory, 1)) {
            FleetNode node = site.fleet.node(1);
            site.letOrder(node);
            node.outrider().set("discovery", "{ca_file: %s}".formatted(site.ca.root()));
            site.fleet.services(ENTRY);
            publish(node, "apps", "HostRegexp(`^.+[.]apps[.]example[.]org$`)", "entryPoints: [websecure]");
            site.fleet.start();

            Reports.awaitOutput(node, "status", "*.apps.example.org", "a wildcard needs DNS-01");
            assertThat(site.ca.issued()).isZero();

            node.outrider()
                    .set(
                            "dns",
                            "{provider: rfc2136, server: '%s:53', zone: example.org, key_file: %s, names: [edge.example.org], address: %s}"
                                    .formatted(PublicDns.ADDRESS, site.dns.key(), node.publicAddress()))
                    .restart();

            eventually(() -> assertThat(site.logs()).contains("*.apps.example.org: validated by dns-01"));
            eventually(() -> assertThat(node.outrider().run("status").text())
                    .contains("All is well")
                    .doesNotContain("DNS-01"));
        }
    }

    /** Alder's pattern gets its entry while cedar runs a release that shares no pattern, and refuses such an entry. */
    @Test
    void aMixedFleetServesAllThatItServedAndOpensNothing() throws IOException {
        List<String> released = ReleasedProgram.command(RELEASE);
        try (Fleet three = new Fleet(directory, 3).withProxyHop()) {
            fleet = three;
            FleetNode birch = fleet.node(2);
            FleetNode cedar = fleet.node(3);
            String without = Files.readString(fleet.servicesFile());
            cedar.outrider()
                    .program(released)
                    .set("source", cedar.write("etc/services.yaml", without).toString());
            publish(fleet.node(1), cedar);
            fleet.start();
            awaitNamedSites();

            try (SteadyClients clients = new SteadyClients(fleet)) {
                fleet.nodes().forEach(node -> clients.at(node, NAMED));
                clients.at(fleet.node(1), PREVIEW).at(cedar, Sites.url("pr-7.old"));

                fleet.services(ENTRY);
                Reports.awaitClientsAddress(fleet, birch, PREVIEW);
                assertNewSitesArriveAndNothingOpens();

                cedar.write("etc/services.yaml", without + ENTRY);
                eventually(() -> assertThat(cedar.outrider().log()).contains("registry_rejected"));
                assertNewSitesArriveAndNothingOpens();

                cedar.outrider().restart();
                assertNewSitesArriveAndNothingOpens();

                cedar.outrider().program(Artefact.command()).restart();
                Reports.awaitClientsAddress(fleet, cedar, PREVIEW);
                clients.awaitRounds(5);
                assertThat(clients.failures()).isEmpty();
            }
        }
    }

    private void publish(FleetNode alder, FleetNode cedar) {
        fleet.certify("*.example.org", "*.apps.example.org", "*.old.example.org");
        Sites.publish(alder, "books");
        Sites.publish(cedar, "films");
        publish(alder, "apps", "HostRegexp(`^.+[.]apps[.]example[.]org$`)", "priority: 100");
        publish(alder, "shop", "Host(`shop.apps.example.org`)", "priority: 101");
        publish(cedar, "old", "HostRegexp(`^.+[.]old[.]example[.]org$`)", "priority: 100");
        publish(cedar, "blog", "Host(`blog.apps.example.org`)", "priority: 101");
        publish(cedar, "vault", "Host(`vault.apps.example.org`)", "priority: 99, middlewares: [login]");
        publish(cedar, "printer", "Host(`printer.apps.example.org`)", "priority: 101, middlewares: [here]");
        cedar.label("middlewares", """
                http:
                  middlewares:
                    login: {basicAuth: {users: ['%s']}}
                    here: {headers: {customRequestHeaders: {X-Outrider-Copies: this-node-only}}}
                """.formatted(AuthServer.BASIC_USER));
    }

    private static void publish(FleetNode node, String name, String rule, String keys) {
        node.label(name, """
                http:
                  routers: {%1$s: {rule: '%2$s', service: %1$s, tls: {}, %3$s}}
                  services: {%1$s: %4$s}
                """.formatted(name, rule, keys, node.service(name)));
    }

    private void awaitNamedSites() {
        for (FleetNode node : fleet.nodes()) {
            for (String url : NAMED) {
                Reports.awaitClientsAddress(fleet, node, url);
                eventually(() -> assertThat(url).contains("//" + ask(node, url).container() + "."));
            }
        }
    }

    private void assertNewSitesArriveAndNothingOpens() {
        FleetNode birch = fleet.node(2);
        FleetNode cedar = fleet.node(3);
        Sites.awaitHeard(fleet, fleet.node(1), cedar);
        Sites.awaitHeard(fleet, cedar, birch);
        awaitNamedSites();
        assertThat(ask(birch, PREVIEW).container()).isEqualTo("apps");
        assertThat(ask(birch, Sites.url("vault.apps")).status()).isEqualTo(401);
        assertThat(ask(birch, Sites.url("printer.apps")).status()).isIn(404, 418);
        assertThat(ask(birch, Sites.url("pr-7.old")).status()).isIn(404, 418);
        assertThat(ask(cedar, PREVIEW).status()).isIn(404, 418);
    }

    private ClientResponse ask(FleetNode node, String url) {
        return fleet.client(Source.STRANGER).ask(node, url);
    }
}
