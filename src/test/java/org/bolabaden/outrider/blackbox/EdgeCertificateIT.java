package org.bolabaden.outrider.blackbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.bolabaden.outrider.apply.certificates.TestAuthority;
import org.bolabaden.outrider.apply.dns.update.CloudflareStandIn;
import org.bolabaden.outrider.apply.haproxy.HaproxyVersion;
import org.bolabaden.outrider.apply.haproxy.socket.RuntimeSocket;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** A node is in public DNS only while it has a certificate that clients accept. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("long")
class EdgeCertificateIT {
    private static final String NAME = "www.example.org";
    private static final String OWN = "203.0.113.1 outrider node=node1";
    private static final String OTHER = "203.0.113.2 outrider node=node2";

    private static final String SECRETS =
            "CF_API_TOKEN=" + CloudflareStandIn.TOKEN + "\nCF_ZONE_ID=" + CloudflareStandIn.ZONE + "\n";

    @TempDir
    Path directory;

    private Edge edge;
    private Sidecar sidecar;

    @Test
    void anExpiredCertificateIsReportedAndCostsThePublicRecordUntilItIsRenewed() throws Exception {
        TestAuthority ca = new TestAuthority(directory.resolve("ca"));
        Path certificate = Files.writeString(
                directory.resolve("edge.pem"), ca.issueFor(-91, -1, NAME).withKey());
        Path rendered = directory.resolve("http.cfg");
        try (CloudflareStandIn zone = new CloudflareStandIn();
                Edge haproxy = new Edge(HaproxyVersion.V2_6, rendered);
                Sidecar node = new Sidecar(directory)) {
            edge = haproxy;
            sidecar = node;
            start(zone, certificate, rendered);

            sidecar.awaitEvent(
                    "certificate_trouble",
                    event -> event.path("reason").asText().contains("which has expired"));
            sidecar.awaitEvent(
                    "dns_refused",
                    event -> event.path("reason")
                            .asText()
                            .contains("last record, and stays although this node shows an expired"));
            assertThat(sidecar.get("/metrics", "text/plain").body())
                    .containsPattern("outrider_edge_certificate_expiry_seconds\\{name=\"" + NAME + "\",?} -8");
            zone.put(NAME, "A", "203.0.113.2", "outrider node=node2");
            awaitRecords(zone, OTHER);

            renew(certificate, ca.issueFor(-85, 5, NAME));
            awaitRecords(zone, OWN, OTHER);
            assertThat(Artefact.runIn(directory, "status").out())
                    .contains("The certificate for " + NAME + " expires in 4 days");
            Artefact.Ended listed = Artefact.runIn(directory, "certificates");
            assertThat(listed.out()).contains("This node's proxy presents:", NAME + ": valid until");
            assertThat(listed.exit()).isEqualTo(1);
            assertThat(zone.everEmpty()).isEmpty();
            Promtool.acceptsWithoutAWord(sidecar.get("/metrics", "text/plain").body());
        }
    }

    @Test
    void aNewNodeEntersDnsOnlyAfterItHasTheFleetsCertificate() throws Exception {
        Path imports = Files.createDirectory(directory.resolve("import"));
        Files.writeString(
                imports.resolve("www.pem"),
                new TestAuthority(directory.resolve("ca")).issue(NAME).withKey());
        Path token = Files.writeString(directory.resolve("token"), "a-long-token-of-this-fleet");
        try (CloudflareStandIn zone = new CloudflareStandIn();
                Sidecar old = new Sidecar(Files.createDirectory(directory.resolve("old")));
                Sidecar fresh = new Sidecar(Files.createDirectory(directory.resolve("new")))) {
            old.services("version: 1\n")
                    .watcher("""
                            node: node2
                            peers: {token_file: %s, list: [{node: node1, url: "http://127.0.0.1:%d"}]}
                            certificates: {import_dir: %s}
                            """.formatted(token, fresh.port(), imports))
                    .start()
                    .awaitEvent("certificate_taken", event -> true);
            fresh.services("version: 1\n")
                    .write("secrets.env", SECRETS)
                    .watcher("""
                    node: node1
                    peers: {token_file: %s, list: [{node: node2, url: "http://127.0.0.1:%d"}]}
                    certificates: {}
                    dns: {provider: cloudflare, api_url: %s, names: [%s], address: 203.0.113.1}
                    """.formatted(token, old.port(), zone.url(), NAME))
                    .start();

            fresh.awaitEvent("dns_updated", event -> true);

            assertThat(fresh.events())
                    .extracting(event -> event.path("event").asText())
                    .containsSubsequence("certificate_taken", "dns_updated");
            assertThat(zone.of(NAME)).containsExactly(OWN);
        }
    }

    private void start(CloudflareStandIn zone, Path certificate, Path rendered) {
        sidecar.services("version: 1\nhttp: {%s: {backends: ['127.0.0.1:%d']}}\n".formatted(NAME, sidecar.port()))
                .write("secrets.env", SECRETS)
                .watcher("""
                        node: node1
                        haproxy: {socket: %s, master_socket: %s, certificate: %s, http_bind: "127.0.0.1:%d", https_bind: "127.0.0.1:%d"}
                        templates: [{input: "builtin:haproxy-http", output: %s}]
                        dns: {provider: cloudflare, api_url: %s, names: [%s], address: 203.0.113.1, interval: 1s}
                        """.formatted(
                                edge.socket(),
                                edge.masterSocket(),
                                certificate,
                                Sidecar.freePort(),
                                Sidecar.freePort(),
                                rendered,
                                zone.url(),
                                NAME))
                .start();
        edge.start();
    }

    private void renew(Path certificate, TestAuthority.Issued next) throws IOException {
        RuntimeSocket socket = new RuntimeSocket(edge.socket().toString(), Sidecar.TIMEOUT);
        Files.writeString(certificate, next.withKey());
        socket.request("set ssl cert " + certificate + " <<\n" + next.withKey());
        assertThat(socket.request("commit ssl cert " + certificate)).contains("Success!");
    }

    private static void awaitRecords(CloudflareStandIn zone, String... records) {
        await().atMost(Sidecar.TIMEOUT)
                .untilAsserted(() -> assertThat(zone.of(NAME)).containsExactlyInAnyOrder(records));
    }
}
