package org.bolabaden.outrider.endtoend.stories;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.bolabaden.outrider.endtoend.rig.ClientRequest;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.NodeTraefik;
import org.bolabaden.outrider.endtoend.rig.PassthroughSites;
import org.bolabaden.outrider.endtoend.rig.Reports;
import org.bolabaden.outrider.endtoend.rig.Sites;
import org.bolabaden.outrider.endtoend.rig.Source;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The hosts that Outrider's routers must name, for their TLS options or because a TCP router would take their
 * connections.
 */
class LongChangedTlsOptions {
    private static final String MODERN = "tls: {options: modern}";
    private static final List<String> SITES = List.of("twin", "far", "taken-far", "taken-written");

    @Test
    void aLabelThatDemandsCertificatesIsClosedUntilOutriderRunsAgain(@TempDir Path directory) throws IOException {
        assumeTrue(
                System.getProperty("outrider.traefik.3.7") != null,
                "outrider.traefik.3.7 must name Traefik 3.7.5 or later");
        try (Fleet fleet = new Fleet(directory, 2)) {
            FleetNode alder = fleet.node(1);
            start(fleet, alder, fleet.node(2));
            SITES.forEach(site -> awaitStatus(fleet, 200, ClientRequest.of(Sites.url(site))));

            alder.outrider().stop();
            SITES.forEach(site -> demandCertificates(alder, site));

            SITES.forEach(site -> awaitStatus(fleet, 421, ClientRequest.of(Sites.url(site))));

            alder.outrider().start();

            for (String site : SITES) {
                awaitStatus(fleet, 200, ClientRequest.of(Sites.url(site)).withCertificate());
                awaitStatus(fleet, 0, ClientRequest.of(Sites.url(site)));
            }
        }
    }

    private static void start(Fleet fleet, FleetNode alder, FleetNode birch) throws IOException {
        fleet.certify("*.example.org");
        for (FleetNode node : fleet.nodes()) {
            node.traefik()
                    .line("3.7")
                    .entryPoints(
                            "web: {address: ':80'}",
                            "websecure: {address: ':443', asDefault: true, http: {tls: {}}, " + NodeTraefik.TRUSTS_NODES
                                    + "}");
            node.label("visitors", PassthroughSites.tlsOptions(fleet));
            node.label("modern", "tls: {options: {modern: {minVersion: VersionTLS13}}}");
            Sites.publish(node, "twin", MODERN);
        }
        alder.label("rival", """
            tcp:
              routers: {rival: {rule: 'HostSNIRegexp(`^taken-`)', service: rival, tls: {passthrough: true}}}
              services: {rival: {loadBalancer: {servers: [{address: '127.0.0.1:9'}]}}}
            """);
        alder.serveContainers(8081);
        fleet.services("http: {taken-written.example.org: {backends: ['alder:8081']}}");
        Sites.publish(birch, "far", MODERN);
        Sites.publish(birch, "taken-far");
        fleet.start();
        Sites.awaitHeard(fleet, birch, alder);
    }

    private static void demandCertificates(FleetNode node, String site) {
        Sites.publish(node, site, "priority: 1000, tls: {options: visitors}");
    }

    private static void awaitStatus(Fleet fleet, int status, ClientRequest request) {
        Reports.eventually(() -> assertThat(PassthroughSites.ask(fleet, Source.STRANGER, fleet.node(1), request)
                        .status())
                .as("%s", request)
                .isEqualTo(status));
    }
}
