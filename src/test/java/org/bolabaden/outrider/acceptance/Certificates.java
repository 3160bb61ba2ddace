package org.bolabaden.outrider.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.bolabaden.outrider.endtoend.rig.Daemon;
import org.bolabaden.outrider.endtoend.rig.InstalledNode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** TLS between the nodes: a backend that shows a certificate of a CA of one's own. */
@ExtendWith(SharedCluster.class)
@Tag("long")
class Certificates {
    private static final String VAULT = "vault.bolabaden.org";
    private static final String CA = InstalledNode.ETC + "/secrets/registry/vault-ca.pem";
    private static final int PORT = 8443;

    private final TestCluster stage;
    private final Node node;
    private final Path directory;
    private Daemon vault;

    Certificates(TestCluster stage) throws IOException {
        this.stage = stage;
        this.node = stage.node(3);
        this.directory = Files.createDirectories(node.home().resolve("vault"));
    }

    @BeforeEach
    void aVaultOnNode3() throws IOException {
        ca("ours");
        ca("somebody-elses");
        for (Node one : stage.nodes()) {
            Files.copy(
                    directory.resolve("ours.pem"),
                    InstallersNode.of(one).installed().path(CA));
        }
        vault = node.nginx("vault", """
            listen %d ssl;
            ssl_certificate own.pem;
            ssl_certificate_key own.key;
            location / { return 200 "served by node3\\n"; }
            """.formatted(PORT));
    }

    @AfterEach
    void gone() {
        vault.kill();
        stage.distribute(stage.registry(3));
        stage.awaitLeftOut(node, PORT);
    }

    private void ca(String name) throws IOException {
        new Openssl(directory).request(name, "pem", "-x509", "-days", "100", "-subj", "/CN=" + name);
    }

    /** A certificate for the vault, valid for thirty days, in place. */
    private void signedBy(String ca) throws IOException {
        Openssl openssl = new Openssl(directory);
        openssl.request("own", "csr", "-subj", "/CN=vault", "-addext", "subjectAltName=DNS:vault.internal");
        openssl.run(
                "x509",
                "-req",
                "-in",
                "own.csr",
                "-CA",
                ca + ".pem",
                "-CAkey",
                ca + ".key",
                "-CAcreateserial",
                "-days",
                "30",
                "-copy_extensions",
                "copy",
                "-out",
                "own.pem");
    }

    private String registry() {
        return stage.registry(3) + """
                  %s:
                    https: {required: false}
                    tls: {ca: %s, server_name: vault.internal}
                    backends: [{url: "https://%s:%d"}]
                """.formatted(VAULT, CA, node.address(), PORT);
    }

    private boolean everybody(String response) {
        return stage.nodes().stream()
                .allMatch(one -> stage.get(one, "http", VAULT).startsWith(response));
    }

    @Test
    void aBackendIsTrustedByOurOwnCaAndNoOther() throws Exception {
        signedBy("ours");
        vault.start();
        stage.distribute(registry());

        await().atMost(TestCluster.TIMEOUT).until(() -> everybody("200 served by node3"));
        // Thirty days, less some seconds: what the alerts on expiring certificates go by.
        assertThat(node.sidecar().get("/metrics").body())
                .containsPattern("outrider_tls_certificate_expiry_seconds\\{[^}]*" + VAULT + "[^}]*} 2[.]?59[0-9.E]+");

        vault.kill();
        signedBy("somebody-elses");
        vault.start();

        await().atMost(TestCluster.TIMEOUT).until(() -> !everybody("200 "));
        await().atMost(TestCluster.TIMEOUT)
                .until(() -> stage.nodes().stream()
                        // It may have gone down before, for being away.
                        .map(one ->
                                one.sidecar().json("/api/v1/services/" + VAULT).at("/backends/0"))
                        .allMatch(backend -> backend.path("status").asText().equals("down")
                                && backend.at("/last_check/reason").asText().startsWith("tls:")));
        assertThat(stage.nodes()).noneMatch(one -> stage.get(one, "http", VAULT).startsWith("200 "));
    }
}
