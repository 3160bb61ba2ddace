package org.bolabaden.outrider.endtoend.stories;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.endtoend.rig.Reports.eventually;

import java.io.IOException;
import java.nio.file.Path;
import org.bolabaden.outrider.acceptance.PublicDns;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.FleetWithCa;
import org.bolabaden.outrider.endtoend.rig.Reports;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** The certificate of a pattern of hosts. The oracle judges how patterns are routed. */
class LongWildcardHosts {
    private static final String ENTRY = "http: {'*.apps.example.org': {}}\n";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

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

    private static void publish(FleetNode node, String name, String rule, String keys) {
        node.label(name, """
                http:
                  routers: {%1$s: {rule: '%2$s', service: %1$s, tls: {}, %3$s}}
                  services: {%1$s: %4$s}
                """.formatted(name, rule, keys, node.service(name)));
    }
}
