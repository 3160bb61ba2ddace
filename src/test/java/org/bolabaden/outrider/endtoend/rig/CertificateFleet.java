package org.bolabaden.outrider.endtoend.rig;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.bolabaden.outrider.features.certificates.store.TestAuthority;

/**
 * Three nodes with {@code certificates:} that serve shop.example.org and have no certificate of their own. Alder and
 * cedar have Traefik at the edge, birch has HAProxy. Each has a directory {@code import}.
 */
public final class CertificateFleet implements AutoCloseable {
    public static final String SHOP = "shop.example.org";

    public final Fleet fleet;
    public final FleetNode alder;
    public final FleetNode birch;
    public final FleetNode cedar;
    public final TestAuthority ca;
    public final List<TestAuthority.Issued> issued = new ArrayList<>();

    public CertificateFleet(Path directory) throws IOException {
        fleet = new Fleet(directory, 3);
        alder = fleet.node(1);
        birch = fleet.node(2);
        cedar = fleet.node(3);
        ca = new TestAuthority(directory.resolve("public-authority"));
        // A check that times out on a busy machine would fail requests, whatever the certificates do.
        fleet.services("http: {%s: {check: {type: tcp, interval: 10s, timeout: 8s}, backends: ['127.0.0.1:%d']}}"
                .formatted(SHOP, EchoApplication.PORT));
        for (FleetNode node : fleet.nodes()) {
            node.unlabel("tls");
            Path imports = Files.createDirectories(node.directory().resolve("import"));
            node.outrider()
                    .set("certificates", "{import_dir: %s}".formatted(imports))
                    .set("traefik", "{https_entrypoint: websecure}")
                    .set("discovery", "{ca_file: %s}".formatted(ca.root()))
                    .set("peers", "{token_file: %s, interval: 500ms}".formatted(fleet.peersToken()));
        }
        birch.outrider()
                .withHaproxy()
                .unset("discovery")
                .unset("traefik")
                .set(
                        "templates",
                        "[{input: 'builtin:haproxy-http', output: %s}]"
                                .formatted(birch.haproxy().rendered()));
    }

    /** Puts a certificate that is newer than all before into that node's directory, as lego does. */
    public TestAuthority.Issued renewAt(FleetNode node) throws IOException {
        TestAuthority.Issued next = ca.issue(SHOP);
        issued.add(next);
        node.write("import/shop.crt", next.fullChain());
        node.write("import/shop.key", next.key());
        return next;
    }

    /** The fingerprint of the certificate that a new client gets there. */
    public String shownBy(FleetNode node) throws IOException {
        try (FleetClient client = fleet.newClient(Source.STRANGER)) {
            return client.fingerprintAt(node.publicAddress(), ClientRequest.of("https://" + SHOP + "/"));
        }
    }

    public void awaitShown(TestAuthority.Issued certificate, FleetNode... nodes) {
        for (FleetNode node : nodes) {
            await().atMost(Daemon.TIMEOUT)
                    .ignoreExceptionsInstanceOf(IOException.class)
                    .pollInSameThread()
                    .untilAsserted(() -> assertThat(shownBy(node))
                            .as(() -> node + ": " + node.outrider().log())
                            .isEqualTo(certificate.fingerprint()));
        }
    }

    @Override
    public void close() {
        fleet.close();
    }
}
