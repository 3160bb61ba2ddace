package org.bolabaden.outrider.endtoend.stories;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bolabaden.outrider.acceptance.PebbleCa;
import org.bolabaden.outrider.acceptance.PublicDns;
import org.bolabaden.outrider.endtoend.rig.ClientRequest;
import org.bolabaden.outrider.endtoend.rig.Daemon;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.FleetWithCa;
import org.bolabaden.outrider.endtoend.rig.KeptLoad;
import org.bolabaden.outrider.endtoend.rig.Reports;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The nodes order from a real CA. {@code -Doutrider.renewals=10} renews more often under load. */
class OrderedCertificatesIT {
    @TempDir
    Path directory;

    @Test
    void oneOrderANameByHttpServesTraefikAndHaproxyAndRenewalsFailNoRequest() throws IOException {
        try (FleetWithCa site = new FleetWithCa(directory, 3, true)) {
            List<FleetNode> nodes = site.fleet.nodes();
            FleetNode birch = nodes.get(1);
            FleetNode cedar = nodes.get(2);
            nodes.forEach(site::letOrder);
            site.serveShop("at-birch.example.org, at-cedar.example.org");
            birch.outrider()
                    .withHaproxy()
                    .unset("traefik")
                    .set(
                            "templates",
                            "[{input: 'builtin:haproxy-http', output: %s}]"
                                    .formatted(birch.haproxy().rendered()));
            cedar.traefik()
                    .entryPoints(
                            "web: {address: ':80', http: {redirections: {entryPoint: {to: websecure}}}}",
                            "websecure: {address: ':443'}");
            List.of(nodes.getFirst(), cedar).forEach(node -> node.traefik().start());
            nodes.forEach(node -> node.outrider().start());
            birch.haproxy().start();

            nodes.forEach(site::awaitTrusted);

            String shown = site.awaitAllShowAnother("");
            Reports.eventually(() -> assertThat(site.logs())
                    .contains(
                            "at-birch.example.org: validated by http-01",
                            "at-cedar.example.org: validated by http-01"));
            assertThat(site.ca.issued()).isEqualTo(3);
            int renewals = Integer.getInteger("outrider.renewals", 1);
            try (KeptLoad load =
                    new KeptLoad(site.fleet, ClientRequest.of("https://" + FleetWithCa.SHOP + "/"), birch, cedar)) {
                for (int done = 0; done < renewals; done++) {
                    assertThat(nodes.get(done % 3)
                                    .outrider()
                                    .run("certificates", "--renew", FleetWithCa.SHOP)
                                    .text())
                            .contains(FleetWithCa.SHOP);
                    shown = site.awaitAllShowAnother(shown);
                }
                System.out.printf(
                        "%d renewals, %d requests, %d a second%n", renewals, load.answered(), load.perSecond());
                assertThat(load.failures()).isEmpty();
            }
            assertThat(site.ca.issued()).isEqualTo(3 + renewals);
            Reports.eventually(() ->
                    assertThat(cedar.dynamic().resolve("outrider-orders.yaml")).doesNotExist());
            assertThat(site.logs()).doesNotContain("_fault", "certificate_challenges_unanswered");
            assertThat(nodes.getFirst().outrider().get("/metrics").body())
                    .containsPattern("outrider_certificate_orders_total\\{[^}]*issued[^}]*} [1-9]")
                    .contains("outrider_certificate_orders_failing");
            theAccountsKeyStaysAtHome(nodes.getFirst(), site);
            theExternalAccountsKeyIsInNoOutput(nodes.getFirst());
        }
    }

    private static void theAccountsKeyStaysAtHome(FleetNode node, FleetWithCa site) throws IOException {
        Path account = node.directory().resolve("state/certificates/orders/account.pem");
        String secret = Files.readAllLines(account).get(2);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(account)))
                .isEqualTo("rw-------");
        try (Stream<Path> files = Files.walk(site.fleet.directory())) {
            assertThat(files.filter(Files::isRegularFile).filter(file -> has(file, secret)))
                    .containsExactly(account);
        }
        assertThat(node.outrider().get("/api/v1/certificates").body())
                .contains(FleetWithCa.SHOP)
                .doesNotContain(secret);
    }

    private void theExternalAccountsKeyIsInNoOutput(FleetNode node) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            assertThat(files.filter(Files::isRegularFile)
                            .filter(file ->
                                    !file.startsWith(directory.resolve("pebble")) && has(file, PebbleCa.EXTERNAL_KEY)))
                    .containsExactly(directory.resolve("eab.key"));
        }
        assertThat(List.of("/api/v1/certificates", "/api/v1/status", "/metrics"))
                .allSatisfy(path -> assertThat(node.outrider().get(path).body()).doesNotContain(PebbleCa.EXTERNAL_KEY));
    }

    private static boolean has(Path file, String text) {
        try {
            return Files.readString(file, StandardCharsets.ISO_8859_1).contains(text);
        } catch (IOException gone) {
            return false;
        }
    }

    @Test
    @Tag("long")
    void sevenNodesThatStartAtOnceMakeOneOrderByDnsAndANewOneFetchesItWhileTheCaIsDown() throws IOException {
        try (FleetWithCa site = new FleetWithCa(directory, 7)) {
            List<FleetNode> nodes = site.fleet.nodes();
            for (FleetNode node : nodes) {
                site.letOrder(node);
                node.outrider()
                        .set(
                                "dns",
                                "{provider: rfc2136, server: '%s:53', zone: example.org, key_file: %s, names: [%s.example.org], address: %s}"
                                        .formatted(
                                                PublicDns.ADDRESS, site.dns.key(), node.name(), node.publicAddress()));
            }

            nodes.forEach(node -> node.outrider().start());

            nodes.forEach(node -> Reports.eventually(
                    () -> assertThat(node.outrider().log()).as(site::logs).contains("certificate_taken")));
            assertThat(site.logs()).contains("*.example.org, example.org: validated by dns-01");
            assertThat(site.ca.issued()).as(site::logs).isOne();

            site.ca.stop();
            FleetNode fresh = nodes.getLast();
            fresh.outrider().kill();
            Files.delete(fresh.dynamic().resolve("outrider-certificates.yaml"));
            fresh.outrider()
                    .set("state_dir", fresh.directory().resolve("new-state").toString());
            fresh.traefik().start();
            fresh.outrider().start();
            site.awaitTrusted(fresh);
        }
    }

    @Test
    @Tag("long")
    void theSwitchFromTraefiksResolverFailsNoRequest() throws Exception {
        try (FleetWithCa site = new FleetWithCa(directory, 1)) {
            FleetNode node = site.fleet.node(1);
            node.traefik().through("env", "LEGO_CA_CERTIFICATES=" + site.ca.own());
            node.traefik()
                    .settings(
                            "api: {}\ncertificatesResolvers: {own: {acme: {email: admin@example.org, caServer: '%s', storage: acme.json, keyType: EC256, tlsChallenge: {}}}}"
                                    .formatted(FleetWithCa.DIRECTORY));
            node.label(
                    "resolver",
                    "http: {routers: {orders: {rule: 'Host(`none.example.org`)', service: noop@internal, tls: {certResolver: own, domains: [{main: %s}]}}}}"
                            .formatted(FleetWithCa.SHOP));
            site.fleet.start();
            site.awaitTrusted(node);
            List<String> responses = new ArrayList<>();

            site.letOrder(node);
            Path delivered = node.dynamic().resolve("outrider-certificates.yaml");
            await().atMost(Daemon.TIMEOUT)
                    .pollInSameThread()
                    .until(() -> responses.add(site.request(node)) && has(delivered, "BEGIN CERTIFICATE"));
            node.unlabel("resolver");
            IntStream.range(0, 20).forEach(again -> responses.add(site.request(node)));

            assertThat(responses).containsOnly("200");
            assertThat(site.ca.issued()).isEqualTo(2);
            // upgrade.sh drains a node for this step. The new Traefik needs neither the CA nor Outrider.
            site.ca.stop();
            node.outrider().stop();
            node.traefik().settings("api: {}").restart();
            site.awaitTrusted(node);
        }
    }
}
