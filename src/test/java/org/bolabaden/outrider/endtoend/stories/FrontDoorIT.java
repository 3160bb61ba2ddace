package org.bolabaden.outrider.endtoend.stories;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.endtoend.rig.Reports.eventually;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.blackbox.Pki;
import org.bolabaden.outrider.endtoend.rig.ClientResponse;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.MoodyApplication;
import org.bolabaden.outrider.endtoend.rig.NodeHaproxy;
import org.bolabaden.outrider.endtoend.rig.Reports;
import org.bolabaden.outrider.endtoend.rig.Source;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A node whose backends are healthy while its own edge turns clients away. The node has a written service at both
 * edges. Each test compares the overview with what a client really gets.
 */
@Tag("long")
class FrontDoorIT {
    private static final String SHOP = "https://shop.example.org/";
    private static final MoodyApplication APPLICATION = new MoodyApplication("shop");

    @TempDir
    static Path directory;

    private static Fleet fleet;
    private static FleetNode node;

    @BeforeAll
    static void start() throws IOException {
        fleet = new Fleet(directory, 1);
        node = fleet.node(1);
        node.serve(9400, APPLICATION);
        fleet.services(services("shop"));
        node.traefik()
                .entryPoints("web: {address: ':80'}", "websecure: {address: ':443'}", "traefik: {address: ':8080'}")
                .settings("api: {insecure: true}");
        NodeHaproxy haproxy = node.haproxy();
        Pki.Issued own = fleet.pki().issue("haproxy", "DNS:shop.example.org,DNS:blog.example.org");
        Path both = node.write("haproxy.pem", Files.readString(own.certificate()) + Files.readString(own.key()));
        node.outrider()
                .withHaproxy()
                .unset("discovery")
                .set("health_checks", trusting())
                .set("traefik", "{api: 'http://127.0.0.1:8080', http_entrypoint: web, https_entrypoint: websecure}")
                .set(
                        "haproxy",
                        "{socket: %s, master_socket: %s, http_bind: ':8081', https_bind: ':8443', certificate: %s}"
                                .formatted(haproxy.socket(), haproxy.masterSocket(), both))
                .set(
                        "templates",
                        "[{input: 'builtin:traefik-http', output: %s}, {input: 'builtin:haproxy-http', output: %s}]"
                                .formatted(node.outrider().rendered(), haproxy.rendered()));
        fleet.start();
    }

    private static String trusting() {
        return "{timeout: 5s, front_door: {ca_file: %s}}".formatted(fleet.pki().ca());
    }

    /** Their checks only connect, so that the application gets no request at rest. */
    private static String services(String... sites) {
        return Stream.of(sites)
                .map("  %s.example.org: {check: {type: tcp}, backends: ['alder:9400']}"::formatted)
                .collect(Collectors.joining("\n", "http:\n", ""));
    }

    @BeforeEach
    void allIsWell() {
        List.of("broken", "parked").forEach(node::unlabel);
        fleet.services(services("shop"));
        fleet.certify("*.example.org");
        node.outrider().set("health_checks", trusting());
        eventually(() -> assertThat(Reports.headline(node)).isEqualTo("All is well"));
        eventually(() -> assertThat(request(SHOP).body()).isEqualTo("shop"));
    }

    @AfterAll
    static void stop() {
        if (fleet != null) {
            fleet.close();
        }
    }

    private static ClientResponse request(String url) {
        return fleet.client(Source.STRANGER).ask(node, url);
    }

    private static void awaitCause(String... words) {
        eventually(() ->
                assertThat(Reports.overview(node).path("causes").toString()).contains(words));
        assertThat(Reports.headline(node)).doesNotContain("All is well");
    }

    @Test
    void aFileBesideOursThatTraefikCannotUseIsWhyANewNameHasNoRouter() {
        node.label("broken", "http: {routers: [unclosed");
        fleet.services(services("shop", "blog"));

        awaitCause("blog.example.org has no router in Traefik", "broken.yaml", "correct or remove it");
        assertThat(request("https://blog.example.org/").body()).isNotEqualTo("shop");
        assertThat(node.outrider().log()).contains("front_door_failed");

        node.unlabel("broken");
        eventually(() -> assertThat(node.outrider().log()).contains("front_door_recovered"));
    }

    @Test
    void aRouterThatTraefikDisablesIsReportedWithTraefiksReason() {
        fleet.services(services("shop").replace("check:", "middlewares: [gone@docker], check:"));

        awaitCause("a router that Traefik has disabled", "gone@docker");
        assertThat(request(SHOP).body()).isNotEqualTo("shop");
    }

    @Test
    void anExpiredCertificateIsReportedAndTheApplicationIsNotAsked() {
        int requests = APPLICATION.requests();
        Pki.Issued old = fleet.pki().expired("old", "DNS:*.example.org");
        node.label("tls", "tls: {certificates: [{certFile: %s, keyFile: %s}]}".formatted(old.certificate(), old.key()));

        awaitCause("shop.example.org has an expired certificate", "Traefik presents expired at 2024-02-01", "Renew");
        assertThat(Reports.headline(node))
                .isEqualTo("1 site is down: shop.example.org, because it has an expired certificate");
        assertThat(APPLICATION.requests())
                .as("at most the request of each proxy that the last test's change has left due")
                .isLessThanOrEqualTo(requests + 2);
    }

    @Test
    void anUnknownCaIsReportedUntilItIsNamed() {
        node.outrider().set("health_checks", "{timeout: 5s}");

        awaitCause("shop.example.org has an untrusted certificate", "that Traefik shows", "front_door.ca_file");
    }

    @Test
    void aNameThatHaproxysCertificateLacksIsReported() {
        fleet.services(services("shop", "mail"));

        awaitCause("mail.example.org has a certificate for another name", "HAProxy shows 'CN=haproxy'");
    }

    @Test
    void aCatchAllThatComesFirstIsNamedWithItsRemedy() {
        node.label("parked", """
                http:
                  routers: {parked: {rule: 'HostRegexp(`.+`)', priority: 100000, service: parked, tls: {}}}
                  services: {parked: %s}
                """.formatted(node.service("parked")));

        awaitCause("shop.example.org has a conflicting catch-all router", "parked@file", "priority: 1");
        assertThat(request(SHOP).container()).isEqualTo("parked");
    }
}
